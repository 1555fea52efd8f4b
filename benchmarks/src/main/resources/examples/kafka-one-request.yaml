# What does distance cost Kafka with one request in flight? The preset alone measures its default of five.
#   ./rvi run -c benchmarks/src/main/resources/examples/kafka-one-request.yaml
# About 17 min.
preset: designs-network
experiment: distance
backend: kafka
flush: none
inFlight: 1
distanceMatchedWindows: false
repetitions: 5
duration: 6s
warmup: 4s
warmupMax: 12min

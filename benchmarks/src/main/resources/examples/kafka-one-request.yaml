# What does distance cost Kafka with one request in flight? The preset alone measures its default of five.
#   ./rvi run -c benchmarks/src/main/resources/examples/kafka-one-request.yaml
# About 12 min.
preset: designs-network
backend: kafka
flush: none
inFlight: 1
roundTrips: 20ms
distanceFollower: 0ms
distanceMatchedWindows: false
repetitions: 5
duration: 6s
warmup: 2s
warmupMax: 12min

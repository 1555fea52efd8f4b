# What does the loss of one of three simulated zones cost Kafka?
#   ./rvi run -c benchmarks/src/main/resources/examples/kafka-zones.yaml
# About 22 min.
preset: three-zones
backend: kafka
flush: none
deploymentPause: 0ms
deploymentTrials: 1
duration: 6s

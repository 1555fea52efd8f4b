# What does the loss of one of three simulated zones cost Kafka?
#   ./rvi run -c benchmarks/src/main/resources/examples/kafka-zones.yaml
# About 24 min.
preset: three-zones
experiment: deployment
backend: kafka
flush: none
deploymentPause: 0ms

# How does latency grow with the rate, up to saturation, for the designs as they are deployed?
#   ./rvi run -c benchmarks/src/main/resources/examples/rates.yaml
# About 71 min.
preset: designs
experiment: rate
deployments: isr/none, raft/group, kafka/none
# With five requests in flight, one Kafka producer's requests queue behind each other.
inFlight: 1
rates: 1000, 4000, 16000, 64000
rateTime: 30s
rateSteps: 0

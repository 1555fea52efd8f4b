# How does latency grow with the rate, up to saturation, for the designs as they are deployed?
#   ./rvi run -c benchmarks/src/main/resources/examples/rates.yaml
# About 65 min.
preset: designs
experiment: rate
deployments: isr/none, raft/group, kafka/none
# With five requests in flight, one Kafka producer's requests queue behind each other.
inFlight: 1
# Up to 10,000 a second, the bundle stores every append's time, which takes megabytes per rate.
rates: 1000, 12000, 36000, 100000
rateTime: 30s
rateSteps: 0

# Latency and throughput against the flush class: what an fsync before each acknowledgement costs.
#   ./rvi run -c benchmarks/src/main/resources/examples/flush.yaml
# About 36 min.
experiment: latency
replicas: 3
flush: group, each, none
deployments: recommended   # Raft runs only with fsync
ratePerSecond: 100
duration: 30s
saturation: 4s
crashes: false
repetitions: 3

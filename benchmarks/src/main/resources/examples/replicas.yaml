# Latency and throughput against the number of replicas, at equal n and at equal tolerance.
#   ./rvi run -c benchmarks/src/main/resources/examples/replicas.yaml
# Equal n: rows of one n. Equal tolerance (crashes after which writes resume): isr at
# 2 beside raft at 3, isr at 3 beside raft at 5.
# About 36 min.
experiment: latency
replicas: 2, 3, 4, 5
flush: group
ratePerSecond: 200
duration: 15s
saturation: 4s
crashes: false
repetitions: 3

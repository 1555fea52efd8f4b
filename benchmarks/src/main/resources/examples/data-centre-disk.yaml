# With very short round trips, what do replication and rare stalls cost on a disk like a cloud volume? The disk is simulated.
#   ./rvi run -c benchmarks/src/main/resources/examples/data-centre-disk.yaml
# About 16 min.
preset: designs
backend: isr, raft
experiment: latency
replicas: 1, 3
flush: group
min.insync.replicas: 1
fsyncDelay: 2ms + 30ms at 0.5%
# Each disk then stalls about 20 times in all.
duration: 9s
latencyRounds: 15
highRatePerSecond: 0

# Is replication a bottleneck within one data centre, with a fast disk and a round trip of 1 ms?
#   ./rvi run -c benchmarks/src/main/resources/examples/data-centre.yaml
# About 19 min.
preset: designs
backend: isr, raft
experiment: latency
# One replica shows what an append costs without replication, and needs min ISR 1.
replicas: 1, 3
flushReplicas: 1, 3
min.insync.replicas: 1
# Each way. A round trip of 1 ms is long for one data centre; try 50us for a short one.
roundTrip: 1ms
duration: 4s
highRatePerSecond: 0

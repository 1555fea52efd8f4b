# Is replication a bottleneck within one data centre, and what do its copies cost in bytes?
#   ./rvi run -c benchmarks/src/main/resources/examples/data-centre.yaml
# About 28 min.
preset: designs
backend: isr, raft
experiment: latency
# One replica shows what an append costs without replication, and needs min ISR 1.
replicas: 1, 3, 4, 5
flushReplicas: 1, 3
min.insync.replicas: 1
# Each way. A round trip of 1 ms is long for one data centre; try 50us for a short one.
linkDelay: 500us
duration: 4s
highRatePerSecond: 0

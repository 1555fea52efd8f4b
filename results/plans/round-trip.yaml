# What does replication add at a round trip of 1 ms, and how many bytes does each replica count cost?
preset: designs
backend: isr, raft
experiment: latency
# One replica shows what an append costs without replication, and needs min ISR 1.
# To survive two crashes, ISR needs three replicas at min ISR 1 or four at min ISR 2, and Raft five.
replicas: 1, 3, 4, 5
flushReplicas: 1, 3
min.insync.replicas: 1
# Each way. The proxies that delay the links also count their bytes.
linkDelay: 500us
duration: 4s
highRatePerSecond: 0

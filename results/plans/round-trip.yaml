# What does replication add at a round trip of 1 ms, and how many bytes does each replica count cost?
preset: designs
backend: isr, raft, kafka
experiment: latency
# One replica shows what an append costs without replication, and needs min ISR 1.
# Three to five cover the designs that survive two crashes. Min ISR changes no bytes while all are in sync.
replicas: 1, 3, 4, 5
flush: none, group
flushReplicas: 1, 3
deployments: kafka/none
min.insync.replicas: 1
# Each way. The proxies that delay the links also count their bytes.
linkDelay: 500us
highRatePerSecond: 0

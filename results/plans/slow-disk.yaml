# What do replication and rare stalls cost on a simulated disk like a cloud volume?
preset: designs
backend: isr, raft
experiment: latency
replicas: 1, 3
flush: group, none
flushReplicas: 3
min.insync.replicas: 1
# At 1%, chance would decide whether the p99 of a single disk is a stall.
fsyncDelay: 2ms + 30ms at 0.5%
# Each disk then stalls about 20 times in all.
duration: 9s
latencyRounds: 15
highRatePerSecond: 0

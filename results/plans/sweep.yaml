# How does latency grow with the rate and over time, for the designs as they are deployed?
preset: designs
experiment: rate
flush: none, group
# ISR with fsync separates the cost of the disk from that of the implementation.
deployments: isr/none, isr/group, raft/group, kafka/none
# Five such requests hold over 100 ms of the higher rate, so the client's window fills only in a longer stall.
batchBytes: 512KiB
# Each rate adds 3 to 6 MiB to the bundle, which stays in every clone.
rates: 1000, 24000
rateTime: 30s
rateSteps: 0

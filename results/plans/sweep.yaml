# How does latency grow with the rate and over time, and where does each design exceed a p99 limit?
preset: designs
experiment: rate
flush: none, group
# ISR with fsync separates the cost of the disk from that of the implementation.
deployments: isr/none, isr/group, raft/group, kafka/none
# Five such requests hold 100 ms of the middle rate, so the client's window fills only in a longer stall.
batchBytes: 512KiB
# The last rate is the highest that rvi offers. Each adds 4 to 5 MiB to the bundle, which stays in every clone.
rates: 1000, 24000, 100000
rateTime: 30s
rateSteps: 0
# The limit of the README's ledger. In a trial run, ISR with fsync met the default of 50ms at every rate.
rateLatencyMax: 10ms

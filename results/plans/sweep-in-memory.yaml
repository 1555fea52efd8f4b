# Which stalls of a sweep remain without a disk? The script puts the nodes' data on tmpfs.
preset: designs
experiment: rate
# An fsync would cost nothing there, so Raft differs from the sweep's in this setting too.
flush: none
batchBytes: 512KiB
# The warm-up runs at the first rate, and lasts for minutes if that rate leaves the JIT compiler no CPU.
rates: 1000, 12000
rateTime: 30s
rateSteps: 0

# Which stalls of the sweep's second rate remain without a disk? The script puts the nodes' data on tmpfs.
preset: designs
experiment: rate
# An fsync would cost nothing there, so Raft differs from the sweep's in this setting too.
flush: none
batchBytes: 512KiB
rates: 12000
rateTime: 30s
rateSteps: 0

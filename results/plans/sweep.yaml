# How does latency grow with the rate and over time, for the designs as they are deployed?
preset: designs
experiment: rate
deployments: isr/none, raft/group, kafka/none
# Five such requests hold over 50 ms of the highest rate, so the client's window fills only in a longer stall.
batchBytes: 512KiB
# Up to 10,000 a second, the bundle stores every append's time, which takes megabytes per rate.
rates: 1000, 12000, 24000, 48000
rateTime: 30s
rateSteps: 0

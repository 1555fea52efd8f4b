# How does latency grow with the rate and over time, for the designs as they are deployed?
preset: designs
experiment: rate
deployments: isr/none, raft/group, kafka/none
# Five such requests hold 25 ms of the highest rate, so the client's window is not the limit.
batchBytes: 512KiB
# Up to 10,000 a second, the bundle would store every append's time.
rates: 12000, 36000, 100000
rateTime: 30s
rateSteps: 0

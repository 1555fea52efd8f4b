# What does a disk like a cloud volume cost, at the median and the p99? The disk is simulated.
#   ./rvi run -c benchmarks/src/main/resources/examples/cloud-disk.yaml
# About 24 min.
preset: designs
experiment: latency
# At 1%, chance would decide whether the p99 of a single disk is a stall.
fsyncDelay: 2ms + 30ms at 0.5%
# Each disk then stalls about 20 times in all.
duration: 9s
latencyRounds: 15
highRatePerSecond: 0

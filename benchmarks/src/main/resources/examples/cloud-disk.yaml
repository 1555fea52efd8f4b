# What does a disk like a cloud volume cost, at the median and the p99? The disk is simulated.
#   ./rvi run -c benchmarks/src/main/resources/examples/cloud-disk.yaml
# About 28 min.
preset: designs
experiment: latency
fsyncDelay: 2ms + 30ms at 1%
highRatePerSecond: 0

# How much faster is rvi's modified Ratis than unmodified Ratis, in the same turns?
#   ./rvi run -c benchmarks/src/main/resources/examples/ratis.yaml
# About 22 min.
backend: raft, ratis
experiment: latency
replicas: 3
# Unmodified Ratis cannot run without fsync.
flush: group
# The load and the method are those of the preset designs.
latencyInOneJvm: false
latencyRepetitions: 5
compileThresholdPercent: 25
warmupMax: 12min
ratePerSecond: 100
duration: 6s
latencyRounds: 10
warmup: 600ms
saturation: 0ms

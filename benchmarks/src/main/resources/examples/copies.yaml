# How many bytes does each design send and store? The nodes share one JVM, so cite only the bytes.
#   ./rvi run -c benchmarks/src/main/resources/examples/copies.yaml
# About 3 min.
backend: isr, raft
experiment: latency
replicas: 3, 4, 5
flush: none
min.insync.replicas: 1, 2
# Only delayed links count their bytes.
linkDelay: 500us
# Bytes do not depend on compiled code.
warmupMax: 10s
ratePerSecond: 100
duration: 5s
saturation: 0ms

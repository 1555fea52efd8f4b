# How many bytes do the nodes send and store in order to survive two crashes?
#   ./rvi run -c benchmarks/src/main/resources/examples/bytes.yaml
# About 11 min.
preset: designs
backend: isr, raft
experiment: latency
# ISR at min ISR 2 needs four replicas, and Raft needs five.
replicas: 4, 5
flush: group
# The proxies that delay the links also count their bytes. This is a round trip of 0.1 ms.
roundTrip: 100us
duration: 3s
highRatePerSecond: 0

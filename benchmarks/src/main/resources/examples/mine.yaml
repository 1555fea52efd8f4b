# Your own question: copy this file and change its values. Both run and jmh accept it.
#   ./rvi plan -c benchmarks/src/main/resources/examples/mine.yaml
#   ./rvi run --preset brief -c benchmarks/src/main/resources/examples/mine.yaml
backend: [isr, raft]           # swap backends here
replicas: [3, 5]
recordBytes: 4KiB
min.insync.replicas: 2         # of every ISR backend; a list compares values
flush: group                   # with fsync; none is without

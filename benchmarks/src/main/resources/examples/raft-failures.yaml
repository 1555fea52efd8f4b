# What do crashes and power losses cost Raft on its default transport? Needs root.
#   ./rvi run -c benchmarks/src/main/resources/examples/raft-failures.yaml
# About 6 min.
preset: designs
backend: raft
experiment: outage, durability
outageTrials: 12
durabilityEvents: acker-with-laggards, acker-last, ack-set
durabilityTrials: 3
writeBack: 2s

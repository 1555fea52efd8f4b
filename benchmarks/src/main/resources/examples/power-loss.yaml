# Which designs lose records if one or two replicas lose power while the others are down? Needs root.
#   ./rvi run -c benchmarks/src/main/resources/examples/power-loss.yaml
# About 18 min.
preset: designs
experiment: durability
durabilityEvents: acker-with-laggards, acker-last, ack-set
durabilityTrials: 3
# The period decides how many records are lost, but not whether any are.
writeBack: 2s

# Which designs lose records if a follower loses power before, or after, the leader's crash? Needs root.
#   ./rvi run -c benchmarks/src/main/resources/examples/power-loss.yaml
# About 10 min.
preset: designs
experiment: durability
durabilityEvents: acker-with-laggards, acker-last
durabilityTrials: 3
# The period decides how many records are lost, but not whether any are.
writeBack: 2s

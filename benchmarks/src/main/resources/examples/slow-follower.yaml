# One and two of four followers slow, one paused again and again: whom does an append wait for?
#   ./rvi run -c benchmarks/src/main/resources/examples/slow-follower.yaml
# Decides claim C19. With slowFollowers 1, 2, 3 also C21.
# About 77 min.
experiment: slow
slowReplicas: 3, 5
slowFollowers: 1, 2
slowDelays: 20ms, 100ms
slowTime: 6s
repetitions: 3

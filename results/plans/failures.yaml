# What do crashes, disk losses and power losses cost Raft, ISR and Kafka on one partition? Needs root.
preset: designs
experiment: tolerance, outage, durability
flush: none, group
# The second trial of a count kills the nodes in another order.
repetitions: 2
# ZooKeeper then also crashes with the replicas, as it would on shared machines.
colocatedReplicas: 3
outageEvents: none, leader-kill, follower-kill
# Five trials each. Kafka's run with default timers has this event too.
outageMinorEvents: leader-paused
# A third of these run without a fault, and the claim about a follower's crash needs ten of those.
outageTrials: 26
durabilityEvents: leader, acker-with-laggards, acker-last, ack-set, all
durabilityTrials: 3
# The period decides how many records are lost, but not whether any are.
writeBack: 2s

# What do distant sites and one distant follower cost Raft, ISR and Kafka?
preset: designs-network
experiment: distance
flush: none, group
repetitions: 5

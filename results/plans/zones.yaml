# What does losing a node or a zone cost Raft, ISR and Kafka on twelve partitions?
preset: three-zones
experiment: deployment
backend: isr, raft, kafka
flush: none, group
deployments: isr/none, raft/group, kafka/none

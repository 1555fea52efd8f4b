# Do unmodified Ratis, etcd and ZooKeeper behave like our backends? Needs etcd.
preset: reference
backend: isr, raft, ratis, etcd, zookeeper
experiment: latency, tolerance, outage
# Ratis runs only with fsync.
flush: none, group
min.insync.replicas: 2
minInSync: as-set
saturation: 0ms
outageFlush: every
outageEvents: none, leader-kill, follower-kill

# Do etcd, ZooKeeper and MySQL behave like our backends? Needs etcd and mysqld.
preset: reference
backend: isr, raft, etcd, zookeeper, mysql
experiment: latency, outage
# MySQL runs only without fsync.
flush: none
min.insync.replicas: 2
saturation: 0ms
outageEvents: none, leader-kill, follower-kill

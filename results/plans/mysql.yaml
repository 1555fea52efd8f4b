# Does MySQL behave like our Raft? Needs mysqld. It would not fit into memory beside the other systems.
preset: reference
backend: raft, mysql
experiment: latency, tolerance, outage
saturation: 0ms
outageEvents: none, leader-kill, follower-kill

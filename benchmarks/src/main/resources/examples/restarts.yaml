# What does a planned restart cost, and how often does a 600 ms timer mistake a pause for a crash?
#   ./rvi run -c benchmarks/src/main/resources/examples/restarts.yaml
# About 14 min.
backend: isr, raft, kafka
experiment: outage, detection
replicas: 3
flush: group
min.insync.replicas: 2
outageRatePerSecond: 100
outageEvents: none, leader-stop, rolling-restart
# A third as many rolling restarts are enough for a median with a range.
outageTrials: 15
detectionTimes: 600ms
detectionPause: 500ms
detectionPauses: 15
detectionKills: 1

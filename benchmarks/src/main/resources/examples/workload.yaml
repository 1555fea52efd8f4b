# A workload in the format of the OpenMessaging Benchmark, small enough for one machine:
#   ./rvi run -P experiment=latency -P replicas=3 -P workload=THIS_FILE
name: Order events

topics: 1
partitionsPerTopic: 6
messageSize: 512
producersPerTopic: 2
subscriptionsPerTopic: 1
consumerPerSubscription: 2
producerRate: 150
testDurationMinutes: 1

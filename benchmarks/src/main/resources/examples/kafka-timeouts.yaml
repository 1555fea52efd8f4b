# How long does a crash or a pause stall Apache Kafka at min ISR 2, with its default timeouts and backoffs?
#   ./rvi run -c benchmarks/src/main/resources/examples/kafka-timeouts.yaml
# About 11 min.
backend: kafka
experiment: outage
replicas: 3
flush: none
outageEvents: none, leader-kill, follower-kill, leader-paused
outageTrials: 5
outageRatePerSecond: 100
# The mean time until fencing that the session and heartbeat below give.
failureDetection: 8563ms
request.deadline: 120s
kafka:
  min.insync.replicas: 2
  broker.heartbeat.interval: 2s
  broker.session.timeout: 9s
  replica.lag.time.max: 30s
  replica.fetch.wait.max: 500ms
  replica.fetch.backoff.ms: 1000
  controller.quorum.append.linger.ms: 25
  producer.request.timeout.ms: 30000
  producer.socket.connection.setup.timeout.ms: 10000
  producer.retry.backoff.ms: 100
  producer.retry.backoff.max.ms: 1000
  producer.reconnect.backoff.max.ms: 1000

# How much of raft's lead over unmodified Ratis remains if both have the same settings?
#   ./rvi run -c benchmarks/src/main/resources/examples/ratis-settings.yaml
# About 22 min.
backend: raft, ratis
experiment: latency
replicas: 3
# Unmodified Ratis cannot run without fsync.
flush: group
# The load and the method are those of the preset designs.
latencyInOneJvm: false
latencyRepetitions: 5
compileThresholdPercent: 25
warmupMax: 12min
ratePerSecond: 100
duration: 6s
latencyRounds: 10
warmup: 600ms
saturation: 0ms
# These are raft's settings, except for those that matter only after a failure.
ratis:
  raft.server.log.log-metadata.enabled: false
  raft.server.log.append-entries.compose.enabled: false
  raft.server.log.read.lock.enabled: false
  raft.server.log.appender.buffer.byte-limit: 2MB
  raft.server.log.write.buffer.size: 2112KB
  raft.server.log.force.sync.num: 4096
  raft.server.log.queue.element-limit: 16384
  raft.server.log.preallocated.size: 256KB
  raft.server.log.segment.size.max: 16MB
  raft.server.log.segment.cache.num.max: 1
  raft.server.log.segment.cache.size.max: 64MB
  raft.server.write.element-limit: 16384
  raft.server.retrycache.expirytime: 5s

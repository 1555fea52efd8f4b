package io.rvi.bench.config;

import java.util.Map;

/**
 * The default settings of Kafka and Ratis, expressed as run keys. A key is left out if rvi's
 * default already matches, so that a common key such as {@code replicationWindow} can still change
 * it.
 */
final class UpstreamDefaults {
  /**
   * The defaults of Apache Kafka 3.9.0 in ZooKeeper mode. No key corresponds to {@code
   * num.replica.fetchers=1}: one Kafka fetch covers all partitions from a broker, whereas ISR
   * fetches each partition separately.
   */
  static final Map<String, String> KAFKA =
      Map.ofEntries(
          // Kafka leaves flushing to the operating system unless log.flush.interval.* are set.
          Map.entry("flush", "group, none"),
          Map.entry("deployments", "isr/none"),
          Map.entry("isr.zookeeper.session.timeout", "18s"),
          Map.entry("isr.replica.lag.time.max", "30s"),
          Map.entry("isr.replica.fetch.wait.max", "500ms"),
          Map.entry("isr.replica.fetch.max.bytes", "1MiB"),
          Map.entry("isr.log.segment.bytes", "1GiB"),
          Map.entry("isr.log.retention.ms", "168h"),
          Map.entry("isr.min.insync.replicas", "1"),
          Map.entry("isr.linger", "0ms"),
          Map.entry("isr.batchBytes", "16KiB"),
          Map.entry("isr.pendingBytes", "32MiB"),
          Map.entry("isr.request.deadline", "2min"),
          // Linger is the same for both backends here. A difference is still allowed, because
          // existing configurations change it.
          Map.entry("allow", "linger,batchBytes,pendingBytes,request.deadline,failureDetection"));

  /** The defaults of Apache Ratis 3.3.0. */
  static final Map<String, String> RATIS =
      Map.ofEntries(
          // Ratis acknowledges after an fsync unless unsafe-flush is enabled.
          Map.entry("flush", "group, none"),
          Map.entry("raft.log.background.fsync", "true"),
          Map.entry("raft.raft.server.log.segment.size.max", "32MiB"),
          Map.entry("raft.raft.server.rpc.timeout.min", "150ms"),
          Map.entry("raft.raft.server.rpc.timeout.max", "300ms"),
          Map.entry("raft.raft.server.rpc.request.timeout", "3s"),
          Map.entry("raft.raft.server.leaderelection.leader.step-down.wait-time", "10s"),
          Map.entry("raft.raft.server.sleep.deviation.threshold", "300ms"),
          Map.entry("raft.raft.client.rpc.request.timeout", "3s"),
          Map.entry("raft.raft.server.log.force.sync.num", "128"),
          Map.entry("raft.raft.server.log.appender.buffer.byte-limit", "4MiB"),
          Map.entry("raft.raft.server.log.write.buffer.size", "8MiB"),
          Map.entry("raft.raft.server.log.preallocated.size", "4MiB"),
          Map.entry("raft.raft.server.log.log-metadata.enabled", "true"),
          Map.entry("raft.raft.server.log.append-entries.compose.enabled", "true"),
          Map.entry("raft.raft.server.log.read.lock.enabled", "true"),
          Map.entry("raft.raft.server.log.appender.retry.policy", "1ms,10, 1s,20, 5s,1000"),
          Map.entry("raft.raft.server.log.queue.element-limit", "4096"),
          Map.entry("raft.raft.server.write.element-limit", "4096"),
          Map.entry("raft.raft.server.log.segment.cache.num.max", "6"),
          Map.entry("raft.raft.server.log.segment.cache.size.max", "200MiB"),
          Map.entry("raft.raft.server.close.threshold", "60s"),
          Map.entry("raft.raft.server.retrycache.expirytime", "60s"),
          Map.entry("allow", "flush,failureDetection"));

  private UpstreamDefaults() {}
}

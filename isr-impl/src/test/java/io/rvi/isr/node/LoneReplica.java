package io.rvi.isr.node;

import io.netty.channel.EventLoop;
import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.isr.log.Disk;
import io.rvi.isr.log.LogPlace;
import io.rvi.isr.log.LogSettings;
import io.rvi.isr.log.RealDisk;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.controller.ControllerConfig;
import io.rvi.isr.wire.Transport;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs one replica on an event loop, without a node or cluster around it. */
final class LoneReplica implements AutoCloseable {
  static final NodeId HERE = new NodeId(1);
  static final NodeId ELSEWHERE = new NodeId(2);
  static final UUID TOPIC = new UUID(1, 1);
  static final TopicPartition PARTITION = new TopicPartition("t", 0);
  static final Member SELF = new Member(HERE, new UUID(2, 1), 1);
  static final Member OTHER = new Member(ELSEWHERE, new UUID(2, 2), 2);
  static final int FRAME_BYTES_MAX = 1 << 20;

  /** An address on which nothing listens. */
  private static final Endpoint NOWHERE = new Endpoint("127.0.0.1", 1);

  private final Transport transport = Transport.start("replica", 1, FRAME_BYTES_MAX);
  private final EventLoop loop = transport.eventLoop();
  private final List<String> told = new CopyOnWriteArrayList<>();

  /**
   * Returns the notifications that the replica has sent to its node, in order. Each one reports
   * either why the replica halted or that it was deleted.
   */
  List<String> told() {
    return told;
  }

  EventLoop loop() {
    return loop;
  }

  Transport transport() {
    return transport;
  }

  /** Starts a replica that has no reachable peer to fetch from. */
  HostedReplica start(Path directory, @Nullable CachedCluster view) throws Exception {
    return start(directory, view, NOWHERE, new RealDisk(), Runnable::run, Flush.NONE);
  }

  /** Starts a replica that fetches from the given leader. */
  HostedReplica startToFollow(Path directory, Endpoint leader) throws Exception {
    return start(directory, new CachedCluster(), leader, new RealDisk(), Runnable::run, Flush.NONE);
  }

  /**
   * Starts a replica that the test will make the leader. The replica runs its fsyncs on the given
   * pool.
   */
  HostedReplica startToLead(Path directory, Disk disk, Executor pool, Flush flush)
      throws Exception {
    return start(directory, new CachedCluster(), NOWHERE, disk, pool, flush);
  }

  private HostedReplica start(
      Path directory,
      @Nullable CachedCluster view,
      Endpoint other,
      Disk disk,
      Executor pool,
      Flush flush)
      throws Exception {
    return onLoop(
        () -> {
          LogPlace place = new LogPlace(disk, directory, LogSettings.DEFAULT, loop, pool);
          return new HostedReplica(
              SELF,
              PARTITION,
              TOPIC,
              new OpenedLog(place, false, -1),
              surroundings(view, peers(directory, other), flush),
              epoch -> told.add("deleted"));
        });
  }

  /** Node settings for tests that run without a cluster. */
  static NodeSettings settings(Flush flush, Optional<Path> bootToken) {
    return new NodeSettings(
        ReplicaConfig.withDefaults(1, flush, 2_000),
        ControllerConfig.withDefaults(1),
        LogSettings.DEFAULT,
        Duration.ofSeconds(2),
        Duration.ofSeconds(10),
        Duration.ofSeconds(3),
        Duration.ofSeconds(30),
        1 << 20,
        bootToken);
  }

  /**
   * Creates the replica's context without ZooKeeper, which is not needed as long as the ISR never
   * changes.
   */
  @SuppressWarnings("NullAway")
  private ReplicaContext surroundings(@Nullable CachedCluster view, Peers peers, Flush flush) {
    return new ReplicaContext(
        loop, Clock.SYSTEM, peers, null, view, settings(flush, Optional.empty()), told::add);
  }

  private Peers peers(Path directory, Endpoint other) {
    NodeSpec spec =
        new NodeSpec(
            "c",
            HERE,
            NOWHERE,
            Map.of(HERE, NOWHERE, ELSEWHERE, other),
            directory,
            Map.of(),
            Settings.defaults());
    return new Peers(spec, transport, loop, (connection, correlation, request, payload) -> {});
  }

  <T> T onLoop(Callable<T> work) throws Exception {
    return loop.submit(work).get();
  }

  @Override
  public void close() {
    transport.close();
  }
}

package io.rvi.raft.node;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.election.ElectionBackoff;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.replica.Timers;
import io.rvi.raft.storage.NewestSegments;
import io.rvi.raft.wire.Names;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StallDetector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors a node's groups for conditions that Ratis does not handle.
 *
 * <ul>
 *   <li>A replica that restarts with a shorter log (a lost tail, a wiped directory) receives only
 *       heartbeats, because the leader still uses the replica's old match index. The leader
 *       corrects the index when it sends the next entry, so each reopened replica asks the leader
 *       to append an empty entry (a <i>nudge</i>).
 *   <li>A leader whose disk hangs keeps leading. This class transfers leadership when the leader's
 *       log stops flushing.
 *   <li>A log that has lost its newest segment looks like a valid, shorter log. To detect the loss,
 *       this class writes the newest segment's first index to a marker file; see {@link
 *       NewestSegments}.
 *   <li>A first election can time out again and again; see {@link ElectionBackoff}.
 * </ul>
 *
 * <p>A separate thread writes the marker files, so that the monitoring thread never blocks on the
 * hung disk that it has to detect.
 */
final class GroupMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(GroupMonitor.class);
  static final long PERIOD_MS = 100;

  /** The maximum number of nudges per group. Nudging stops after the first success. */
  private static final int NUDGES_MAX = 20;

  /**
   * The timeout of a nudge. Nudges block the monitoring thread, so a gap this long between stall
   * checks is normal.
   */
  private static final long NUDGE_MAX_MS = 5 * PERIOD_MS;

  /** How long {@link #close} waits for a marker write. A healthy disk needs milliseconds. */
  private static final Duration MARK_MAX = Duration.ofSeconds(1);

  private final NodeSpec spec;
  private final Supplier<List<RaftServer.Division>> open;
  private final Consumer<List<RaftServer.Division>> handOver;
  private final ObjLongConsumer<RaftServer.Division> mark;
  private final Predicate<RaftGroupId> mayHaveLostEntries;
  private final ObjLongConsumer<List<RaftServer.Division>> observer;
  private final long stallMaxNanos;
  private final long gapMaxNanos;

  /** The monitoring state of each group. Accessed only by the monitoring thread. */
  private final Map<RaftGroupId, Watched> watched = new HashMap<>();

  /** When the last check ended or, before the first check, when monitoring started. */
  private long idleSinceNanos;

  private final ScheduledThreadPoolExecutor timer;
  private final ScheduledThreadPoolExecutor marker;

  /** The monitoring state of one group. */
  private static final class Watched {
    final StallDetector stall;
    int nudges;
    boolean nudged;

    Watched(StallDetector stall) {
      this.stall = stall;
    }
  }

  /**
   * Creates a monitor that is idle until {@link #start}.
   *
   * @param open supplies the running groups; neither the supplier nor the groups' getters may block
   *     on the disk
   * @param handOver transfers the leadership of groups, blocking for a few seconds at most
   * @param mark updates a group's marker file, given the monotonic time; may block indefinitely
   * @param mayHaveLostEntries false for a replica that is open for the first time
   * @param observer receives, at each check, the open groups and the milliseconds since the last
   *     check ended; must not block
   */
  GroupMonitor(
      NodeSpec spec,
      Supplier<List<RaftServer.Division>> open,
      Consumer<List<RaftServer.Division>> handOver,
      ObjLongConsumer<RaftServer.Division> mark,
      Predicate<RaftGroupId> mayHaveLostEntries,
      ObjLongConsumer<List<RaftServer.Division>> observer) {
    this.spec = spec;
    this.open = open;
    this.handOver = handOver;
    this.mark = mark;
    this.mayHaveLostEntries = mayHaveLostEntries;
    this.observer = observer;
    this.stallMaxNanos = spec.settings().get(CommonSettings.STALL_MAX).toNanos();
    this.gapMaxNanos = Math.min(TimeUnit.MILLISECONDS.toNanos(NUDGE_MAX_MS), stallMaxNanos / 2);
    this.timer = Timers.create(spec.id(), "watch");
    this.marker = Timers.create(spec.id(), "notes");
  }

  void start() {
    idleSinceNanos = System.nanoTime();
    var unusedWatch =
        timer.scheduleWithFixedDelay(this::poll, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
    var unusedNotes =
        marker.scheduleWithFixedDelay(this::mark, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  /**
   * Stops monitoring. Returns within seconds even if the disk hangs, in which case a blocked daemon
   * thread is left behind.
   */
  void close() {
    marker.shutdownNow(); // Interrupt the marker thread first, so both threads stop concurrently.
    Timers.end(timer, spec.id() + "-watch");
    Timers.end(marker, spec.id() + "-notes", MARK_MAX);
  }

  private void mark() {
    try {
      long now = System.nanoTime();
      for (RaftServer.Division division : open.get()) {
        mark.accept(division, now);
      }
    } catch (RuntimeException e) {
      LOG.warn("{}: recording the newest segments of its groups: {}", spec.id(), e.toString());
    }
  }

  private void poll() {
    try {
      long now = System.nanoTime();
      List<RaftServer.Division> groups = open.get();
      observer.accept(groups, TimeUnit.NANOSECONDS.toMillis(now - idleSinceNanos));
      List<RaftServer.Division> stalled = new ArrayList<>();
      for (RaftServer.Division division : groups) {
        if (isStalled(division, now)) {
          stalled.add(division);
        }
      }
      if (!stalled.isEmpty()) { // Batch the slow transfers: a hung disk stalls many groups.
        handOver.accept(stalled);
      }
      groups.forEach(this::nudge);
    } catch (RuntimeException e) {
      LOG.warn("{}: monitoring its groups: {}", spec.id(), e.toString());
    }
    idleSinceNanos = System.nanoTime();
  }

  private boolean isStalled(RaftServer.Division division, long now) {
    Watched group =
        watched.computeIfAbsent(
            division.getMemberId().getGroupId(),
            id -> new Watched(new StallDetector(stallMaxNanos, gapMaxNanos)));
    if (!division.getInfo().isLeader()) {
      return false;
    }
    group.nudged = true; // A leader needs no nudge: its log is authoritative.
    RaftLog log = division.getRaftLog();
    boolean stalled = group.stall.isStalled(log.getFlushIndex(), log.getNextIndex() - 1, now);
    if (stalled) {
      LOG.warn(
          "{}: the log of {} is stalled; transferring leadership",
          spec.id(),
          division.getMemberId());
    }
    return stalled;
  }

  private void nudge(RaftServer.Division division) {
    RaftGroupId id = division.getMemberId().getGroupId();
    Watched group = watched.get(id);
    if (group == null
        || group.nudged
        || !mayHaveLostEntries.test(id)
        || group.nudges >= NUDGES_MAX
        || division.getInfo().isLeader()) {
      return;
    }
    RaftPeerId leader = division.getInfo().getLeaderId();
    if (leader != null && !leader.equals(division.getId())) {
      group.nudges++;
      nudge(id, Names.node(leader), group);
    }
  }

  private void nudge(RaftGroupId id, NodeId leader, Watched group) {
    Endpoint endpoint = spec.peers().get(leader);
    if (endpoint == null) {
      return;
    }
    NodeLink link = NodeLink.to(leader, endpoint, RatisProperties.client(spec.settings()));
    try {
      group.nudged =
          link.write(id, ByteString.EMPTY).get(NUDGE_MAX_MS, TimeUnit.MILLISECONDS).isSuccess();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("{}: nudging {} at {}: {}", spec.id(), id, leader, e.toString());
    } finally {
      link.close();
    }
  }
}

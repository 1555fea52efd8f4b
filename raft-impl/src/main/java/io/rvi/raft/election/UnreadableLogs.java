package io.rvi.raft.election;

import io.rvi.api.NodeId;
import io.rvi.raft.replica.HandOver;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.Timers;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.LogDamage;
import io.rvi.raft.storage.Remedies;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Row;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles running replicas whose log cannot be read. Ratis would let such a replica keep leading.
 *
 * <p>The replica transfers leadership, and its files are then checked. If they are damaged, the
 * replica stays marked as <i>unreadable</i> until {@code ReplicaReconciler} replaces it or the node
 * restarts. It still votes and acknowledges entries, because it may be needed for a majority. It
 * leads only if no other replica can, and then keeps trying to transfer leadership. Thread-safe.
 */
public final class UnreadableLogs {
  private static final Logger LOG = LoggerFactory.getLogger(UnreadableLogs.class);
  private static final long PERIOD_MS = 100;

  /**
   * The pause after a failed leadership transfer. It is long because Ratis rejects writes during
   * each attempt.
   */
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

  /**
   * How long a failed read waits for the leadership transfer. A transfer takes at most two seconds
   * unless the disk hangs.
   */
  private static final long ANSWER_MAX_S = 3;

  /**
   * The number of consecutive scans that must find the same damage. A scan races with segment rolls
   * and truncations, so a single scan proves nothing.
   */
  private static final int SCANS_FOR_DAMAGE = 2;

  private static final Duration DAMAGE_PAUSE = Duration.ofMillis(200);

  /**
   * An I/O error counts as damage once this many consecutive scans have ended in the same error.
   */
  private static final int SCANS_FOR_ERROR = 10;

  private static final Duration ERROR_PAUSE = Duration.ofSeconds(1);

  private final NodeSpec spec;
  private final Path groups;
  private final LocalReplicas localReplicas;
  private final HandOver handOver;
  private final Set<NodeId> peers;
  private final StandingCalls calls;
  private final ScheduledThreadPoolExecutor thread;
  private final Map<RaftGroupId, Failure> failures = new ConcurrentHashMap<>();

  private static final class Failure {
    final String cause;
    final CompletableFuture<Void> transferTried = new CompletableFuture<>();

    /**
     * The peers' reports. They are requested only once the replica is damaged, to learn whether it
     * can be replaced.
     */
    final PeerLogs peerLogs;

    /** The message for the node's status, or null while there is nothing to show. */
    volatile @Nullable String detail;

    volatile boolean damaged;

    /** Whether the replica was never opened. */
    volatile boolean rejected;

    // The remaining fields are accessed only on the timer's thread.
    long nextTransferNanos = System.nanoTime();
    long nextScanNanos = System.nanoTime();
    String lastFinding = "";
    int sameFindings;

    Failure(String cause, Set<NodeId> peers) {
      this.cause = cause;
      this.peerLogs = new PeerLogs(peers, false, System.nanoTime());
    }

    /**
     * Records a scan's finding and delays the next scan. Returns how many consecutive scans have
     * had this finding.
     */
    int countFinding(String finding, Duration pause) {
      sameFindings = finding.equals(lastFinding) ? sameFindings + 1 : 1;
      lastFinding = finding;
      nextScanNanos = System.nanoTime() + pause.toNanos();
      return sameFindings;
    }
  }

  /**
   * Creates an instance that is idle until {@link #start}. {@code groups} is the parent of the
   * groups' directories.
   */
  public UnreadableLogs(
      NodeSpec spec, Path groups, LocalReplicas localReplicas, HandOver handOver) {
    this.spec = spec;
    this.groups = groups;
    this.localReplicas = localReplicas;
    this.handOver = handOver;
    this.peers =
        spec.peers().keySet().stream()
            .filter(node -> !node.equals(spec.id()))
            .collect(Collectors.toSet());
    this.calls = new StandingCalls(spec);
    this.thread = Timers.create(spec.id(), "unreadable");
  }

  public void start() {
    var unused =
        thread.scheduleWithFixedDelay(this::poll, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  public void close() {
    Timers.end(thread, spec.id() + "-unreadable");
    calls.close();
  }

  /**
   * Records a failed read. The returned future completes once a leadership transfer has been tried.
   */
  public CompletableFuture<Void> add(RaftGroupId group, String cause) {
    Failure failure = failures.computeIfAbsent(group, id -> new Failure(cause, peers));
    return failure.transferTried.copy().completeOnTimeout(null, ANSWER_MAX_S, TimeUnit.SECONDS);
  }

  /**
   * Marks a replica as unusable before it has been opened. {@code reason} gives the cause and the
   * remedy.
   */
  void reject(GroupEntry entry, String reason) {
    Failure failure = new Failure(reason, peers);
    failure.rejected = true;
    markDamaged(entry, failure, reason);
    failures.put(entry.id(spec.cluster()), failure);
  }

  /** Whether a read has failed and the files have not been found intact since. */
  public boolean contains(RaftGroupId group) {
    return failures.containsKey(group);
  }

  /**
   * Whether a replica is marked as damaged, either because scans of its files have confirmed the
   * failure or because the replica was rejected before it was opened.
   */
  public boolean isDamaged(GroupEntry entry) {
    Failure failure = failures.isEmpty() ? null : failures.get(entry.id(spec.cluster()));
    return failure != null && failure.damaged;
  }

  public Stream<GroupEntry> damagedPartitions() {
    return localReplicas.created().stream().filter(entry -> !entry.isCatalog() && isDamaged(entry));
  }

  /**
   * Whether a replica is damaged and can safely be replaced. Another replica must be the leader,
   * and no voter change may be pending. There must also be at least two other replicas, and all of
   * them must have just reported that they are in sync. Most of a damaged log is still intact, so
   * the log is not deleted unless those healthy copies exist.
   */
  public boolean isReplaceable(GroupEntry entry, Row row) {
    Failure failure = failures.isEmpty() ? null : failures.get(entry.id(spec.cluster()));
    return failure != null
        && failure.damaged
        && row.settled()
        && row.target().size() > 2
        && failure.peerLogs.areHealthy(
            row.target().stream().filter(peers::contains).toList(), System.nanoTime())
        && localReplicas
            .division(entry)
            .map(replica -> followsInFullGroup(replica, row))
            .orElse(failure.rejected);
  }

  private static boolean followsInFullGroup(RaftServer.Division replica, Row row) {
    RaftConfiguration conf = replica.getRaftConf(); // Each term begins with a configuration entry.
    return replica.getInfo().isFollower()
        && replica.getInfo().getLeaderId() != null
        && Names.nodes(conf.getCurrentPeers()).equals(Set.copyOf(row.target()))
        && replica.getCommitInfos().stream()
                .filter(peer -> peer.getCommitIndex() >= conf.getLogEntryIndex())
                .count()
            == row.target().size();
  }

  /** Forgets a replica's failure. Called once the replica has been deleted. */
  public void forget(GroupEntry entry) {
    failures.remove(entry.id(spec.cluster()));
  }

  /** Describes each damaged file and its remedy, for the node's status. */
  public Stream<String> details() {
    return failures.values().stream()
        .map(failure -> failure.detail)
        .filter(Objects::nonNull)
        .sorted();
  }

  private void poll() {
    try {
      if (!failures.isEmpty()) {
        Map<RaftGroupId, Failure> current = Map.copyOf(failures);
        transfer(current);
        current.values().forEach(failure -> failure.transferTried.complete(null));
        for (GroupEntry entry : localReplicas.created()) {
          Failure failure = current.get(entry.id(spec.cluster()));
          if (failure != null
              && !failure.damaged
              && System.nanoTime() - failure.nextScanNanos >= 0) {
            check(entry, failure);
          }
        }
      }
      Map<RaftGroupId, PeerLogs> peerLogsByGroup = new HashMap<>();
      failures.forEach(
          (group, failure) -> {
            if (failure.damaged) {
              peerLogsByGroup.put(group, failure.peerLogs);
            }
          });
      calls.ask(peers, peerLogsByGroup);
    } catch (RuntimeException e) { // An uncaught exception would cancel all later rounds.
      LOG.warn("{}: handling unreadable logs: {}", spec.id(), e.toString());
    }
  }

  private void transfer(Map<RaftGroupId, Failure> current) {
    Map<RaftServer.Division, Failure> due = new HashMap<>();
    for (RaftServer.Division led : localReplicas.led()) {
      Failure failure = current.get(led.getMemberId().getGroupId());
      if (failure != null && System.nanoTime() - failure.nextTransferNanos >= 0) {
        due.put(led, failure);
      }
    }
    handOver.all(List.copyOf(due.keySet()));
    due.forEach(
        (replica, failure) -> {
          if (replica.getInfo().isLeader()) {
            failure.nextTransferNanos = System.nanoTime() + RETRY_PAUSE.toNanos();
          }
        });
  }

  /**
   * Scans a replica's files for damage. A read can also fail for a transient reason, which must not
   * cause the replica to be replaced.
   */
  private void check(GroupEntry entry, Failure failure) {
    RaftGroupId group = entry.id(spec.cluster());
    Path home = groups.resolve(group.getUuid().toString());
    Optional<String> damage;
    try {
      damage = LogDamage.findInClosed(home).map(LogDamage::toString);
    } catch (IOException e) {
      String error = "its log in " + home + " can't be read: " + e;
      // A shortage of file descriptors can persist, and does not mean that the files are damaged.
      if (failure.countFinding(error, ERROR_PAUSE) >= SCANS_FOR_ERROR
          && !error.contains("Too many open files")) {
        markDamaged(entry, failure, error + "; " + remedy(entry));
      } else {
        failure.detail =
            "group "
                + entry.name()
                + ": "
                + error
                + "; retrying; check the disk and the limit on open files";
      }
      return;
    }
    if (damage.isEmpty()) {
      LOG.warn(
          "{}: a read of {} failed, but its files are intact: {}",
          spec.id(),
          entry.name(),
          failure.cause);
      failures.remove(group, failure);
    } else if (failure.countFinding(damage.get(), DAMAGE_PAUSE) >= SCANS_FOR_DAMAGE) {
      markDamaged(entry, failure, damage.get() + "; " + remedy(entry));
    }
  }

  private void markDamaged(GroupEntry entry, Failure failure, String reason) {
    failure.detail = "group " + entry.name() + ": " + reason;
    failure.damaged = true;
    LOG.error("{}: {}", spec.id(), failure.detail);
  }

  private static String remedy(GroupEntry entry) {
    return entry.isCatalog()
        ? "stop the node, and " + Remedies.RESTORE_OR_WIPE
        : "the replica is replaced if it has two or more peers and all are in sync; otherwise restore the file and restart the node";
  }
}

package io.rvi.raft.membership;

import io.rvi.api.NodeId;
import io.rvi.raft.election.UnreadableLogs;
import io.rvi.raft.fence.LeadershipChecks;
import io.rvi.raft.machine.FollowerProgress;
import io.rvi.raft.replica.HandOver;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.Repairs;
import io.rvi.raft.replica.Timers;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Row;
import io.rvi.raft.wire.Topic;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;

/**
 * Changes the voters of the groups that this node leads to match the catalog, the Raft group that
 * holds the replica assignments. This class runs on its own thread and changes one voter at a time,
 * in this order:
 *
 * <ol>
 *   <li>Remove a node whose replica is lost.
 *   <li>Add a new node that has reported its replica as ready. Ratis waits for the node to catch up
 *       before it becomes a voter.
 *   <li>If this node is leaving, transfer leadership to a node that stays.
 *   <li>Remove a node that is leaving.
 *   <li>Tell the catalog that the voters match the target assignment, so that the removed nodes
 *       delete their replicas.
 * </ol>
 *
 * <p>Each step is derived from the current voters, so a new leader continues where the previous one
 * stopped.
 */
public final class VoterReconciler {
  private static final long PERIOD_MS = 100;
  private static final long POLL_INTERVAL_MS = 5;

  /**
   * How long to wait for a voter change. Ratis gives up on a new voter only if the voter makes no
   * progress, so a slow voter could otherwise block this thread indefinitely.
   */
  private static final long CHANGE_MAX_MS = 10_000;

  private final NodeSpec spec;
  private final LeadershipChecks leadership;
  private final LocalReplicas localReplicas;
  private final ReplicaReconciler replicas;
  private final CatalogCalls catalog;
  private final HandOver handOver;
  private final Repairs repairs;
  private final UnreadableLogs unreadable;
  private final ScheduledThreadPoolExecutor thread;

  /** The voter changes that failed in the last pass. Used only on the reconciler's thread. */
  private Set<String> blocked = Set.of();

  /** Changes no voters until {@link #start}. */
  public VoterReconciler(
      NodeSpec spec,
      LeadershipChecks leadership,
      LocalReplicas localReplicas,
      ReplicaReconciler replicas,
      CatalogCalls catalog,
      HandOver handOver,
      Repairs repairs,
      UnreadableLogs unreadable) {
    this.spec = spec;
    this.leadership = leadership;
    this.localReplicas = localReplicas;
    this.replicas = replicas;
    this.catalog = catalog;
    this.handOver = handOver;
    this.repairs = repairs;
    this.unreadable = unreadable;
    this.thread = Timers.create(spec.id(), "voters");
  }

  public void start() {
    var unused =
        thread.scheduleWithFixedDelay(this::reconcile, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  public void close() {
    Timers.end(thread, spec.id() + "-voters");
  }

  private void reconcile() {
    Set<String> stillBlocked = new HashSet<>();
    for (GroupEntry entry : localReplicas.created()) {
      try {
        Optional<RaftServer.Division> division = localReplicas.division(entry);
        if (division.isPresent() && isDue(entry, division.get())) {
          step(entry, division.get());
        }
      } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
        String repair = "changing the voters of " + entry.name();
        String obstacle = Objects.requireNonNullElse(e.getMessage(), e.toString());
        repairs.blocked(repair, obstacle, System.nanoTime());
        stillBlocked.add(repair);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    blocked.stream().filter(repair -> !stillBlocked.contains(repair)).forEach(repairs::clear);
    blocked = stillBlocked;
  }

  private boolean isDue(GroupEntry entry, RaftServer.Division division) {
    Row row = entry.isCatalog() ? null : replicas.row(entry);
    return row != null
        && division.getInfo().isLeader()
        && division.getInfo().isLeaderReady()
        && (!row.lost().isEmpty()
            || !isReached(row)
            || !voters(division).equals(Set.copyOf(row.target())));
  }

  private static Set<NodeId> voters(RaftServer.Division division) {
    return Names.nodes(division.getRaftConf().getCurrentPeers());
  }

  /** Takes the next step, or throws an exception that says what prevents it. */
  private void step(GroupEntry entry, RaftServer.Division division)
      throws IOException, ExecutionException, TimeoutException, InterruptedException {
    long term = division.getInfo().getCurrentTerm();
    Topic topic = catalog.find(entry.topic()).orElseThrow(VoterReconciler::noCatalog);
    Row row = topic.rows().get(entry.partition());
    Set<NodeId> voters = voters(division);
    List<NodeId> missing = row.target().stream().filter(node -> !voters.contains(node)).toList();
    List<NodeId> leaving = voters.stream().filter(node -> !row.target().contains(node)).toList();
    if (!row.lost().isEmpty()) {
      NodeId lost = removable(row.lost(), division, voters);
      configure(division, term, without(voters, lost));
      changeRow(ChangeRow.Kind.DROPPED, entry, row, List.of(lost));
    } else if (!missing.isEmpty()) {
      if (unreadable.contains(division.getMemberId().getGroupId())) {
        throw new IOException("this node can't read the log that " + missing + " must copy");
      }
      Set<NodeId> more = new HashSet<>(voters);
      more.add(
          missing.stream()
              .filter(row.ready()::contains)
              .findFirst()
              .orElseThrow(() -> new IOException("no replica is ready on " + missing)));
      configure(division, term, more);
    } else if (leaving.contains(spec.id())) {
      handOver(division, row.target());
    } else if (!leaving.isEmpty()) {
      configure(division, term, without(voters, removable(leaving, division, voters)));
    } else if (!isReached(row)) {
      configure(division, term, voters); // This no-op change proves the voter set is committed.
      changeRow(ChangeRow.Kind.REACHED, entry, row, List.of());
    }
  }

  private static IOException noCatalog() {
    return new IOException("the catalog has no reachable leader");
  }

  /** Whether the catalog lists the partition's replicas on the target nodes and nowhere else. */
  private static boolean isReached(Row row) {
    return row.replicas().equals(row.target()) && row.target().containsAll(row.ready());
  }

  /**
   * Returns the first leaving node that is safe to remove, which means that a majority of the
   * remaining voters is caught up. Without such a majority, a removal could leave the change
   * uncommitted and the group unable to elect a leader.
   */
  private NodeId removable(
      Collection<NodeId> leaving, RaftServer.Division division, Set<NodeId> voters)
      throws IOException, InterruptedException {
    Set<NodeId> caughtUp = caughtUp(division);
    for (NodeId node : leaving) {
      Set<NodeId> rest = without(voters, node);
      if (2 * rest.stream().filter(caughtUp::contains).count() > rest.size()) {
        return node;
      }
    }
    throw new IOException(leaving + " remain voters because only " + caughtUp + " are caught up");
  }

  private static Set<NodeId> without(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> fewer = new HashSet<>(nodes);
    fewer.remove(node);
    return fewer;
  }

  /**
   * Returns the nodes that count as caught up: this node, and each follower that has nearly all
   * committed entries and has responded since this call began.
   */
  private Set<NodeId> caughtUp(RaftServer.Division division) throws InterruptedException {
    long silenceMaxMs =
        RaftServerConfigKeys.Rpc.timeoutMax(division.getRaftServer().getProperties())
            .toLong(TimeUnit.MILLISECONDS);
    long startNanos = System.nanoTime();
    while (true) {
      long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      List<FollowerProgress> followers = FollowerProgress.of(division.getInfo());
      long committed = division.getRaftLog().getLastCommittedIndex();
      Set<NodeId> caughtUp =
          followers.stream()
              .filter(follower -> follower.keepsUp(committed, elapsedMs))
              .map(follower -> Names.node(follower.id()))
              .collect(Collectors.toCollection(HashSet::new));
      if (caughtUp.size() == followers.size() || elapsedMs > silenceMaxMs) {
        caughtUp.add(spec.id());
        return caughtUp;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
    }
  }

  private void changeRow(ChangeRow.Kind kind, GroupEntry entry, Row row, List<NodeId> nodes)
      throws IOException {
    ChangeRow change =
        new ChangeRow(kind, entry.topic(), entry.partition(), row.generation(), nodes);
    if (catalog.change(change).isEmpty()) {
      throw noCatalog();
    }
  }

  /**
   * Sets the voters, and returns once the new configuration is committed.
   *
   * @param term this group's term when the catalog was read
   */
  private void configure(RaftServer.Division division, long term, Set<NodeId> voters)
      throws IOException, ExecutionException, TimeoutException, InterruptedException {
    // Confirm leadership first, because Ratis acknowledges an unchanged voter set without
    // contacting a quorum. A deposed leader would otherwise report its outdated voters to the
    // catalog, and nodes would delete or recreate replicas that still vote.
    if (!leadership.ask(division).get(CHANGE_MAX_MS, TimeUnit.MILLISECONDS)
        || division.getInfo().getCurrentTerm() != term) {
      throw new IOException("no majority confirms this node as the leader");
    }
    RaftServer server = division.getRaftServer();
    SetConfigurationRequest.Arguments arguments =
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInNewConf(voters.stream().sorted().map(localReplicas::peer).toList())
            .build();
    RaftClientReply reply =
        server
            .setConfigurationAsync(
                new SetConfigurationRequest(
                    ClientId.randomId(),
                    server.getId(),
                    division.getMemberId().getGroupId(),
                    0,
                    arguments))
            .get(CHANGE_MAX_MS, TimeUnit.MILLISECONDS);
    if (!reply.isSuccess()) {
      throw new IOException(reply.getException());
    }
  }

  /** Transfers leadership to the first caught-up node in the target assignment. */
  private void handOver(RaftServer.Division division, List<NodeId> target) throws IOException {
    for (NodeId node : target) {
      if (!node.equals(spec.id()) && division.getInfo().isLeader()) {
        handOver.ifCaughtUp(division, Names.peer(node));
      }
    }
    if (division.getInfo().isLeader()) {
      throw new IOException("none of " + target + " has taken over as the leader");
    }
  }
}

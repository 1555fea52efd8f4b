package io.rvi.raft.membership;

import io.rvi.api.NodeId;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.Repairs;
import io.rvi.raft.replica.RootCause;
import io.rvi.raft.replica.Timers;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.GroupRegistry;
import io.rvi.raft.wire.ReplicaStatus;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates or restores this node's catalog replica, on its own thread. The catalog is the Raft group
 * that stores topic metadata.
 *
 * <p>Every node should be a voter of the catalog. A wiped node, however, has forgotten its votes
 * and acknowledgements, and the catalog has no controller that could record the loss. A node
 * without a catalog replica therefore queries all the others:
 *
 * <ul>
 *   <li>If each has no replica, or one that is still in term 0, the cluster is new. No earlier
 *       incarnation of this node can have voted, so this node becomes a <i>founder</i>: one of the
 *       catalog's initial voters.
 *   <li>If any replica is past term 0, this node assumes that it was wiped. It does not open a
 *       catalog replica until the leader and a majority of the other nodes have committed its
 *       removal from the voters. This node then rejoins as a non-voter and asks the leader to make
 *       it a voter again.
 *   <li>Otherwise some node has not responded, and this node waits.
 * </ul>
 *
 * <p>A majority of empty nodes is not enough to found a cluster: one new and one wiped node could
 * create a second catalog while the third is down.
 *
 * <p>A founder delays the first election until every node that responds has its replica, so that a
 * slow node is not mistaken for a wiped one; see {@link FoundingGate}.
 */
public final class CatalogReconciler {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogReconciler.class);
  private static final long PERIOD_MS = 50;
  private static final String REPAIR = "joining the catalog";

  /**
   * How many consecutive polls may find no leader before this node checks that it is still a voter.
   * Together, this many polls take longer than a normal election, so that a failover causes no
   * extra requests.
   */
  private static final int LEADERLESS_POLLS_MAX = 40;

  /**
   * How long a founder waits for the other nodes to create their replicas. Without this limit, a
   * node that responds but cannot reach all of its own peers would delay the first election
   * forever.
   */
  private static final Duration FOUNDING_MAX = Duration.ofSeconds(30);

  /**
   * How long a founder waits for a node that does not respond. Waiting longer would not help.
   * Founding needs a response from every node, so while one node is down, no further node can
   * become a founder.
   */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

  private final NodeSpec spec;
  private final GroupRegistry registry;
  private final LocalReplicas localReplicas;
  private final CatalogPeers peers;
  private final FoundingGate gate;
  private final Repairs repairs;
  private final Consumer<String> failed;
  private final ScheduledThreadPoolExecutor thread;
  private int leaderlessPolls;

  /**
   * Creates a reconciler that is idle until {@link #start}.
   *
   * @param failed a callback that receives the reason if the catalog cannot be opened
   */
  public CatalogReconciler(
      NodeSpec spec,
      GroupRegistry registry,
      LocalReplicas localReplicas,
      FoundingGate gate,
      Repairs repairs,
      Consumer<String> failed) {
    this.spec = spec;
    this.registry = registry;
    this.localReplicas = localReplicas;
    this.peers = new CatalogPeers(spec, localReplicas);
    this.gate = gate;
    this.repairs = repairs;
    this.failed = failed;
    this.thread = Timers.create(spec.id(), "catalog");
  }

  /** Starts polling. In a single-node cluster, creates the catalog synchronously instead. */
  public void start() throws StartException {
    if (spec.peers().size() == 1) {
      createCatalog();
      return;
    }
    var unused =
        thread.scheduleWithFixedDelay(this::reconcile, 0, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  public void close() {
    Timers.end(thread, spec.id() + "-catalog");
    peers.close();
  }

  private void reconcile() {
    try {
      GroupEntry entry = registry.find(GroupEntry.CATALOG);
      if (entry == null) {
        begin();
        blocked("it needs a leader among the other nodes, or all nodes if the cluster is new");
      } else if (localReplicas.endedAsNonVoter(entry)) {
        localReplicas.open(entry);
      } else if (mayLackVote(entry)) {
        askForVote();
        blocked(
            "no leader has confirmed this node as a voter; check the other nodes and the links");
      } else {
        repairs.clear(REPAIR);
      }
    } catch (StartException e) {
      failed.accept(String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException e) {
      blocked(RootCause.of(e).toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void begin() throws StartException, IOException, InterruptedException {
    Map<NodeId, Optional<ReplicaStatus>> heard = peers.ask();
    boolean hadLeader =
        heard.values().stream()
            .anyMatch(held -> held.filter(CatalogReconciler::hadLeader).isPresent());
    if (!hadLeader) {
      if (heard.size() == spec.peers().size() - 1) {
        foundWithOthers();
      }
      return;
    }
    Optional<ReplicaStatus> leader = CatalogPeers.leader(heard);
    if (leader.isPresent() && isDropped(leader.get())) {
      LOG.warn("{}: the local catalog replica is missing; rejoining as a non-voter", spec.id());
      GroupEntry entry = GroupEntry.catalog(others());
      localReplicas.plan(entry);
      localReplicas.open(entry);
    }
  }

  private void foundWithOthers() throws StartException, InterruptedException {
    gate.shut();
    try {
      createCatalog();
      awaitOtherFounders();
    } finally {
      gate.open();
    }
  }

  /**
   * Waits until all other nodes have their catalog replicas. Gives up if one of them stops
   * responding, or after {@code FOUNDING_MAX}.
   */
  private void awaitOtherFounders() throws InterruptedException {
    long startNanos = System.nanoTime();
    Map<NodeId, Long> heardNanos = new HashMap<>();
    while (System.nanoTime() - startNanos < FOUNDING_MAX.toNanos()) {
      boolean allHaveReplicas = true;
      for (NodeId node : others()) {
        try {
          allHaveReplicas &= peers.hasReplica(node);
          heardNanos.put(node, System.nanoTime());
        } catch (IOException e) {
          LOG.debug("{}: asking {} for its groups: {}", spec.id(), node, e.toString());
          allHaveReplicas = false;
          if (System.nanoTime() - heardNanos.getOrDefault(node, startNanos)
              > SILENCE_MAX.toNanos()) {
            return;
          }
        }
      }
      if (allHaveReplicas) {
        return;
      }
      TimeUnit.MILLISECONDS.sleep(PERIOD_MS);
    }
  }

  private void createCatalog() throws StartException {
    localReplicas.openNew(GroupEntry.catalog(spec.peers().keySet().stream().sorted().toList()));
  }

  /**
   * Whether the catalog may have had a leader. Any term above 0 counts, because votes may have been
   * cast in that term.
   */
  private static boolean hadLeader(ReplicaStatus status) {
    return status.term() > 0;
  }

  private List<NodeId> others() {
    return spec.peers().keySet().stream().filter(n -> !n.equals(spec.id())).sorted().toList();
  }

  /**
   * Asks the leader to remove this node from the voters, and returns whether the removal is proven.
   * As proof, the leader must commit a new entry and then report the same term and a voter set
   * without this node. The leader's status alone is not enough, because the leader may have been
   * deposed without knowing it.
   */
  private boolean isDropped(ReplicaStatus leader) throws IOException, InterruptedException {
    Set<NodeId> rest = new TreeSet<>(leader.voters());
    rest.remove(spec.id());
    if (rest.isEmpty()
        || !peers.configure(leader.node(), leader.voters(), rest)
        || !peers.commit(leader.node())) {
      return false;
    }
    Optional<ReplicaStatus> after = peers.ask(leader.node());
    return after.isPresent()
        && after.get().leading()
        && after.get().term() == leader.term()
        && !after.get().voters().contains(spec.id());
  }

  /**
   * Whether this node may be missing from the catalog's voters. After an interrupted rejoin, the
   * local log can list this node as a voter although the leader's log does not. The local log is
   * therefore trusted only while this node is in contact with a leader.
   */
  private boolean mayLackVote(GroupEntry entry) {
    Optional<DivisionInfo> open =
        localReplicas
            .division(entry)
            .map(RaftServer.Division::getInfo)
            .filter(DivisionInfo::isAlive);
    if (open.isEmpty()) {
      return false;
    }
    leaderlessPolls = open.get().getLeaderId() == null ? leaderlessPolls + 1 : 0;
    return !localReplicas.isVoter(entry)
        || open.get().getLifeCycleState() == LifeCycle.State.STARTING
        || leaderlessPolls > LEADERLESS_POLLS_MAX;
  }

  private void blocked(String obstacle) {
    repairs.blocked(REPAIR, obstacle, System.nanoTime());
  }

  private void askForVote() throws IOException, InterruptedException {
    Optional<ReplicaStatus> leader = CatalogPeers.leader(peers.ask());
    if (leader.isPresent() && !leader.get().voters().contains(spec.id())) {
      Set<NodeId> more = new TreeSet<>(leader.get().voters());
      more.add(spec.id());
      boolean unused = peers.configure(leader.get().node(), leader.get().voters(), more);
    }
  }
}

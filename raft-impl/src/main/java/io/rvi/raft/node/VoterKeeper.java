package io.rvi.raft.node;

import io.rvi.api.NodeId;
import io.rvi.raft.machine.FollowerProgress;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Row;
import io.rvi.raft.wire.Topic;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the voters of the groups that this node leads to what the catalog wants, on a thread of
 * its own, one node at a time:
 *
 * <ol>
 *   <li>a node whose replica is lost is dropped;
 *   <li>a node that is new and ready is added: Ratis first brings it level;
 *   <li>if this node shall leave, it hands leadership over to one that stays;
 *   <li>whoever shall leave is dropped;
 *   <li>the catalog is told that the target is reached, and those that left delete their replicas.
 * </ol>
 *
 * Each step follows from the voters as they are, so any leader carries on where another ended.
 */
final class VoterKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(VoterKeeper.class);
  private static final long PERIOD_MS = 100;
  private static final long BETWEEN_LOOKS_MS = 5;

  /** Ratis gives a newcomer up that makes no progress; one that does may take long. */
  private static final long CHANGE_MAX_MS = 10_000;

  private final NodeSpec spec;
  private final RaftServer server;
  private final GroupCarrier carrier;
  private final ReplicaKeeper replicas;
  private final CatalogCalls catalog;
  private final HandOver handOver;
  private final long silenceMaxMs;
  private final ScheduledThreadPoolExecutor thread;

  VoterKeeper(
      NodeSpec spec,
      RaftServer server,
      GroupCarrier carrier,
      ReplicaKeeper replicas,
      CatalogCalls catalog,
      HandOver handOver) {
    this.spec = spec;
    this.server = server;
    this.carrier = carrier;
    this.replicas = replicas;
    this.catalog = catalog;
    this.handOver = handOver;
    this.silenceMaxMs =
        RaftServerConfigKeys.Rpc.timeoutMax(server.getProperties()).toLong(TimeUnit.MILLISECONDS);
    this.thread = RaftNode.timer(spec.id(), "voters");
  }

  void start() {
    var unused =
        thread.scheduleWithFixedDelay(this::look, PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
  }

  void close() {
    RaftNode.end(thread, spec.id() + "-voters");
  }

  private void look() {
    for (GroupEntry entry : carrier.created()) {
      try {
        Optional<RaftServer.Division> division = carrier.division(entry);
        if (division.isPresent() && isDue(entry, division.get())) {
          Optional<Topic> topic = catalog.find(entry.topic());
          if (topic.isPresent()) {
            step(entry, division.get(), topic.get().rows().get(entry.partition()));
          }
        }
      } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
        LOG.info("{}: voters of {}: {}", spec.id(), entry.name(), e.toString());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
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

  private void step(GroupEntry entry, RaftServer.Division division, Row row)
      throws IOException, ExecutionException, TimeoutException, InterruptedException {
    Set<NodeId> voters = voters(division);
    if (!row.lost().isEmpty()) {
      dropOneOf(row.lost(), division, voters)
          .ifPresent(lost -> tell(ChangeRow.Kind.DROPPED, entry, row, List.of(lost)));
      return;
    }
    for (NodeId node : row.target()) {
      if (!voters.contains(node) && row.ready().contains(node)) {
        Set<NodeId> more = new HashSet<>(voters);
        more.add(node);
        boolean unused = vote(division, more);
        return;
      }
    }
    if (!voters.containsAll(row.target())) {
      return; // Some have not said yet that they are ready.
    }
    if (!row.target().contains(spec.id())) {
      handOver(division, row.target());
      return;
    }
    if (!row.target().containsAll(voters)) {
      Set<NodeId> leaving = new HashSet<>(voters);
      row.target().forEach(leaving::remove);
      var unused = dropOneOf(leaving, division, voters);
      return;
    }
    boolean reached = vote(division, voters); // Nothing changes; but only what is committed counts.
    if (reached && !isReached(row)) {
      tell(ChangeRow.Kind.REACHED, entry, row, List.of());
    }
  }

  /** Whether the catalog knows that the partition lies where it shall, and nowhere else. */
  private static boolean isReached(Row row) {
    return row.replicas().equals(row.target()) && row.target().containsAll(row.ready());
  }

  /**
   * Drops the first of some voters without which a majority of the others is level. Else the change
   * itself would never be committed, nobody could be elected, and a wish to undo it would find no
   * leader.
   *
   * @return who was dropped; empty when nobody was, or it is not known
   */
  private Optional<NodeId> dropOneOf(
      Collection<NodeId> leaving, RaftServer.Division division, Set<NodeId> voters)
      throws IOException, ExecutionException, TimeoutException, InterruptedException {
    Set<NodeId> level = level(division);
    for (NodeId node : leaving) {
      Set<NodeId> rest = without(voters, node);
      if (2 * rest.stream().filter(level::contains).count() > rest.size()) {
        return vote(division, rest) ? Optional.of(node) : Optional.empty();
      }
    }
    LOG.info(
        "{}: {}: {} remain voters because only {} are caught up",
        spec.id(),
        division.getMemberId(),
        leaving,
        level);
    return Optional.empty();
  }

  private static Set<NodeId> without(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> fewer = new HashSet<>(nodes);
    fewer.remove(node);
    return fewer;
  }

  /** Which voters have nearly all that is committed, and were heard of after this call began. */
  private Set<NodeId> level(RaftServer.Division division) throws InterruptedException {
    long startNanos = System.nanoTime();
    while (true) {
      long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      List<FollowerProgress> followers = FollowerProgress.of(division.getInfo());
      long committed = division.getRaftLog().getLastCommittedIndex();
      Set<NodeId> level =
          followers.stream()
              .filter(follower -> follower.keepsUp(committed, elapsedMs))
              .map(follower -> Names.node(follower.id()))
              .collect(Collectors.toCollection(HashSet::new));
      if (level.size() == followers.size() || elapsedMs > silenceMaxMs) {
        level.add(spec.id());
        return level;
      }
      TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MS);
    }
  }

  private void tell(ChangeRow.Kind kind, GroupEntry entry, Row row, List<NodeId> nodes) {
    var unused =
        catalog.change(
            new ChangeRow(kind, entry.topic(), entry.partition(), row.generation(), nodes));
  }

  /** Makes the voters of a group these; true once that is committed. */
  private boolean vote(RaftServer.Division division, Set<NodeId> voters)
      throws IOException, ExecutionException, TimeoutException, InterruptedException {
    SetConfigurationRequest.Arguments arguments =
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInNewConf(voters.stream().sorted().map(carrier::peer).toList())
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
      LOG.info(
          "{}: {}: {}", spec.id(), division.getMemberId(), String.valueOf(reply.getException()));
    }
    return reply.isSuccess();
  }

  /** To the first of the target that is level. */
  private void handOver(RaftServer.Division division, List<NodeId> target) {
    for (NodeId node : target) {
      if (!node.equals(spec.id()) && division.getInfo().isLeader()) {
        handOver.ifLevel(division, Names.peer(node));
      }
    }
  }
}

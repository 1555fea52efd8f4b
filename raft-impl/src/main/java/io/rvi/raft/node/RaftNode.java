package io.rvi.raft.node;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.election.ElectionBackoff;
import io.rvi.raft.election.ElectionGuard;
import io.rvi.raft.election.SoleVoters;
import io.rvi.raft.election.UnreadableLogs;
import io.rvi.raft.fence.LeadershipChecks;
import io.rvi.raft.machine.CatalogMachine;
import io.rvi.raft.machine.PartitionMachine;
import io.rvi.raft.membership.CatalogCalls;
import io.rvi.raft.membership.CatalogReconciler;
import io.rvi.raft.membership.FoundingGate;
import io.rvi.raft.membership.PreferredLeaderElection;
import io.rvi.raft.membership.ReplicaReconciler;
import io.rvi.raft.membership.VoterReconciler;
import io.rvi.raft.ratis.JvmWideState;
import io.rvi.raft.replica.CommitPoints;
import io.rvi.raft.replica.GroupCloser;
import io.rvi.raft.replica.HandOver;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.replica.LogHeap;
import io.rvi.raft.replica.Repairs;
import io.rvi.raft.replica.SuccessorCalls;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.GroupRegistry;
import io.rvi.raft.storage.NodeDirectory;
import io.rvi.raft.wire.Names;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.SettingException;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node: one Ratis server that hosts a group per local partition, and the catalog, which is the
 * group that holds the topic metadata.
 */
public final class RaftNode implements LogNode {
  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

  /** The number of log reader threads. There are two because a cold read blocks on the disk. */
  private static final int READERS = 2;

  /** The maximum number of queued reads. Clients retry a rejected read. */
  private static final int READS_QUEUED_MAX = 4_096;

  /**
   * The maximum number of queued tasks that close failed groups. Each log failure queues one task.
   */
  private static final int CHANGES_QUEUED_MAX = 65_536;

  /**
   * How long a graceful stop waits for queued log writes. This is shorter than the caller's stop
   * timeout.
   */
  private static final Duration WRITE_MAX = Duration.ofSeconds(5);

  private static final Duration CLOSE_MAX = Duration.ofSeconds(30);

  private final NodeSpec spec;
  private final NodeDirectory directory;
  private final RaftServer server;
  private final LocalReplicas localReplicas;
  private final CommitPoints commits;
  private final LogHeap heap;
  private final HandOver handOver;
  private final GroupMonitor watch;
  private final ExecutorService readers;
  private final ExecutorService changes;
  private final CatalogCalls catalog;

  private final IncompatiblePeers incompatible = new IncompatiblePeers();
  private final SilentPeers silent;
  private final FoundingGate founding;
  private final LeadershipChecks leadership = new LeadershipChecks();
  private final CatalogReconciler catalogReconciler;
  private final ReplicaReconciler replicaReconciler;
  private final VoterReconciler voterReconciler;
  private final PreferredLeaderElection preferredLeaders;
  private final Shutdown shutdown = new Shutdown();
  private final FailedGroups failedGroups;
  private final Repairs repairs;
  private final ElectionGuard elections;
  private final UnreadableLogs unreadable;
  private final LogRetention retention;
  private final SoleVoters soleVoters;
  private final NodeHost host;
  private final Failures failures = new Failures();
  private volatile boolean opened;
  private volatile boolean stopped;

  private RaftNode(NodeSpec spec, NodeDirectory directory, GroupRegistry registry)
      throws IOException {
    this.spec = spec;
    this.directory = directory;
    this.silent = new SilentPeers(spec);
    this.founding = new FoundingGate(Names.catalog(spec.cluster()));
    this.readers = Pools.bounded(spec.id(), "reader", READERS, READS_QUEUED_MAX);
    this.changes = Pools.bounded(spec.id(), "changes", 1, CHANGES_QUEUED_MAX);
    this.host = new NodeHost(readers, leadership, this::parts, directory.groups(), this::abandon);
    RaftProperties properties =
        RatisProperties.server(spec.settings(), spec.peers().size(), spec.listen());
    this.server = buildServer(properties);
    this.commits = new CommitPoints(spec.id());
    this.localReplicas = new LocalReplicas(spec, directory, registry, server, commits);
    this.handOver = new HandOver(server, () -> new SuccessorCalls(spec), shutdown::isHurried);
    this.failedGroups =
        new FailedGroups(localReplicas::division, handOver::all, closer()::closeAll);
    this.heap = new LogHeap(spec.id(), Runtime.getRuntime().maxMemory());
    this.watch = monitor();
    this.catalog = new CatalogCalls(spec, server);
    this.repairs = new Repairs(spec);
    this.elections = new ElectionGuard(spec, localReplicas, commits, repairs);
    this.unreadable = new UnreadableLogs(spec, directory.groups(), localReplicas, handOver);
    this.retention = new LogRetention(spec, localReplicas, unreadable, repairs);
    this.soleVoters = new SoleVoters(spec, directory.groups(), localReplicas, unreadable);
    this.catalogReconciler =
        new CatalogReconciler(
            spec, registry, localReplicas, founding, repairs, this::failUnlessStopping);
    this.replicaReconciler =
        new ReplicaReconciler(
            spec,
            registry,
            localReplicas,
            catalog,
            repairs,
            unreadable,
            soleVoters,
            this::failUnlessStopping);
    this.voterReconciler =
        new VoterReconciler(
            spec,
            leadership,
            localReplicas,
            replicaReconciler,
            catalog,
            handOver,
            repairs,
            unreadable);
    this.preferredLeaders =
        new PreferredLeaderElection(spec, localReplicas, replicaReconciler, handOver, heap);
  }

  private GroupMonitor monitor() {
    ElectionBackoff backoff = new ElectionBackoff(server.getProperties(), GroupMonitor.PERIOD_MS);
    return new GroupMonitor(
        spec,
        localReplicas::open,
        handOver::all,
        localReplicas::markNewestSegment,
        localReplicas::mayHaveLostEntries,
        (open, idleMs) -> {
          backoff.update(open, idleMs);
          heap.update(open);
        });
  }

  private RaftServer buildServer(RaftProperties properties) throws IOException {
    // While building the server, Ratis opens every group directory that it finds, with the peer
    // addresses stored there. Give Ratis an empty directory instead, and open the groups later with
    // the configured addresses.
    RatisProperties.storage(properties, directory.none());
    RaftServer built =
        RaftServer.newBuilder()
            .setServerId(Names.peer(spec.id()))
            .setThreadGroup(new NodeThreadGroup(spec.id()))
            .setProperties(properties)
            .setParameters(parameters())
            .setStateMachineRegistry(this::machine)
            .build();
    RatisProperties.storage(properties, directory.groups());
    return built;
  }

  /**
   * Starts a node.
   *
   * @throws StartException with the cause in its message; nothing is left running
   */
  public static RaftNode start(NodeSpec spec) throws StartException {
    JvmWideState.disableExit();
    NodeDirectory directory =
        NodeDirectory.open(spec.dataDir(), spec.cluster(), spec.id(), spec.peers().keySet());
    RaftNode node;
    try {
      GroupRegistry registry = GroupRegistry.read(directory.registry());
      node = new RaftNode(spec, directory, registry);
    } catch (SettingException e) {
      directory.close();
      throw new StartException(
          StartException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw new StartException(
          StartException.Kind.MACHINE, "node " + spec.id() + " can't start: " + e, e);
    } catch (StartException e) {
      directory.close();
      throw e;
    }
    try {
      node.serve();
      return node;
    } catch (StartException e) {
      node.halt();
      throw e;
    } catch (RuntimeException e) {
      node.halt();
      throw new StartException(
          StartException.Kind.MACHINE, "node " + spec.id() + " can't serve: " + e, e);
    }
  }

  private void serve() throws StartException {
    localReplicas.markAllOpening();
    try {
      server.start();
    } catch (IOException | RuntimeException e) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "node "
              + spec.id()
              + " can't listen at "
              + spec.listen()
              + ": is the port in use? Free it or choose another listen address",
          e);
    }
    localReplicas.introduceAll();
    // Read the logs only after the port is open, because peers wait longer for a node that responds
    // than for a silent one.
    localReplicas.loadCommitPoints();
    commits.start();
    elections.start();
    unreadable.start();
    soleVoters.openAll();
    opened = true;
    catalogReconciler.start();
    watch.start();
    replicaReconciler.start();
    voterReconciler.start();
    preferredLeaders.start();
    retention.start();
  }

  private Parameters parameters() {
    Parameters parameters = new Parameters();
    leadership.putInto(parameters);
    host.putInto(parameters);
    return parameters;
  }

  private NodeHost.Parts parts() {
    return new NodeHost.Parts(
        localReplicas,
        commits,
        heap,
        replicaReconciler,
        elections,
        unreadable,
        soleVoters,
        founding,
        () -> opened,
        incompatible,
        silent);
  }

  private StateMachine machine(RaftGroupId group) {
    return group.equals(Names.catalog(spec.cluster()))
        ? new CatalogMachine(host, spec.peers().keySet())
        : new PartitionMachine(host);
  }

  @Override
  public NodeId id() {
    return spec.id();
  }

  @Override
  public NodeStatus status() {
    if (stopped) {
      return new NodeStatus(NodeStatus.State.STOPPED, "");
    }
    if (failures.isEmpty() && !shutdown.isBegun()) {
      List<String> ended =
          localReplicas.ended().stream()
              .filter(replicaReconciler::isFaultToEnd)
              .map(GroupEntry::name)
              .toList();
      if (!ended.isEmpty() && !shutdown.isBegun()) {
        fail("groups " + ended + " stopped unexpectedly; see the log, and restart the node");
      }
    }
    if (!failures.isEmpty()) {
      return new NodeStatus(NodeStatus.State.FAILED, failures.summary());
    }
    String detail =
        Stream.concat(
                unreadable.details(),
                Stream.of(
                    incompatible.detail(System.nanoTime()),
                    silent.detail(System.nanoTime()),
                    heap.refusalAsLeader().orElse(""),
                    repairs.overdue(),
                    elections.skippedLogs()))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("; "));
    return new NodeStatus(NodeStatus.State.RUNNING, detail);
  }

  boolean isInDoubt() {
    return elections.isInDoubt();
  }

  @Override
  public void close() {
    shutdown.inOrder(this::end);
  }

  @Override
  public void halt() {
    shutdown.atOnce(this::end);
  }

  private void end() {
    changes.shutdownNow();
    retention.close();
    preferredLeaders.close();
    voterReconciler.close();
    replicaReconciler.close();
    catalogReconciler.close();
    catalog.close();
    watch.close();
    unreadable.close();
    elections.close();
    if (!shutdown.isHurried()) {
      // Transfer the partitions before the catalog: appends depend only on partition leaders, and a
      // concurrent catalog election would slow the partitions' elections.
      Map<Boolean, List<RaftServer.Division>> led =
          localReplicas.led().stream().collect(Collectors.partitioningBy(this::isCatalog));
      handOver.all(led.getOrDefault(false, List.of()));
      handOver.all(led.getOrDefault(true, List.of()));
      QueuedWrites.await(localReplicas.open(), WRITE_MAX, shutdown::isHurried);
    }
    if (shutdown.isHurried()) {
      AbruptStop.run(server, spec.listen(), this::closeServer);
    } else {
      closeServer();
    }
    commits.close();
    heap.update(List.of());
    readers.shutdownNow();
    directory.close();
    stopped = true;
  }

  private boolean isCatalog(RaftServer.Division division) {
    return division.getMemberId().getGroupId().equals(Names.catalog(spec.cluster()));
  }

  private void closeServer() {
    closer().closeAll(localReplicas.open());
    // Limit the time for closing the server too, because Ratis waits forever for a group that hangs
    // on the disk while opening.
    closer().closeAll(List.of(server));
  }

  private GroupCloser closer() {
    return new GroupCloser(spec.id().toString(), CLOSE_MAX);
  }

  private void fail(String detail) {
    LOG.error("{}: {}", spec.id(), detail);
    failures.add(detail);
  }

  private void change(Runnable task) {
    try {
      changes.execute(task);
    } catch (RejectedExecutionException e) {
      if (!shutdown.isBegun()) {
        fail("too many group changes are waiting; restart the node");
      }
    }
  }

  private void failUnlessStopping(String reason) {
    if (!shutdown.isBegun()) {
      fail(reason);
    }
  }

  private void abandon(RaftGroupId group, String cause) {
    String name = localReplicas.name(group);
    LOG.error("{}: the replica of {} has stopped, because {}", spec.id(), name, cause);
    failures.addStopped(name, cause);
    localReplicas.giveUp(group);
    failedGroups.add(group);
    if (group.equals(Names.catalog(spec.cluster()))) {
      // The catalog replica has failed, so give up all other groups too. Clients find leaders
      // through the catalog, so they could not reach the leaders on this node.
      for (RaftServer.Division open : localReplicas.open()) {
        localReplicas.giveUp(open.getMemberId().getGroupId());
        failedGroups.add(open.getMemberId().getGroupId());
      }
    }
    change(failedGroups::end);
  }
}

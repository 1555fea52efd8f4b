package io.rvi.raft.replica;

import static io.rvi.raft.replica.GroupRecovery.openFailure;

import io.rvi.api.NodeId;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.GroupRegistry;
import io.rvi.raft.storage.LogDamage;
import io.rvi.raft.storage.NewestSegments;
import io.rvi.raft.storage.NodeDirectory;
import io.rvi.raft.storage.PendingTruncation;
import io.rvi.raft.storage.RefillMarker;
import io.rvi.raft.storage.Remedies;
import io.rvi.raft.storage.UnsyncedSegments;
import io.rvi.raft.wire.Names;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, closes and deletes the groups on a node's Ratis server.
 *
 * <p>Each group is opened with this node's own view of its peers' addresses. Ratis keeps the first
 * address that it sees for a peer and ignores later ones, including those on disk and in the log.
 * This class supplies the configured addresses before Ratis reads any file, so they take
 * precedence.
 */
public final class LocalReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(LocalReplicas.class);

  /**
   * How long opening a group may take before it is considered hung. The limit is high because
   * opening a group reads its whole log.
   */
  private static final long OPEN_MAX_S = 600;

  /** How long to wait for a group to close when it is being deleted or reopened. */
  private static final Duration CLOSE_MAX = Duration.ofSeconds(30);

  private static final int DELETIONS_MAX = 3;

  private final NodeSpec spec;
  private final NodeDirectory directory;
  private final GroupRegistry registry;
  private final RaftServer server;
  private final NewestSegments newest;
  private final CommitPoints commits;

  /**
   * The groups that are being opened or are waiting to be opened. Looking up such a group in Ratis
   * may block until its log has been read.
   */
  private final Set<RaftGroupId> opening = ConcurrentHashMap.newKeySet();

  /** Groups that failed for good. They are not reopened until the node restarts. */
  private final Set<RaftGroupId> givenUp = ConcurrentHashMap.newKeySet();

  /** The groups that this node has created as an initial voter since it last started. */
  private final Set<RaftGroupId> firstOpened = ConcurrentHashMap.newKeySet();

  /**
   * Opens no group. The caller keeps ownership of the directory and the server, and closes them.
   */
  public LocalReplicas(
      NodeSpec spec,
      NodeDirectory directory,
      GroupRegistry registry,
      RaftServer server,
      CommitPoints commits) {
    this.spec = spec;
    this.directory = directory;
    this.registry = registry;
    this.server = server;
    this.newest = new NewestSegments(directory.marks());
    this.commits = commits;
  }

  /**
   * Marks all created groups as opening. Must be called before the node answers any request, or the
   * node would report that it holds no records.
   */
  public void markAllOpening() {
    created().forEach(entry -> opening.add(entry.id(spec.cluster())));
  }

  /**
   * Reads each group's commit point (its last entry known to be committed) up front, so that the
   * node can report the commit points without waiting for any log to open.
   */
  public void loadCommitPoints() throws StartException {
    for (GroupEntry entry : created()) {
      var unused = loadCommitPoint(entry);
    }
  }

  private CommitPoint loadCommitPoint(GroupEntry entry) throws StartException {
    try {
      return commits.load(entry.id(spec.cluster()), home(entry));
    } catch (IOException e) {
      throw openFailure(entry, home(entry), e);
    }
  }

  /**
   * Opens the catalog (the group that holds the topic metadata) and the created groups other than
   * {@code deferred}, and finishes interrupted deletions. Partitions that are only planned
   * (registered, but not yet created) are left to {@code ReplicaReconciler}.
   */
  public void openAllExcept(List<GroupEntry> deferred) throws StartException {
    registry.requireOnly(spec.peers().keySet());
    deferred.forEach(entry -> opening.remove(entry.id(spec.cluster())));
    for (GroupEntry entry : registry.entries()) {
      if (entry.state() == GroupEntry.State.LEAVING) {
        delete(entry);
      } else if (entry.isCatalog() || opening.contains(entry.id(spec.cluster()))) {
        open(entry);
      }
    }
    directory.upgrade();
  }

  /**
   * Registers and opens a group that has never had an election. Does nothing if the group is
   * already registered.
   */
  public void openNew(GroupEntry entry) throws StartException {
    if (!registry.contains(entry.name())) {
      planFirstVoters(List.of(entry));
      open(entry);
    }
  }

  /** Durably registers a group that is about to be opened for the first time. */
  public void plan(GroupEntry entry) throws StartException {
    register(entry);
  }

  /**
   * Registers this node's replicas of a new topic as planned, in one write. The caller must have
   * checked that the catalog has never listed any of them as ready. That proves that this node has
   * never opened them, because a node reports a replica as ready before it opens the replica.
   */
  public void planFirstVoters(List<GroupEntry> entries) throws StartException {
    register(entries);
    entries.forEach(entry -> firstOpened.add(entry.id(spec.cluster())));
  }

  /** Whether a replica may have had a longer log before it was last opened. */
  public boolean mayHaveLostEntries(RaftGroupId group) {
    return !firstOpened.contains(group);
  }

  /** Deletes this node's replica of a group. */
  public void delete(GroupEntry entry) throws StartException {
    register(entry.as(GroupEntry.State.LEAVING));
    firstOpened.remove(entry.id(spec.cluster()));
    commits.forget(entry.id(spec.cluster()));
    end(entry, true);
    try {
      deleteTree(home(entry)); // Removes the remains of an interrupted deletion.
      newest.forget(entry.id(spec.cluster()));
      registry.remove(entry.name());
    } catch (IOException e) {
      throw openFailure(entry, home(entry), e);
    }
    LOG.info("{}: deleted its replica of group {}", spec.id(), entry.name());
  }

  private static void deleteTree(Path tree) throws IOException {
    for (int attempt = 1; Files.exists(tree); attempt++) {
      try (Stream<Path> paths = Files.walk(tree)) {
        for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(path);
        }
      } catch (IOException | UncheckedIOException e) {
        // Retry, because a server that was closed in the middle of this deletion may still be
        // removing files.
        if (attempt == DELETIONS_MAX) {
          throw new IOException("cannot delete " + tree + ": " + e, e);
        }
      }
    }
  }

  /** Closes a group and removes it from the server, if the server has it. */
  private void end(GroupEntry entry, boolean deletes) throws StartException {
    Optional<RaftServer.Division> division = division(entry);
    if (division.isEmpty()) {
      return;
    }
    // Close the group first. Otherwise Ratis closes it on this thread, which could deadlock.
    new GroupCloser(spec.id().toString(), CLOSE_MAX).closeAll(List.of(division.get()));
    RaftGroupId id = entry.id(spec.cluster());
    GroupManagementRequest request =
        GroupManagementRequest.newRemove(
            ClientId.randomId(), server.getId(), 0, id, deletes, false);
    manage(entry, request);
  }

  private Path home(GroupEntry entry) {
    return home(entry.id(spec.cluster()));
  }

  public Path home(RaftGroupId group) {
    return directory.groups().resolve(group.getUuid().toString());
  }

  /** Opens a group, or reopens one that has stopped. Does nothing if it is running. */
  public void open(GroupEntry entry) throws StartException {
    if (division(entry).filter(open -> open.getInfo().isAlive()).isPresent()) {
      return;
    }
    opening.add(entry.id(spec.cluster()));
    try {
      openEnded(entry);
    } finally {
      // If a shutdown interrupts this thread, Ratis keeps opening the group. Closing the group now
      // would miss the threads that Ratis has yet to start. So leave the group marked as opening.
      // It is then closed only when the server closes, and the server first waits for the group to
      // open.
      if (!Thread.currentThread().isInterrupted()) {
        opening.remove(entry.id(spec.cluster()));
      }
    }
  }

  private void openEnded(GroupEntry entry) throws StartException {
    end(entry, false);
    RaftGroupId id = entry.id(spec.cluster());
    if (entry.created()) {
      firstOpened.remove(id);
    }
    Path home = home(entry);
    if (entry.created() && !Files.isDirectory(home)) {
      throw new StartException(
          StartException.Kind.STORAGE,
          "group "
              + entry.name()
              + ": its directory "
              + home
              + " is missing, although "
              + directory.registry()
              + " lists it; "
              + Remedies.RESTORE_OR_WIPE,
          null);
    }
    discardUnfinishedRefill(entry, home);
    requireNewestSegment(entry, home);
    CommitPoint committed = loadCommitPoint(entry);
    try {
      PendingTruncation.finishAll(home, committed.get().getIndex());
      newest.beforeRecovery(id, home);
      new UnsyncedSegments(home).recover();
      GroupRecovery.repairLog(entry, home, committed.get().getIndex());
      newest.beforeOpening(id, home);
    } catch (IOException e) {
      throw openFailure(entry, home, e);
    }
    // The catalog has no retention, and its segment size sets that of the node's cache.
    int partitions = entry.isCatalog() ? 1 : registry.entries().size() - 1;
    RatisProperties.segments(server.getProperties(), spec.settings(), partitions);
    RaftGroup group = RaftGroup.valueOf(id, entry.replicas().stream().map(this::peer).toList());
    GroupManagementRequest request =
        GroupManagementRequest.newAdd(ClientId.randomId(), server.getId(), 0, group, false);
    manage(entry, request);
    division(id).ifPresent(committed::follow);
    register(entry.as(GroupEntry.State.CREATED));
  }

  private void discardUnfinishedRefill(GroupEntry entry, Path home) throws StartException {
    RefillMarker marker = new RefillMarker(home);
    if (marker.exists()) {
      LOG.info("{}: group {} was only partly copied and starts again", spec.id(), entry.name());
      try {
        commits.forget(entry.id(spec.cluster()));
        deleteTree(home.resolve("current"));
        newest.forget(entry.id(spec.cluster()));
        marker.delete();
      } catch (IOException e) {
        throw openFailure(entry, home, e);
      }
    }
  }

  private void manage(GroupEntry entry, GroupManagementRequest request) throws StartException {
    Path home = home(entry);
    try {
      RaftClientReply reply =
          server.groupManagementAsync(request).get(OPEN_MAX_S, TimeUnit.SECONDS);
      if (!reply.isSuccess()) {
        throw new IOException(reply.getException());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw openFailure(entry, home, e);
    } catch (ExecutionException | TimeoutException | IOException e) {
      throw openFailure(entry, home, e);
    }
  }

  private void register(GroupEntry entry) throws StartException {
    register(List.of(entry));
  }

  private void register(List<GroupEntry> entries) throws StartException {
    try {
      registry.put(entries);
    } catch (IOException e) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "group list " + directory.registry() + " can't be written: " + e,
          e);
    }
  }

  /** Gives Ratis every peer's address before Ratis can learn one from a log or another node. */
  public void introduceAll() {
    server
        .getServerRpc()
        .addRaftPeers(
            spec.peers().keySet().stream()
                .filter(node -> !node.equals(spec.id()))
                .map(this::peer)
                .toList());
  }

  /** The Ratis peer for a node, with the address that this node is configured to use. */
  public RaftPeer peer(NodeId node) {
    Endpoint endpoint = spec.peers().get(node);
    if (endpoint == null) {
      throw new IllegalStateException("no address for node " + node + "; peers " + spec.peers());
    }
    return RaftPeer.newBuilder().setId(Names.peer(node)).setAddress(endpoint.toString()).build();
  }

  private void requireNewestSegment(GroupEntry entry, Path home) throws StartException {
    try {
      Optional<LogDamage> missing = newest.missing(entry.id(spec.cluster()), home);
      if (missing.isPresent()) {
        throw new StartException(
            StartException.Kind.STORAGE,
            "group " + entry.name() + ": " + missing.get() + "; " + Remedies.RESTORE_OR_WIPE,
            null);
      }
    } catch (IOException e) {
      throw openFailure(entry, home, e);
    }
  }

  /** Updates an open group's {@link NewestSegments} marker file. May block on the disk. */
  public void markNewestSegment(RaftServer.Division division, long nowNanos) {
    RaftGroupId id = division.getMemberId().getGroupId();
    try {
      newest.update(division, home(id), nowNanos);
    } catch (IOException e) {
      LOG.warn("{}: recording the newest segment of {}: {}", spec.id(), id, e.toString());
    }
  }

  /**
   * Prepares for a truncation of a group's log: calls {@link NewestSegments#beforeTruncation} and
   * records a {@link PendingTruncation}. May block on the disk.
   */
  public void beforeTruncation(RaftGroupId group, long index) {
    try {
      newest.beforeTruncation(group, home(group), index);
      new PendingTruncation(home(group), index).begin();
    } catch (IOException e) {
      LOG.warn("{}: recording a truncation of {}: {}", spec.id(), group, e.toString());
    }
  }

  /** Whether this node has a replica of the group and has not finished reading its log. */
  public boolean isOpening(RaftGroupId group) {
    return opening.contains(group);
  }

  /** A group's name, for messages. */
  public String name(RaftGroupId group) {
    return registry.entries().stream()
        .filter(entry -> entry.id(spec.cluster()).equals(group))
        .map(GroupEntry::name)
        .findFirst()
        .orElse(group.getUuid().toString());
  }

  /** The groups that this node leads. */
  public List<RaftServer.Division> led() {
    return open().stream().filter(division -> division.getInfo().isLeader()).toList();
  }

  /** The created groups that have stopped, for example on an error that Ratis cannot handle. */
  public List<GroupEntry> ended() {
    return created().stream()
        .filter(entry -> !opening.contains(entry.id(spec.cluster())))
        .filter(this::hasEnded)
        .toList();
  }

  /** Whether the given group is still on the server but is no longer running. */
  public boolean hasEnded(GroupEntry entry) {
    return division(entry).filter(division -> !division.getInfo().isAlive()).isPresent();
  }

  /**
   * Whether Ratis closed a healthy replica because the replica is not a voter. Such a replica must
   * be reopened: the leader may add it again, or the group may need its vote to finish removing it.
   */
  public boolean endedAsNonVoter(GroupEntry entry) {
    // Ratis deliberately closes a non-voter only while it is a candidate or leader. A replica that
    // closed as a follower must have crashed.
    return hasEnded(entry)
        && !isGivenUp(entry)
        && !isVoter(entry)
        && division(entry).filter(replica -> !replica.getInfo().isFollower()).isPresent();
  }

  /** Whether this node is a voter according to its own log, which may be out of date. */
  public boolean isVoter(GroupEntry entry) {
    return division(entry)
        .filter(replica -> Names.nodes(replica.getRaftConf().getCurrentPeers()).contains(spec.id()))
        .isPresent();
  }

  /**
   * Marks a group as permanently failed. Called when the group keeps stopping, or when its log or
   * the catalog's log fails. A log fails if it cannot be written, or if it has a committed entry
   * that the leader lacks.
   */
  public void giveUp(RaftGroupId group) {
    givenUp.add(group);
  }

  public boolean isGivenUp(GroupEntry entry) {
    return givenUp.contains(entry.id(spec.cluster()));
  }

  /** The groups whose directories have been created. */
  public List<GroupEntry> created() {
    return registry.entries().stream().filter(GroupEntry::created).toList();
  }

  /** The running groups. Never blocks on the disk. */
  public List<RaftServer.Division> open() {
    return created().stream()
        .filter(entry -> !opening.contains(entry.id(spec.cluster())))
        .flatMap(entry -> division(entry).stream())
        .filter(division -> division.getInfo().isAlive())
        .toList();
  }

  /** The local replica of a group, running or stopped; empty if the server does not have it. */
  public Optional<RaftServer.Division> division(GroupEntry entry) {
    return division(entry.id(spec.cluster()));
  }

  /** Returns this node's replica of a group, or empty if it is not open yet or has been removed. */
  public Optional<RaftServer.Division> division(RaftGroupId group) {
    try {
      return Optional.of(server.getDivision(group));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}

package io.rvi.raft.election;

import io.rvi.api.NodeId;
import io.rvi.raft.replica.GroupRecovery;
import io.rvi.raft.replica.LocalReplicas;
import io.rvi.raft.storage.GroupEntry;
import io.rvi.raft.storage.RefillMarker;
import io.rvi.raft.storage.StoredLog;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Row;
import io.rvi.raft.wire.Standing;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Opens, at startup, the replicas whose files say that they are their group's only voter.
 *
 * <p>Such a replica elects itself without sending a vote request that {@link ElectionGuard} could
 * veto. If it is an older copy from before a reassignment, it would become a second leader
 * alongside the real one. This class therefore collects the replica's {@link PeerLogs} before
 * opening it, and keeps it closed if another voter has a newer log.
 */
public final class SoleVoters {
  private static final long POLL_INTERVAL_MS = 50;

  private final NodeSpec spec;
  private final Path groups;
  private final LocalReplicas localReplicas;
  private final UnreadableLogs unreadable;

  /**
   * The state of each sole-voter replica that is not open yet. This node reports these states to
   * its peers, so that two nodes never wait for each other.
   */
  private final Map<RaftGroupId, Standing> waiting = new ConcurrentHashMap<>();

  /**
   * Creates the opener, which reads no file until {@link #openAll}.
   *
   * @param groups the directory that holds the directories of the node's groups
   * @param unreadable is told of each replica that stays closed
   */
  public SoleVoters(
      NodeSpec spec, Path groups, LocalReplicas localReplicas, UnreadableLogs unreadable) {
    this.spec = spec;
    this.groups = groups;
    this.localReplicas = localReplicas;
    this.unreadable = unreadable;
  }

  public Optional<Standing> standing(RaftGroupId group) {
    return Optional.ofNullable(waiting.get(group));
  }

  /** Opens all of the node's groups, the sole voters last. */
  public void openAll() throws StartException {
    List<GroupEntry> sole = localReplicas.created().stream().filter(this::defer).toList();
    localReplicas.openAllExcept(sole);
    Map<RaftGroupId, PeerLogs> peerLogsByGroup = peerLogs();
    for (GroupEntry entry : sole) {
      Optional<NodeId> newer = superseding(entry, peerLogsByGroup);
      if (newer.isPresent()) {
        unreadable.reject(
            entry,
            "the replica in "
                + log(entry).home()
                + " predates a reassignment and stays closed, as "
                + newer.get()
                + " has a newer log; it is replaced if it has two or more peers and all are in sync;"
                + " otherwise stop both nodes, check that the newer log has the records that you need,"
                + " and replace that directory with a copy of the one on "
                + newer.get());
      } else {
        localReplicas.open(entry);
      }
      waiting.remove(entry.id(spec.cluster()));
    }
  }

  /**
   * Whether the registry entry of a planned (not yet created) replica is outdated: it lists this
   * node as the group's sole voter, but the group has since run and gained other voters. May wait
   * for the peers' reports. Call only after {@link #openAll}, and from one thread.
   *
   * @param row the partition's replica assignment, freshly read from the leader of the catalog (the
   *     group that holds the topic metadata)
   */
  public boolean isOutdatedPlan(GroupEntry entry, Row row) throws StartException {
    RaftGroupId group = entry.id(spec.cluster());
    if (entry.created()
        || row.generation() == 0
        || !entry.replicas().equals(List.of(spec.id()))
        || !localReplicas.mayHaveLostEntries(group)) {
      return false;
    }
    try {
      // A completed reassignment proves that the plan is outdated, even if no peer responds.
      return defer(entry)
          && (!row.replicas().equals(entry.replicas())
              || superseding(entry, peerLogs()).isPresent());
    } finally {
      waiting.remove(group);
    }
  }

  private Optional<NodeId> superseding(GroupEntry entry, Map<RaftGroupId, PeerLogs> peerLogsByGroup)
      throws StartException {
    RaftGroupId group = entry.id(spec.cluster());
    TermIndex last = Objects.requireNonNull(waiting.get(group)).last();
    Optional<NodeId> newer =
        Objects.requireNonNull(peerLogsByGroup.get(group)).supersedingSoleVoter(last);
    return newer.isPresent() && isSoleInLog(entry) ? newer : Optional.empty();
  }

  private boolean defer(GroupEntry entry) {
    try {
      StoredLog log = log(entry);
      if (spec.peers().size() == 1
          || new RefillMarker(log.home()).exists() // A partly refilled log is discarded.
          || entry.isCatalog()
          || !isSole(entry, log.appliedConfiguration())) {
        return false;
      }
      TermIndex last = log.lastEntry().map(TermIndex::valueOf).orElse(Standing.ABSENT.last());
      waiting.put(
          entry.id(spec.cluster()),
          new Standing(Standing.Role.VOTER, last.getTerm(), last.getTerm(), last.getIndex()));
      return true;
    } catch (IOException e) {
      return false; // Opening the group reports the damage.
    }
  }

  private boolean isSoleInLog(GroupEntry entry) throws StartException {
    try {
      return isSole(entry, log(entry).lastConfiguration());
    } catch (IOException e) {
      throw GroupRecovery.openFailure(entry, log(entry).home(), e);
    }
  }

  private boolean isSole(GroupEntry entry, Optional<RaftConfigurationProto> stored) {
    if (stored.isEmpty()) {
      return entry.replicas().equals(List.of(spec.id()));
    }
    return stored.get().getOldPeersCount() == 0
        && stored.get().getPeersCount() == 1
        && stored.get().getPeers(0).getId().equals(Names.peer(spec.id()).toByteString());
  }

  /**
   * Collects the peers' reports on the waiting groups. Blocks until every peer has reported or the
   * wait for it has expired.
   */
  private Map<RaftGroupId, PeerLogs> peerLogs() throws StartException {
    Set<NodeId> peers = new HashSet<>(spec.peers().keySet());
    peers.remove(spec.id());
    Map<RaftGroupId, PeerLogs> peerLogsByGroup = new HashMap<>();
    waiting
        .keySet()
        .forEach(group -> peerLogsByGroup.put(group, new PeerLogs(peers, true, System.nanoTime())));
    try (StandingCalls calls = new StandingCalls(spec)) {
      while (peerLogsByGroup.values().stream()
          .anyMatch(s -> !s.awaited(System.nanoTime()).isEmpty())) {
        calls.ask(peers, peerLogsByGroup);
        TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException(
          StartException.Kind.MACHINE, "node " + spec.id() + " was interrupted while starting", e);
    }
    return peerLogsByGroup;
  }

  private StoredLog log(GroupEntry entry) {
    return new StoredLog(groups.resolve(entry.id(spec.cluster()).getUuid().toString()));
  }
}

package io.rvi.raft.election;

import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.ratis.ElectionTimers;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;

/**
 * Lengthens a node's election timeouts. The first-election timeout grows while one of the node's
 * replicas keeps timing out as a candidate. The regular election timeouts grow as {@link
 * TimeoutStretch} and {@link FutileTerms} decide.
 *
 * <p>The first-election timeout is short so that a new group gets its leader quickly. Ratis also
 * uses this timeout to limit each round of voting, and starts the next round as soon as one times
 * out. If votes take longer than the timeout, every round fails, and the rounds add to the load
 * that delays the votes.
 *
 * <p>Ratis rereads the timeout's lower and upper bounds for each round, but not atomically. This
 * class changes only the upper bound, so that Ratis never sees an upper bound below the lower one.
 * Not thread-safe.
 */
public final class ElectionBackoff {
  private final RaftProperties properties;
  private final long configuredMs;

  /**
   * The cap on the upper bound of the first-election timeout. The cap is twice the regular maximum
   * election timeout. Ratis picks each round's timeout at random between the bounds. At this cap,
   * many rounds last long enough for their vote requests to complete or time out.
   */
  private final long limitMs;

  private final long timeoutMinMs;
  private final long timeoutMaxMs;
  private final TimeoutStretch stretch;

  private final Map<RaftServer.Division, FutileTerms> futileTerms = new WeakHashMap<>();

  private long currentMs;

  /**
   * Creates a backoff that modifies {@code properties}. Pass the instance that the Ratis server
   * reads, not a copy.
   */
  public ElectionBackoff(RaftProperties properties, long periodMs) {
    this.properties = properties;
    this.configuredMs =
        RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(properties).toLong(TimeUnit.MILLISECONDS);
    this.timeoutMinMs =
        RaftServerConfigKeys.Rpc.timeoutMin(properties).toLong(TimeUnit.MILLISECONDS);
    this.timeoutMaxMs =
        RaftServerConfigKeys.Rpc.timeoutMax(properties).toLong(TimeUnit.MILLISECONDS);
    this.limitMs = stretched(2, timeoutMaxMs);
    this.stretch = new TimeoutStretch(timeoutMinMs, periodMs);
    this.currentMs = configuredMs;
  }

  /**
   * Adjusts the election timeouts. {@code sleptMs} is how long the caller slept since its previous
   * check. Any excess over the period of the checks counts as a pause of the node.
   */
  public void update(List<RaftServer.Division> groups, long sleptMs) {
    List<Long> campaignsMs =
        groups.stream()
            .map(RaftServer.Division::getInfo)
            .filter(DivisionInfo::isCandidate)
            .map(DivisionInfo::getRoleInfoProto)
            .filter(role -> role.getRole() == RaftPeerRole.CANDIDATE)
            .map(role -> role.getRoleElapsedTimeMs())
            .toList();
    updateFirstElections(campaignsMs.stream().max(Long::compare).orElse(0L));
    updateRegularElections(groups, sleptMs, campaignsMs);
  }

  private void updateRegularElections(
      List<RaftServer.Division> groups, long sleptMs, List<Long> campaignsMs) {
    // A node that knows no leader at all is cut off, not overloaded.
    boolean isConnected = groups.stream().anyMatch(group -> group.getInfo().getLeaderId() != null);
    int replicas = groups.size() - 1; // Excludes the catalog.
    double factor = stretch.next(replicas, sleptMs, isConnected ? campaignsMs : List.of());
    for (RaftServer.Division group : groups) {
      // Stretch the maximum timeout separately, because a leader steps down once it has had no
      // majority for that long.
      double maxFactor = Math.max(factor, leaderFactor(group));
      ElectionTimers.set(
          group, stretched(factor, timeoutMinMs), stretched(maxFactor, timeoutMaxMs));
    }
  }

  private static long stretched(double factor, long timeoutMs) {
    return Math.min(Math.round(factor * timeoutMs), RatisProperties.DURATION_MAX.toMillis());
  }

  private int leaderFactor(RaftServer.Division group) {
    DivisionInfo info = group.getInfo();
    FutileTerms.Role role = FutileTerms.Role.FOLLOWS;
    if (info.isLeader()) {
      role = info.isLeaderReady() ? FutileTerms.Role.LEADS : FutileTerms.Role.LEADS_WITHOUT_COMMIT;
    }
    return futileTerms
        .computeIfAbsent(group, opened -> new FutileTerms())
        .observe(role, info.getCurrentTerm(), System.nanoTime());
  }

  /**
   * Sets the upper bound of the first-election timeout to twice the longest time that a current
   * candidate has been campaigning. The bound stays between its configured value and {@link
   * #limitMs}.
   */
  private void updateFirstElections(long longestMs) {
    long nextMs = Math.max(configuredMs, Math.min(2 * longestMs, limitMs));
    if (nextMs != currentMs) {
      currentMs = nextMs;
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
          properties, TimeDuration.valueOf(nextMs, TimeUnit.MILLISECONDS));
    }
  }
}

package io.rvi.raft.node;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;

/**
 * Lengthens a node's first-election timeout while one of its candidates keeps timing out.
 *
 * <p>The timeout is short so that a new group gets its leader quickly. Ratis also uses it as the
 * time limit of each round of votes, and starts the next round at once. If votes take longer, every
 * round fails, and the rounds add to the load that delays the votes.
 *
 * <p>Ratis reads the two bounds anew for each round, but not atomically. Only the upper bound is
 * changed, so that it is never seen below the lower one. Not thread-safe.
 */
final class ElectionBackoff {
  private final RaftProperties properties;
  private final long configuredMs;

  /** Twice the regular maximum, so that many rounds last as long as their requests may. */
  private final long limitMs;

  private long currentMs;

  /** Takes the properties that the Ratis server reads, not a copy. */
  ElectionBackoff(RaftProperties properties) {
    this.properties = properties;
    this.configuredMs =
        RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(properties).toLong(TimeUnit.MILLISECONDS);
    this.limitMs =
        2 * RaftServerConfigKeys.Rpc.timeoutMax(properties).toLong(TimeUnit.MILLISECONDS);
    this.currentMs = configuredMs;
  }

  /** Sets the upper bound to twice the longest current candidacy, within its limits. */
  void update(List<RaftServer.Division> groups) {
    long longestMs =
        groups.stream()
            .map(RaftServer.Division::getInfo)
            .filter(DivisionInfo::isCandidate)
            .map(DivisionInfo::getRoleInfoProto)
            .filter(role -> role.getRole() == RaftPeerRole.CANDIDATE)
            .mapToLong(role -> role.getRoleElapsedTimeMs())
            .max()
            .orElse(0);
    long nextMs = Math.max(configuredMs, Math.min(2 * longestMs, limitMs));
    if (nextMs != currentMs) {
      currentMs = nextMs;
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
          properties, TimeDuration.valueOf(nextMs, TimeUnit.MILLISECONDS));
    }
  }
}

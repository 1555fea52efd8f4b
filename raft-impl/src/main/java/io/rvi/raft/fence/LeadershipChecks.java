package io.rvi.raft.fence;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Confirms that a node still leads a group. If a majority has responded to messages sent after a
 * check began, no other leader had been elected when it began (Ongaro, "Consensus: Bridging Theory
 * and Practice", section 6.4).
 *
 * <p>Ratis 3.3.0 does the same for its own linearizable reads, but skips the check if nothing has
 * been committed since the previous one ({@code ReadIndexHeartbeats.addAppendEntriesListener}). A
 * leader that was paused while the others elected a new one has committed nothing, so it can serve
 * stale data until it steps down. This backend therefore does not use Ratis's linearizable reads.
 *
 * <p>The alternatives are worse: a leader lease would depend on clocks, and logging an empty entry
 * for each read would cost an fsync on a majority.
 */
public final class LeadershipChecks {
  private static final String KEY = LeadershipChecks.class.getName();

  private final Map<RaftGroupId, LeadershipRounds> groups = new ConcurrentHashMap<>();

  /** Creates the checks for one node. */
  public LeadershipChecks() {}

  /**
   * Makes a node's appenders report to this object.
   *
   * @param parameters the parameters that the node's server will be built with
   */
  public void putInto(Parameters parameters) {
    parameters.put(KEY, this, LeadershipChecks.class);
  }

  /**
   * Returns the instance that was {@linkplain #putInto put into} the parameters, or a new instance
   * if there is none.
   */
  public static LeadershipChecks of(Parameters parameters) {
    return Objects.requireNonNullElseGet(
        parameters.get(KEY, LeadershipChecks.class), LeadershipChecks::new);
  }

  /**
   * Starts a leadership check with the voters of a group.
   *
   * @param division the group's replica on this node
   * @return true once the replica is known to have led at or after the time of this call; false if
   *     it does not lead, or stops leading before that is confirmed. On a leader without a
   *     majority, the future completes when the leader steps down.
   */
  public CompletableFuture<Boolean> ask(RaftServer.Division division) {
    return rounds(division).ask(division);
  }

  /** Called when an appender has started, and so can take part in checks. */
  public void started(LogAppender appender) {
    rounds(appender.getServer()).started(appender);
  }

  /** Called when an appender has received a reply from its follower. */
  public void heard(LogAppender appender, AppendEntriesReplyProto reply) {
    rounds(appender.getServer()).heard(appender, reply);
  }

  /** Called when an appender has stopped. Its group's pending checks complete with false. */
  public void ended(LogAppender appender) {
    rounds(appender.getServer()).ended(appender);
  }

  private LeadershipRounds rounds(RaftServer.Division division) {
    return groups.computeIfAbsent(
        division.getMemberId().getGroupId(), group -> new LeadershipRounds());
  }
}

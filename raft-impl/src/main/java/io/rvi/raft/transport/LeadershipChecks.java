package io.rvi.raft.transport;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Finds out whether a node still leads a group: when a majority has answered what was sent to it
 * after the question, nobody else had been elected before it (Ongaro, "Consensus: Bridging Theory
 * and Practice", section 6.4).
 *
 * <p>Ratis 3.3.0 has this for its own linearizable reads, but leaves the question out while nothing
 * was committed since the last one. A leader that was frozen while others went on has committed
 * nothing since, and answers from the past as it wakes ({@code
 * ReadIndexHeartbeats.addAppendEntriesListener}). So its linearizable reads are not used.
 *
 * <p>A lease would depend on clocks, and an empty entry per read would cost an fsync on a majority.
 */
public final class LeadershipChecks {
  private static final String KEY = LeadershipChecks.class.getName();

  private final Map<RaftGroupId, LeadershipRounds> groups = new ConcurrentHashMap<>();

  /** Of one node. */
  public LeadershipChecks() {}

  /**
   * Makes the node's appenders report here.
   *
   * @param parameters the node's, before it is built
   */
  public void putInto(Parameters parameters) {
    parameters.put(KEY, this, LeadershipChecks.class);
  }

  /** The checks that were {@linkplain #putInto put into} the parameters, or else new ones. */
  public static LeadershipChecks of(Parameters parameters) {
    return Objects.requireNonNullElseGet(
        parameters.get(KEY, LeadershipChecks.class), LeadershipChecks::new);
  }

  /**
   * Asks the voters of a group.
   *
   * @param division the group's replica on this node
   * @return true once it is known to have led when this was called, or later; false when it does
   *     not lead, or ceased to before that was known. A leader without a majority gets its answer
   *     when it steps down.
   */
  public CompletableFuture<Boolean> ask(RaftServer.Division division) {
    return rounds(division).ask(division);
  }

  /** An appender has started, and can confirm leadership from now on. */
  public void started(LogAppender appender) {
    rounds(appender.getServer()).started(appender);
  }

  /** An appender has received a reply from its follower. */
  public void heard(LogAppender appender, AppendEntriesReplyProto reply) {
    rounds(appender.getServer()).heard(appender, reply);
  }

  /** An appender has stopped, which fails the open questions of its group. */
  public void ended(LogAppender appender) {
    rounds(appender.getServer()).ended(appender);
  }

  private LeadershipRounds rounds(RaftServer.Division division) {
    return groups.computeIfAbsent(
        division.getMemberId().getGroupId(), group -> new LeadershipRounds());
  }
}

package io.rvi.raft.fence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/**
 * The pending checks that this node still leads one group. They are resolved in rounds of
 * heartbeats. All checks that arrive during a round share the next round, so a large number of
 * checks costs no more than a single check.
 */
final class LeadershipRounds {
  private final Set<LogAppender> appenders = new HashSet<>();
  private final Set<RaftPeerId> confirmed = new HashSet<>();

  /** For each follower, the call id of the first message sent after the round began. */
  private final Map<LogAppender, Long> firstCalls = new HashMap<>();

  /**
   * The appenders that have sent an extra heartbeat in this round. Each appender sends at most one.
   */
  private final Set<LogAppender> askedAgain = new HashSet<>();

  /**
   * The result of the current round, or null if no round is running. It is usually null, so the
   * reply handler tests it without taking the lock.
   */
  private volatile @Nullable CompletableFuture<Boolean> running;

  private @Nullable CompletableFuture<Boolean> next;

  CompletableFuture<Boolean> ask(RaftServer.Division division) {
    if (isMajority(division, Set.of())) {
      return CompletableFuture.completedFuture(true);
    }
    CompletableFuture<Boolean> answer = join();
    if (!canEnd(division)) {
      fail();
    }
    return answer;
  }

  /**
   * Whether a round that has already begun is certain to end. A round may never end if the leader
   * has just stopped its appenders or has not yet started them, because neither a reply nor a stop
   * event would arrive.
   */
  private boolean canEnd(RaftServer.Division division) {
    Set<RaftPeerId> asked;
    synchronized (this) {
      asked = appenders.stream().map(LogAppender::getFollowerId).collect(Collectors.toSet());
    }
    return division.getInfo().isLeader()
        && division.getInfo().isAlive()
        && isMajority(division, asked);
  }

  private synchronized CompletableFuture<Boolean> join() {
    if (running == null) {
      CompletableFuture<Boolean> answer = new CompletableFuture<>();
      begin(answer);
      return answer;
    }
    if (next == null) {
      next = new CompletableFuture<>();
    }
    return next;
  }

  private void begin(@Nullable CompletableFuture<Boolean> answer) {
    running = answer;
    next = null;
    confirmed.clear();
    firstCalls.clear();
    askedAgain.clear();
    if (answer != null) {
      appenders.forEach(this::include);
    }
  }

  private void include(LogAppender appender) {
    firstCalls.put(appender, appender.getCallId());
    appender.triggerHeartbeat();
  }

  /** Adds the follower to the current round, which may need it if other followers are down. */
  synchronized void started(LogAppender appender) {
    appenders.add(appender);
    if (running != null) {
      include(appender);
    }
  }

  /** Fails the pending checks, because the leadership has ended or its voters have changed. */
  void ended(LogAppender appender) {
    synchronized (this) {
      appenders.remove(appender);
    }
    fail();
  }

  private void fail() {
    List<CompletableFuture<Boolean>> failed = new ArrayList<>();
    synchronized (this) {
      if (running != null) {
        failed.add(running);
      }
      if (next != null) {
        failed.add(next);
      }
      begin(null);
    }
    failed.forEach(answer -> answer.complete(false));
  }

  void heard(LogAppender appender, AppendEntriesReplyProto reply) {
    if (running == null) {
      return;
    }
    CompletableFuture<Boolean> answer = confirm(appender, reply);
    if (answer != null) {
      answer.complete(true);
    }
  }

  /** Returns the round's future if this reply completes the round, and otherwise null. */
  private synchronized @Nullable CompletableFuture<Boolean> confirm(
      LogAppender appender, AppendEntriesReplyProto reply) {
    Long first = firstCalls.get(appender);
    if (running == null || first == null) {
      return null;
    }
    long call = reply.getServerReply().getCallId();
    if (appender.getCallIdComparator().compare(call, first) < 0) {
      if (askedAgain.add(appender)) {
        appender.triggerHeartbeat(); // Ratis may have counted the older message as our heartbeat.
      }
      return null;
    }
    if (!reply.getServerReply().getSuccess()) {
      return null;
    }
    confirmed.add(appender.getFollowerId());
    if (!isMajority(appender.getServer(), confirmed)) {
      return null;
    }
    CompletableFuture<Boolean> answer = running;
    begin(next);
    return answer;
  }

  static boolean isMajority(RaftServer.Division division, Set<RaftPeerId> confirmed) {
    RaftConfiguration voters = division.getRaftConf();
    return isMajority(voters.getCurrentPeers(), division.getId(), confirmed)
        && (voters.getPreviousPeers().isEmpty()
            || isMajority(voters.getPreviousPeers(), division.getId(), confirmed));
  }

  private static boolean isMajority(
      Collection<RaftPeer> voters, RaftPeerId self, Set<RaftPeerId> confirmed) {
    long sure =
        voters.stream()
            .map(RaftPeer::getId)
            .filter(id -> id.equals(self) || confirmed.contains(id))
            .count();
    return 2 * sure > voters.size();
  }
}

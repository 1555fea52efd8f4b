package io.rvi.raft.transport;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.slf4j.LoggerFactory;

/**
 * Sends a leader's log to one follower.
 *
 * <p>While a follower is down and nothing is to be sent, Ratis's appender does not wait between two
 * looks: it takes a whole processor for each such follower. This one waits until the next heartbeat
 * is due; a new entry wakes it.
 *
 * <p>Ratis waits for {@code wait-time.min} after it has put a message together, so an entry that
 * arrives meanwhile waits for the next one, and it waits also behind a message that only told the
 * commit index. Here a message leaves at once unless another with entries is under way; else the
 * wait comes first, and the message takes all that has gathered. {@link PacedGrpc#EAGER_KEY} turns
 * this off.
 *
 * <p>While a follower is down, each attempt is an error, and after some errors the appender sleeps
 * before it sends anything. Ratis counts the first answer of a follower that is back, that it lacks
 * entries, as one more error: it sleeps again before it sends them, once for each answer of that
 * kind. Here a follower that answers has no errors.
 */
final class PacedAppender extends GrpcLogAppender {
  private final LeadershipChecks checks;
  private final boolean isEager;

  PacedAppender(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      LeadershipChecks checks) {
    super(server, new HeardReplies(state, checks), follower);
    this.checks = checks;
    this.isEager = server.getRaftServer().getProperties().getBoolean(PacedGrpc.EAGER_KEY, true);
  }

  @Override
  public void start() {
    if (!getLeaderState().isFollowerBootstrapping(getFollower()) && !followerIsVoter()) {
      // A leader elected during a removal completes it but keeps the removed node's appender, and
      // then can never add that node again. For a non-voter, restart only removes the appender.
      getLeaderState().restart(this);
      return;
    }
    super.start();
    checks.rounds(this).started(this);
    if (!isRunning()) {
      checks.rounds(this).ended(this); // It was stopped before it was noted.
    }
    scheduleStagingCheck();
  }

  /**
   * Ratis times out a new voter only while the group is idle, so under load an unresponsive one
   * blocks every later voter change. This uses a timer because sending to it can block the
   * appender.
   */
  private void scheduleStagingCheck() {
    if (isStaging()) {
      TimeoutExecutor.getInstance()
          .onTimeout(
              RaftServerConfigKeys.stagingTimeout(getServer().getRaftServer().getProperties()),
              this::checkStaging,
              LoggerFactory.getLogger(PacedAppender.class),
              () -> this + ": can't check the progress of a new voter");
    }
  }

  private void checkStaging() {
    if (isStaging()) {
      // Despite its name, this acknowledges nothing: it queues Ratis's check of the progress.
      getLeaderState().onFollowerSuccessAppendEntries(getFollower());
      scheduleStagingCheck();
    }
  }

  private boolean isStaging() {
    return isRunning()
        && getLeaderState().isFollowerBootstrapping(getFollower())
        && !followerIsVoter();
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    boolean stillNeeded = isRunning() && followerIsVoter();
    CompletableFuture<LifeCycle.State> end = super.stopAsync();
    checks.rounds(this).ended(this);
    if (stillNeeded) {
      stepDown();
    }
    return end;
  }

  /**
   * When Ratis gives up on a new voter, it also drops every appender that it has restarted, and
   * those voters receive nothing until the next election. Another restart is no cure: Ratis would
   * then add no voter while this follower is down.
   */
  private void stepDown() {
    RaftGroupMemberId leader = getServer().getMemberId();
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            ClientId.randomId(),
            leader.getPeerId(),
            leader.getGroupId(),
            0,
            null,
            getServer().properties().maxRpcTimeoutMs());
    try {
      var unused = getServer().getRaftServer().transferLeadershipAsync(request);
    } catch (IOException e) {
      LoggerFactory.getLogger(PacedAppender.class)
          .warn("{}: can't step down: {}", leader, e.toString());
    }
  }

  private boolean followerIsVoter() {
    return getServer().getRaftConf().getCurrentPeers().contains(getFollower().getPeer());
  }

  @Override
  public long getWaitTimeMs() {
    long wait = super.getWaitTimeMs();
    return wait > 0 || hasAppendEntries() ? wait : Math.max(0, getHeartbeatWaitTimeMs());
  }

  @Override
  protected TimeDuration getRemainingWaitTime() {
    return isEager ? TimeDuration.ZERO : super.getRemainingWaitTime();
  }

  @Override
  public boolean shouldSendAppendEntries() {
    if (isEager && hasAppendEntries() && hasPendingDataRequests()) {
      try {
        TimeDuration rest = super.getRemainingWaitTime();
        if (rest.isPositive()) {
          rest.sleep();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // The appender is to end, and looks for that next.
      }
    }
    return super.shouldSendAppendEntries();
  }

  @Override
  protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
    getFollower().getErrorState().updateErrorCount(false);
    return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
  }
}

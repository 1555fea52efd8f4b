package io.rvi.raft.fence;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.TimeoutExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops one appender. It registers the appender for leadership checks, and corrects how
 * Ratis's leader handles appenders during a voter change. Thread-safe.
 */
public final class AppenderLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(AppenderLifecycle.class);

  private final LogAppender appender;
  private final LeadershipChecks checks;
  private final ReplicaChecks replicas;
  private final AtomicBoolean reportedSnapshot = new AtomicBoolean();

  /** Creates the lifecycle without calling the appender, which may still be under construction. */
  public AppenderLifecycle(LogAppender appender, LeadershipChecks checks, ReplicaChecks replicas) {
    this.appender = appender;
    this.checks = checks;
    this.replicas = replicas;
  }

  /** Runs {@code begin}, unless the follower is neither a voter nor about to become one. */
  public void start(Runnable begin) {
    if (!isBootstrapping() && !followerIsVoter()) {
      // A leader that is elected while a node is being removed completes the removal but keeps that
      // node's appender. The leader could then never add the node again. To prevent that, call
      // restart, which only removes the appender if the follower is a non-voter.
      appender.getLeaderState().restart(appender);
      return;
    }
    begin.run();
    checks.started(appender);
    if (!appender.isRunning()) {
      checks.ended(appender); // The appender or its group stopped before registration.
    }
    scheduleStagingCheck();
  }

  /**
   * Stops the appender by calling {@code end}. If the appender was running and its follower is
   * still a voter, the leader steps down.
   *
   * <p>When Ratis gives up on a new voter, it also drops every appender that it has restarted. The
   * followers of those appenders then receive nothing until the next election. Restarting the
   * appender again does not help, because Ratis would then be unable to add a voter while this
   * follower is down.
   */
  public <T> T stop(Supplier<T> end) {
    boolean stillNeeded = appender.isRunning() && followerIsVoter();
    T result = end.get();
    checks.ended(appender);
    if (stillNeeded) {
      StepDown.request(appender.getServer());
    }
    return result;
  }

  /**
   * Reports that the appender could not read or send. Returns true if the leader steps down as a
   * result.
   *
   * <p>If a joining node's appender fails, Ratis removes the appender, finds no lagging follower
   * left, and makes the node a voter although it lacks the log. Such an appender must therefore not
   * throw, so that its follower still counts as lagging. The leader abandons the voter change by
   * stepping down.
   */
  public boolean failed(Throwable cause) {
    if (cause instanceof RaftLogIOException unreadable && appender.isRunning()) {
      replicas.appenderReadFailed(appender.getServer().getMemberId().getGroupId(), unreadable);
    }
    if (!isStaging()) {
      return false;
    }
    LOG.warn("{} failed; stepping down: {}", appender, cause.toString());
    StepDown.request(appender.getServer());
    return true;
  }

  /**
   * Logs a failure to send a snapshot. Only the first failure is logged, because the appender
   * retries indefinitely.
   */
  public void snapshotFailed(Throwable cause) {
    if (appender.isRunning() && !reportedSnapshot.getAndSet(true)) {
      LOG.warn("{}: the snapshot was not installed; retrying: {}", appender, cause.toString());
    }
  }

  /**
   * Schedules a check of a new voter's progress. Ratis times out a new voter only while the group
   * is idle, so under load an unresponsive new voter blocks every later voter change. The check
   * runs on a timer, because sending to that voter can block the appender.
   */
  private void scheduleStagingCheck() {
    if (isStaging()) {
      TimeoutExecutor.getInstance()
          .onTimeout(
              RaftServerConfigKeys.stagingTimeout(
                  appender.getServer().getRaftServer().getProperties()),
              this::checkStaging,
              LOG,
              () -> appender + ": can't check the progress of a new voter");
    }
  }

  private void checkStaging() {
    if (isStaging()) {
      // Despite its name, this call acknowledges nothing. It queues Ratis's check of the new
      // voter's progress.
      appender.getLeaderState().onFollowerSuccessAppendEntries(appender.getFollower());
      scheduleStagingCheck();
    }
  }

  private boolean isStaging() {
    return appender.isRunning() && isBootstrapping() && !followerIsVoter();
  }

  private boolean isBootstrapping() {
    return appender.getLeaderState().isFollowerBootstrapping(appender.getFollower());
  }

  private boolean followerIsVoter() {
    return appender
        .getServer()
        .getRaftConf()
        .getCurrentPeers()
        .contains(appender.getFollower().getPeer());
  }
}

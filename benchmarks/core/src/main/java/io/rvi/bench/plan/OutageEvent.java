package io.rvi.bench.plan;

import java.util.Locale;

/** A type of event that may stop writes for a while. */
public enum OutageEvent {
  /** The control, which measures the longest gap without any fault. */
  NONE,
  /** SIGKILL of the leader. */
  LEADER_KILL,
  /** SIGKILL of a follower, which stalls a leader that waits for it. */
  FOLLOWER_KILL,
  /** SIGKILL of the controller, which may be the leader too. */
  CONTROLLER_KILL,
  /** The leader is cut off from all servers, ZooKeeper and clients. */
  LEADER_ISOLATED,
  /** The leader is cut off from all servers and ZooKeeper, but clients still reach it. */
  LEADER_CUT_OFF,
  /** The leader's process is paused (SIGSTOP). */
  LEADER_PAUSED,
  /** One of three ZooKeeper servers is killed. */
  ZOOKEEPER_SERVER_LOST,
  /** Two of three ZooKeeper servers are killed. */
  ZOOKEEPER_QUORUM_LOST,
  /** A follower is killed while ZooKeeper has no quorum, so the in-sync set cannot shrink. */
  QUORUM_AND_FOLLOWER_LOST,
  /** The leader shuts down gracefully. */
  LEADER_STOP,
  /** Each node in turn shuts down gracefully, restarts and catches up. */
  ROLLING_RESTART;

  /** The event's name, such as {@code leader-kill}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Whether the event is expected to change the leader. If so, the trial watches for a new leader.
   */
  public boolean takesTheLeader() {
    return switch (this) {
      case LEADER_KILL, LEADER_ISOLATED, LEADER_CUT_OFF, LEADER_PAUSED, LEADER_STOP -> true;
      default -> false;
    };
  }
}

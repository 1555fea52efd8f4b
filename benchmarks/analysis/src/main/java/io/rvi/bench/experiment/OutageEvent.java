package io.rvi.bench.experiment;

import java.util.Locale;

/** A class of events that may stop writes for a while. */
public enum OutageEvent {
  /** Nothing: the longest gap that there is without an event, with all else the same. */
  NONE,
  /** SIGKILL of the leader. */
  LEADER_KILL,
  /** SIGKILL of a follower, which stalls whoever waits for it. */
  FOLLOWER_KILL,
  /** SIGKILL of the controller, which may be the leader too. */
  CONTROLLER_KILL,
  /** The leader cut from everybody: servers, ZooKeeper and clients. */
  LEADER_ISOLATED,
  /** The leader cut from all servers and ZooKeeper, while clients still reach it. */
  LEADER_CUT_OFF,
  /** The leader's process frozen (SIGSTOP). */
  LEADER_PAUSED,
  /** One of three ZooKeeper servers killed. */
  ZOOKEEPER_SERVER_LOST,
  /** Two of three ZooKeeper servers killed. */
  ZOOKEEPER_QUORUM_LOST,
  /** The same, and then a follower killed: nobody can store that it left the in-sync set. */
  QUORUM_AND_FOLLOWER_LOST,
  /** The leader stopped in order. */
  LEADER_STOP,
  /** Every node in turn stopped in order, started and waited for. */
  ROLLING_RESTART;

  /** Such as {@code leader-kill}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether another replica is to lead after it: then it is watched for a new leader. */
  public boolean takesTheLeader() {
    return switch (this) {
      case LEADER_KILL, LEADER_ISOLATED, LEADER_CUT_OFF, LEADER_PAUSED, LEADER_STOP -> true;
      default -> false;
    };
  }
}

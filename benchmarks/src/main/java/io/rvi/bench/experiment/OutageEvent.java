package io.rvi.bench.experiment;

import io.rvi.bench.lab.Topology;
import java.util.Locale;

/** A class of events that may stop writes for a while. */
public enum OutageEvent {
  /** Nothing: the longest gap that there is without an event, with all else the same. */
  NONE(1, Needs.NOTHING),
  /** SIGKILL of the leader. */
  LEADER_KILL(1, Needs.NOTHING),
  /** SIGKILL of a follower, which stalls whoever waits for it. */
  FOLLOWER_KILL(2, Needs.NOTHING),
  /** SIGKILL of the controller, which may be the leader too. */
  CONTROLLER_KILL(1, Needs.ZOOKEEPER),
  /** The leader cut from everybody: servers, ZooKeeper and clients. */
  LEADER_ISOLATED(2, Needs.NOTHING),
  /** The leader cut from all servers and ZooKeeper, while clients still reach it. */
  LEADER_CUT_OFF(2, Needs.NOTHING),
  /** The leader's process frozen (SIGSTOP). */
  LEADER_PAUSED(1, Needs.PROCESSES),
  /** One of three ZooKeeper servers killed. */
  ZOOKEEPER_SERVER_LOST(1, Needs.ZOOKEEPER),
  /** Two of three ZooKeeper servers killed. */
  ZOOKEEPER_QUORUM_LOST(1, Needs.ZOOKEEPER),
  /** The same, and then a follower killed: nobody can store that it left the in-sync set. */
  QUORUM_AND_FOLLOWER_LOST(2, Needs.ZOOKEEPER),
  /** The leader stopped in order. */
  LEADER_STOP(1, Needs.NOTHING),
  /** Every node in turn stopped in order, started and waited for. */
  ROLLING_RESTART(2, Needs.NOTHING);

  private enum Needs {
    NOTHING,
    ZOOKEEPER,
    PROCESSES
  }

  /** Trials of what stops writes until it is undone: each takes all the time there is. */
  private static final int OF_WHAT_DOES_NOT_RESUME = 3;

  private final int replicasMin;
  private final Needs needs;

  OutageEvent(int replicasMin, Needs needs) {
    this.replicasMin = replicasMin;
    this.needs = needs;
  }

  /** Such as {@code leader-kill}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether it can happen to a cell's cluster. */
  boolean appliesTo(Cell cell) {
    boolean met =
        switch (needs) {
          case NOTHING -> true;
          case ZOOKEEPER -> cell.declaration().zooKeeper();
          case PROCESSES -> cell.topology() == Topology.PROCESSES;
        };
    return met && cell.replicas() >= replicasMin;
  }

  /** Whether another replica is to lead after it: then it is watched for a new leader. */
  public boolean takesTheLeader() {
    return switch (this) {
      case LEADER_KILL, LEADER_ISOLATED, LEADER_CUT_OFF, LEADER_PAUSED, LEADER_STOP -> true;
      default -> false;
    };
  }

  /**
   * How many trials of it there are where there are so many of most classes: the control, and what
   * is made for its verdict more than for its time, need fewer (one ZooKeeper server of three is
   * not missed); a rolling restart is one stop of each replica.
   */
  public int trialsOf(int trials) {
    return switch (this) {
      case NONE, LEADER_CUT_OFF, ZOOKEEPER_SERVER_LOST, ROLLING_RESTART -> (trials + 2) / 3;
      case QUORUM_AND_FOLLOWER_LOST -> Math.min(trials, OF_WHAT_DOES_NOT_RESUME);
      default -> trials;
    };
  }

  /** Whether undoing it starts a server. */
  public boolean killsAServer() {
    return switch (this) {
      case NONE, LEADER_ISOLATED, LEADER_CUT_OFF, LEADER_PAUSED -> false;
      default -> true;
    };
  }
}

package io.rvi.isr.sim;

/** A kind of fault that a walk may contain. */
public enum Fault {
  /** A process dies, perhaps in the middle of a turn; the page cache survives. */
  KILL,
  /** A node loses power, and with it any tail of what was not forced to disk. */
  POWER,
  /** A node is stopped in an orderly way, after others have taken over what it leads. */
  SHUTDOWN,
  /** A node comes back with an empty disk. */
  WIPE,
  /** A disk fails; the node goes. */
  DISK,
  /** A link between nodes, or to ZooKeeper, or to clients, is cut one way or both. */
  CUT,
  /** ZooKeeper ends the session of a node that lives. */
  SESSION,
  /** A process stands still for a while. */
  PAUSE,
  /** Another node becomes controller while the former still believes to be. */
  CONTROLLER,
  /** A replica falls a little behind, then leadership moves. */
  LAG_AND_MOVE,
  /**
   * Leadership goes to a replica that lacks the newest records, and comes back to one that has not
   * heard of it, while what was said meanwhile and before is still on its way.
   */
  AWAY_AND_BACK,
  /** A replica's fetch is on its way when its disk is lost, and arrives after that of the next. */
  LATE_AND_WIPED,
  /** A partition is moved to other nodes, or another node is asked to lead it. */
  REASSIGN,
  /** Messages are lost, doubled and overtaken. */
  MESSAGES,
  /** Answers of ZooKeeper are lost, its reads are behind. */
  ZOOKEEPER,
  /**
   * Unclean elections are allowed in some walks, and disks are lost in them without regard to who
   * else holds the records. What is lost is counted then.
   */
  UNCLEAN_ELECTION,
  /** Replicas delete their oldest committed records, but for what a producer may still repeat. */
  RETENTION,
  /**
   * One node crashes, alone or with all others, and loses fsynced records past its checkpoint
   * without a trace.
   */
  LOST_TAIL,
  /**
   * The link from the controller to another node stays cut until writes have resumed after the
   * other faults. Leadership may be transferred across it.
   */
  LASTING_CUT,
  /**
   * One node crashes, alone or with all others, and returns with a copy of its storage from an
   * earlier moment, possibly from before the topic existed. In some walks, the node that has the
   * missing records is meanwhile restarted, slow, cut off or out of disk space.
   */
  ROLLBACK,
  /** All nodes crash, and ZooKeeper returns with the state of an earlier moment. */
  ZOOKEEPER_ROLLBACK,
  /** A leader stays cut off from all other nodes until writes have resumed. */
  ISOLATED_LEADER;

  /** Whether it leaves stored state that is out of date without a trace. */
  boolean isSilentDamage() {
    return this == LOST_TAIL || this == ROLLBACK || this == ZOOKEEPER_ROLLBACK;
  }

  /** Whether it happens at some time, and not all the time. */
  boolean isEvent() {
    return this != MESSAGES && this != ZOOKEEPER && this != UNCLEAN_ELECTION && this != RETENTION;
  }
}

package io.rvi.bench.model;

import java.util.Comparator;

/** One machine in a state of a {@link FailureChain}. */
record Machine(Role role, boolean runsZooKeeper, Condition condition, boolean hasNewestRecord) {
  static final Comparator<Machine> ORDER =
      Comparator.comparing(Machine::role)
          .thenComparing(Machine::runsZooKeeper)
          .thenComparing(Machine::condition)
          .thenComparing(Machine::hasNewestRecord);

  /** The machine's role in the log. */
  enum Role {
    FULL,
    WITNESS,
    NONE
  }

  /**
   * The machine's health. {@code REBUILDING} means that the machine is a full replica that has lost
   * its disk.
   */
  enum Condition {
    UP,
    DOWN,
    REBUILDING
  }

  static Machine healthy(Role role, boolean runsZooKeeper) {
    return new Machine(role, runsZooKeeper, Condition.UP, role != Role.NONE);
  }

  boolean isUp() {
    return condition == Condition.UP;
  }

  boolean isVoting() {
    return isUp() && role != Role.NONE;
  }

  boolean isInSync() {
    return isUp() && hasNewestRecord;
  }

  boolean canLead() {
    return isUp() && role == Role.FULL;
  }

  Machine with(Condition next) {
    return new Machine(role, runsZooKeeper, next, hasNewestRecord);
  }

  /**
   * Returns this machine after the loss of its disk. A full replica must rebuild its copy, whereas
   * any other machine needs only an ordinary repair.
   */
  Machine withoutDisk() {
    return with(role == Role.FULL ? Condition.REBUILDING : Condition.DOWN).withNewestRecord(false);
  }

  Machine withNewestRecord(boolean has) {
    return new Machine(role, runsZooKeeper, condition, has);
  }
}

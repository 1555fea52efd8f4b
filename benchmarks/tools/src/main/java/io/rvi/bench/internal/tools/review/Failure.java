package io.rvi.bench.internal.tools.review;

import java.util.stream.Stream;

/** A failure whose stall some trial measures. */
enum Failure {
  LEADER("leader-kill.max", "a leader crash"),
  FOLLOWER("follower-kill.max", "a follower crash"),
  NODE("node-kill.worst", "a crash"),
  ZONE("zone-loss.worst", "a zone loss");

  /** The metric of the longest stall that it caused. */
  final String longestStall;

  final String words;

  Failure(String longestStall, String words) {
    this.longestStall = longestStall;
    this.words = words;
  }

  /** The failure that caused a longest stall. */
  static Failure of(Reading stall) {
    return Stream.of(values())
        .filter(one -> one.longestStall.equals(stall.figure().id().metric()))
        .findFirst()
        .orElseThrow();
  }
}

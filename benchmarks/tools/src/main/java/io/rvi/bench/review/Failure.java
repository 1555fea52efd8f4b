package io.rvi.bench.review;

import java.util.stream.Stream;

/** A kind of failure for which trials measure the write stall. */
enum Failure {
  LEADER("leader-kill.max", "a leader crash"),
  FOLLOWER("follower-kill.max", "a follower crash"),
  NODE("node-kill.worst", "a crash"),
  ZONE("zone-loss.worst", "a zone loss");

  /** The name of the metric for the longest stall that this failure caused. */
  final String longestStall;

  final String words;

  Failure(String longestStall, String words) {
    this.longestStall = longestStall;
    this.words = words;
  }

  /** Returns the failure that belongs to a reading of a {@link #longestStall} metric. */
  static Failure of(MeasuredFigure stall) {
    return Stream.of(values())
        .filter(one -> one.longestStall.equals(stall.figure().id().metric()))
        .findFirst()
        .orElseThrow();
  }
}

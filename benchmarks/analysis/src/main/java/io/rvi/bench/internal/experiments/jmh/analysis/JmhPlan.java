package io.rvi.bench.internal.experiments.jmh.analysis;

import java.util.List;

/** What a JMH command was asked to run. A bundle stores it, so that missing results show. */
public record JmhPlan(int version, List<Combination> combinations) {

  public static final int VERSION = 1;

  /** The name of this record's file in {@code config/}, and of JMH's results in {@code raw/}. */
  public static final String FILE = "jmh.json";

  /** Copies the list, and refuses the format of a later release. */
  public JmhPlan {
    if (version != VERSION) {
      throw new IllegalArgumentException(
          FILE + " has version " + version + "; use the rvi release that wrote it");
    }
    combinations = List.copyOf(combinations);
  }
}

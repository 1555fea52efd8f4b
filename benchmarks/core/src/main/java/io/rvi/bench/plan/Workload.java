package io.rvi.bench.plan;

import java.util.Objects;

/** The operations of an open loop, their arrival pattern, and its partitions and clients. */
public record Workload(Kind kind, Rhythm rhythm, Layout layout) {
  /** Evenly spaced appends. */
  public static final Workload APPENDS = new Workload(Kind.APPEND, Rhythm.CONSTANT);

  /**
   * Defaults to a single partition and producer, because older plans have no layout. Only appends
   * support other layouts.
   */
  public Workload {
    layout = Objects.requireNonNullElse(layout, Layout.SINGLE);
    if (kind != Kind.APPEND && !layout.equals(Layout.SINGLE)) {
      throw new IllegalArgumentException(
          "partitions, producers and consumers apply only to operation=append");
    }
  }

  /** A workload with one partition and one producer. */
  public Workload(Kind kind, Rhythm rhythm) {
    this(kind, rhythm, Layout.SINGLE);
  }

  /**
   * The partitions of a topic and its clients.
   *
   * @param producers clients that share the rate; each writes to every partition
   * @param consumers clients in one group; each reads a range of partitions
   */
  public record Layout(int partitions, int producers, int consumers) {
    /** One partition, one producer and no consumer. */
    public static final Layout SINGLE = new Layout(1, 1, 0);

    public Layout {
      if (partitions < 1 || producers < 1 || consumers < 0 || consumers > partitions) {
        throw new IllegalArgumentException(
            "a load needs 1 or more partitions and producers, and at most one consumer per"
                + (" partition, not " + partitions + ", " + producers + " and " + consumers));
      }
    }
  }

  /** The operation that is timed. */
  public enum Kind {
    /** An append, until it is acknowledged. */
    APPEND,
    /** An append, until a consumer that follows the log has read the record. */
    VISIBLE,
    /** A read of one committed record, anywhere in the log. */
    READ
  }

  /** When operations start. */
  public enum Rhythm {
    /** Evenly spaced. */
    CONSTANT,
    /** With exponentially distributed gaps, as if independent users sent them. */
    POISSON,
    /** In evenly spaced bursts of ten. */
    BURSTS
  }
}

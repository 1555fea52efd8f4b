package io.rvi.bench.analysis;

import io.rvi.bench.finding.Slices;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntToDoubleFunction;

/**
 * Simulates the median latencies of slices on a shared host. A slice is a short measurement period,
 * and a load runs one in each round. The host's speed drifts, clusters differ from each other, and
 * some slices hit a stall.
 */
public final class NoisyHost {
  /**
   * The standard deviations of the log latency for the host, the cluster and the slice. They are
   * close to the values in the published runs.
   */
  private static final double HOST = 0.15;

  private static final double CLUSTER = 0.03;
  private static final double SLICE = 0.12;
  private static final double MEMORY = 0.9;
  private static final double STALLS = 0.02;

  private final Random random;
  private final double[] host;

  /** Simulates the host's speed during one repetition. */
  public NoisyHost(Random random, int rounds) {
    this.random = random;
    this.host = new double[rounds];
    double level = HOST * random.nextGaussian();
    for (int round = 0; round < rounds; round++) {
      host[round] = level;
      level = MEMORY * level + HOST * Math.sqrt(1 - MEMORY * MEMORY) * random.nextGaussian();
    }
  }

  /**
   * Simulates a fresh cluster. {@code trueMs} gives its true median in each round, in milliseconds.
   */
  public Slices load(IntToDoubleFunction trueMs) {
    double cluster = CLUSTER * random.nextGaussian();
    List<Slices.Slice> each = new ArrayList<>();
    for (int round = 0; round < host.length; round++) {
      double stall = random.nextDouble() < STALLS ? 100 : 1;
      double ns =
          1e6
              * trueMs.applyAsDouble(round)
              * stall
              * Math.exp(host[round] + cluster + SLICE * random.nextGaussian());
      each.add(new Slices.Slice(20, Math.round(ns), List.of()));
    }
    return new Slices(0, each, null);
  }
}

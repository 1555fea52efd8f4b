package io.rvi.bench.trial;

import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.StartException;
import org.jspecify.annotations.Nullable;

/**
 * Work that another experiment runs after a latency repetition. It reuses that repetition's warm
 * JVMs, which saves a warm-up.
 */
public interface FollowUp {
  /** The name shown in plans and progress lines. */
  String name();

  /** The cell to measure. */
  Cell cell();

  /** The expected duration on warm JVMs, in seconds. */
  double seconds();

  /**
   * Runs the follow-up and records its findings, including failures.
   *
   * @param jvms the warm JVMs, or null if they have failed and the follow-up must start its own
   */
  Ending run(TrialContext context, @Nullable WarmJvms jvms) throws InterruptedException;

  /**
   * The result of a follow-up: its progress line and whether it failed. A failure may have damaged
   * the JVMs.
   */
  record Ending(String progress, boolean hasFailed) {}

  /** JVMs that have already run a paced load and bursts. They keep running after the follow-up. */
  @FunctionalInterface
  interface WarmJvms {
    /**
     * Returns the cell's topic, creating it if necessary. Each replica keeps the role that it had
     * during the warm-up.
     */
    WarmTopic topic(Cell cell) throws StartException, TrialException, InterruptedException;
  }

  /** A topic with its cluster, its clients and the warm-up of their JVMs. */
  record WarmTopic(Cluster cluster, TopicClients clients, ClusterWarmUp warmUp) {}
}

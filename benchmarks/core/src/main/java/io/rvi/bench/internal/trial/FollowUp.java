package io.rvi.bench.internal.trial;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.spi.StartException;
import org.jspecify.annotations.Nullable;

/** Another experiment's work that follows a latency repetition, and saves its own warm-up. */
public interface FollowUp {
  /** What plans and progress lines call it. */
  String name();

  /** What it measures. */
  Cell cell();

  /** Its likely duration in warm JVMs. */
  double seconds();

  /**
   * Records its findings, failures included.
   *
   * @param jvms null if they have failed, so that it must start its own
   */
  Ending run(TrialContext context, @Nullable WarmJvms jvms) throws InterruptedException;

  /** One line of progress, and whether it failed, which may have damaged the JVMs. */
  record Ending(String progress, boolean hasFailed) {}

  /** JVMs that have carried a paced load and bursts. They stay open after the follow-up. */
  @FunctionalInterface
  interface WarmJvms {
    /** The cell's topic, created if there is none. Its replicas have the roles that were warmed. */
    WarmTopic topic(Cell cell) throws StartException, TrialException, InterruptedException;
  }

  /** A topic with its cluster, its clients and the warm-up of their JVMs. */
  record WarmTopic(Cluster cluster, TopicClients clients, ClusterWarmUp warmUp) {}
}

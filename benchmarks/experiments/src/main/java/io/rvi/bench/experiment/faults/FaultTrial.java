package io.rvi.bench.experiment.faults;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.bench.fault.FaultOutcome;
import io.rvi.bench.fault.FaultRunner;
import io.rvi.bench.fault.Health;
import io.rvi.bench.history.Checker;
import io.rvi.bench.history.LogScan;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.os.LabException;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs one fault trial: applies a load, injects the faults, and checks the resulting log. */
public final class FaultTrial {
  private static final System.Logger LOGGER = System.getLogger(FaultTrial.class.getName());
  private static final String TOPIC = "trial";
  private static final int PARTITION = 0;

  /** How long a cluster may take to become healthy after its last fault, including a restart. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final int PRODUCERS = 2;

  private final FaultTrialPlan plan;
  private final LogBackend backend;
  private final Path history;
  private final Duration healthMax;
  private boolean isVoidBeforeFaults;

  /**
   * Creates a trial.
   *
   * @param history the file to write the history to
   */
  public FaultTrial(FaultTrialPlan plan, Path history) {
    this(plan, history, PATIENCE);
  }

  FaultTrial(FaultTrialPlan plan, Path history, Duration healthMax) {
    this.healthMax = healthMax;
    this.plan = plan;
    this.backend = Lab.backend(plan.cluster().backend());
    this.history = history;
  }

  /**
   * Runs the trial on a fresh cluster, which is shut down before this method returns.
   *
   * @throws StartException if the cluster does not start or does not support a planned fault
   * @throws IOException if the history cannot be written
   */
  public FaultTrialFinding run(Lab lab) throws StartException, IOException, InterruptedException {
    isVoidBeforeFaults = false;
    FaultOutcome outcome;
    boolean wasRunnerVoid;
    try (Cluster cluster = lab.start(plan.cluster())) {
      FaultRunner runner = new FaultRunner(cluster, TOPIC, healthMax);
      Optional<String> unavailable = runner.unavailable(plan.faults());
      if (unavailable.isPresent()) {
        throw new StartException(StartException.Kind.CONFIGURATION, unavailable.get(), null);
      }
      createTopic(cluster);
      awaitWhole(cluster);
      try (CheckedLoad load = startLoad(cluster)) {
        outcome = injectFaults(cluster, runner, load);
        wasRunnerVoid = runner.isVoidBeforeFaults();
        scan(cluster, load);
      }
    }
    // Set this last, so that a failure to read the log back is never replaced.
    isVoidBeforeFaults = wasRunnerVoid;
    return new FaultTrialFinding(outcome, Checker.check(history));
  }

  /** Whether the last {@link #run} was void before its first fault, even if it threw. */
  boolean isVoidBeforeFaults() {
    return isVoidBeforeFaults;
  }

  private void createTopic(Cluster cluster) throws StartException, InterruptedException {
    try {
      patientClient(cluster, "creator")
          .createTopic(TOPIC, 1, cluster.nodes().size())
          .get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new LabException("cannot create topic " + TOPIC + ": " + e, e);
    }
  }

  /**
   * Waits until the cluster is healthy, so that the load does not start while replicas are still
   * joining.
   */
  private void awaitWhole(Cluster cluster) {
    Optional<String> sick = new Health(cluster, TOPIC).await(healthMax);
    if (sick.isPresent()) {
      isVoidBeforeFaults = true;
      throw new LabException("the cluster is unhealthy before the load: " + sick.get());
    }
  }

  /** A client with a long deadline, for requests that are not part of the load. */
  private static LogClient patientClient(Cluster cluster, String clientId) throws StartException {
    return cluster.connect(
        clientId, Map.of(CommonSettings.REQUEST_DEADLINE.key(), PATIENCE.toMillis() + "ms"));
  }

  private CheckedLoad startLoad(Cluster cluster)
      throws StartException, IOException, InterruptedException {
    List<ReplicatedLog> producers = new ArrayList<>();
    for (int number = 0; number < PRODUCERS; number++) {
      producers.add(cluster.connect("producer-" + number, Map.of()).open(TOPIC, PARTITION));
    }
    Duration loadMax = Duration.ofSeconds(OpenLoopPlan.OPERATIONS_MAX / 2 / plan.ratePerSecond());
    return new CheckedLoad(
        cluster,
        plan.recordBytes(),
        List.of(new CheckedLoad.Partition(history, producers)),
        new CheckedLoad.Schedule(
            plan.ratePerSecond(), Collections.min(List.of(plan.length().plus(PATIENCE), loadMax))));
  }

  /**
   * Injects the faults under load. The load runs for at least its planned length and until the last
   * fault ends, so that no fault hits an idle cluster.
   */
  private FaultOutcome injectFaults(Cluster cluster, FaultRunner runner, CheckedLoad load)
      throws StartException, InterruptedException {
    load.follow(cluster.connect("reader", Map.of()).open(TOPIC, PARTITION));
    long startNs = System.nanoTime() - load.loop().elapsedNs();
    Future<?> end =
        load.continueUntil(
            () -> runner.isOver() && System.nanoTime() - startNs >= plan.length().toNanos());
    FaultOutcome outcome;
    try {
      outcome = runner.run(plan.faults(), startNs);
      var unused = end.get();
    } catch (ExecutionException e) {
      throw new LabException("the load failed: " + e.getCause(), e);
    } finally {
      var unused = load.stop();
    }
    Throwable untyped = load.untypedFailure().orElse(null);
    if (untyped != null) {
      throw new LabException(
          "an append failed with an exception outside the API contract: " + untyped, untyped);
    }
    return outcome;
  }

  /**
   * Reads the log through a client. If the backend supports offline reading, this method then kills
   * the nodes and reads each replica's log from disk.
   */
  private void scan(Cluster cluster, CheckedLoad load)
      throws StartException, IOException, InterruptedException {
    LogScan scan =
        load.readBack(0, patientClient(cluster, "scanner").open(TOPIC, PARTITION), "scanner");
    if (!backend.capabilities().contains(Capability.OFFLINE_READING)) {
      return;
    }
    for (NodeId node : cluster.nodes()) {
      if (cluster.status(node).state() != NodeStatus.State.STOPPED) {
        // Kill the nodes instead of stopping them. The last nodes have no quorum, which could slow
        // a graceful shutdown.
        cluster.kill(node);
      }
    }
    for (NodeId node : cluster.nodes()) {
      try (OfflineLog log =
          cluster.backend().readOffline(cluster.dataDir(node), TOPIC, PARTITION)) {
        scan.offline(node.toString(), log);
      } catch (RequestFailedException | IOException e) {
        // The node's log is missing or unreadable, so the history gets no scan of this node.
        LOGGER.log(System.Logger.Level.WARNING, "{0}: {1}", node, e.getMessage());
      }
    }
  }
}

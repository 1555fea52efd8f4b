package io.rvi.bench.trial;

import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.fault.FaultContext;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.RecordedProducer;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A cluster with an open-loop load on one partition, shared by consecutive trials. Every append is
 * recorded in a history that is checked at the end.
 */
public final class LoadedCluster implements AutoCloseable {
  /** The partition under load. */
  public static final int PARTITION = 0;

  /** How long to wait for the first acknowledgement after the load starts or a node restarts. */
  public static final Duration SERVING_MAX = Duration.ofSeconds(60);

  /** How long to wait for all replicas to catch up after a fault. */
  public static final Duration LEVEL_MAX = Duration.ofSeconds(60);

  private final Cluster cluster;
  private final String topic;
  private final CheckedLoad load;
  private final BacklogCheck pace;

  /** Starts the load on a running cluster, which the caller closes. */
  public LoadedCluster(
      Cluster cluster,
      LogClient client,
      Cell cell,
      String topic,
      CheckedLoad.Schedule planned,
      Path historyFile)
      throws TrialException, IOException, InterruptedException {
    this.cluster = cluster;
    this.topic = topic;

    this.pace = BacklogCheck.of(cell);

    Topics.create(client, topic, cell.replicas());
    CheckedLoad.Partition log =
        new CheckedLoad.Partition(historyFile, List.of(client.open(topic, PARTITION)));
    this.load = new CheckedLoad(cluster, cell.recordBytes(), List.of(log), planned);
  }

  /** The cluster under load. */
  public Cluster cluster() {
    return cluster;
  }

  /** Returns the running load. All events are timed on its clock. */
  public OpenLoop loop() {
    return load.loop();
  }

  /**
   * Whether the latest appends were acknowledged without a backlog. This must be true before a
   * fault is injected.
   */
  public boolean keepsUp() {
    return pace.isKept(loop().operations(), loop().elapsedNs());
  }

  /** Returns the backend's error and remedy if it has refused an append of this load. */
  public Optional<String> refusal() {
    return loop()
        .refusal()
        .map(
            error ->
                "the backend refused appends: " + Fleet.redact(String.valueOf(error.getMessage())));
  }

  /** Fails if the load has ended, because the missing acknowledgements would look like a stall. */
  public void requireRunning() throws TrialException {
    load.requireRunning("lower its rate");
  }

  /**
   * Records the time of a fault, and must be called before each one. The audit counts the records
   * that were acknowledged before the last call as those that the faults put at risk of loss.
   */
  public void faultBegins() {
    load.faultBegins();
  }

  /** Suspends the load and its clock until {@link #release}. */
  public void hold() {
    load.hold();
  }

  /** Resumes the load. */
  public void release() {
    load.release();
  }

  /**
   * Returns a second producer that records into the same history and is meant for a single caller.
   * Close it before {@link #end}.
   */
  public RecordedProducer probe(ReplicatedLog log, int recordBytes) {
    return load.probe(log, recordBytes);
  }

  /** The target for injecting faults into this cluster's partition. */
  public FaultContext scene(long seed) {
    return new FaultContext(cluster, topic, PARTITION, new SplittableRandom(seed));
  }

  /**
   * Waits until all replicas are in sync.
   *
   * @throws TrialException on a timeout
   */
  public void awaitLevel(String when) throws TrialException {
    awaitLevel(cluster, topic, when);
  }

  /**
   * Waits until all replicas of a topic are in sync.
   *
   * @throws TrialException on a timeout
   */
  public static void awaitLevel(Cluster cluster, String topic, String when) throws TrialException {
    Clusters.awaitCaughtUp(cluster, topic, LEVEL_MAX, when);
  }

  /**
   * Stops the load, reads the log back and checks the history.
   *
   * @return the verdict and the load
   * @throws StartException if the reader cannot connect
   * @throws IOException if the history cannot be written or read
   */
  public Ended end() throws StartException, IOException, InterruptedException {
    LoadFiles files = new LoadFiles(load.stop(), load.startEpochMs());
    Map<String, String> patient =
        Map.of(CommonSettings.REQUEST_DEADLINE.key(), CheckedLoad.READ_BACK_MAX.toMillis() + "ms");
    try (LogClient reader = cluster.connect("reader", patient)) {
      return new Ended(
          load.audit(List.of(reader.open(topic, PARTITION))).get(0), files.load(), files);
    }
  }

  /** A load that has ended, with the verdict on its history. */
  public record Ended(AckAudit audit, LoadResult load, LoadFiles files) {}

  /**
   * Stops the load and closes its history.
   *
   * @throws IOException if the history could not be written completely
   */
  @Override
  public void close() throws IOException {
    load.close();
  }

  /** Formats the progress line for a cluster into which several events were injected. */
  public static String progress(
      String events, long voids, @Nullable AckAudit audit, @Nullable String failure) {
    return String.format(
        Locale.ROOT,
        "%s, %d of them void; %d of %d acked records lost%s",
        events,
        voids,
        audit == null ? 0 : audit.lost(),
        audit == null ? 0 : audit.atRisk(),
        failure == null ? "" : "; FAILED: " + failure);
  }

  /** Waits until an append sent after {@code sinceNs} is acknowledged. */
  public static void awaitAck(OpenLoop loop, long sinceNs, String otherwise)
      throws TrialException, InterruptedException {
    if (!BoundedWait.until(() -> loop.committedSince(sinceNs), SERVING_MAX)) {
      throw new TrialException(otherwise + " within " + SERVING_MAX.toSeconds() + " s", null);
    }
  }
}

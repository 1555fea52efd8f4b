package io.rvi.bench.trial;

import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.NodeHosts;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.remote.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Audits one load on one topic. It checks that every replica took part in each round, and that the
 * acknowledged records are in the log afterwards.
 */
public final class LoadAudit {
  /**
   * How many rounds of one load may be repeated in total. After that, a dropout is reported and its
   * round is kept.
   */
  private static final int REPEATS_MAX = 2;

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Logger LOG = LoggerFactory.getLogger(LoadAudit.class);

  private final Cluster cluster;
  private final TopicClients clients;
  private final Cell cell;
  private final AckTracker acks;
  private final long beganNs = System.nanoTime();
  private final Set<String> dropouts = new LinkedHashSet<>();
  private final List<String> repeated = new ArrayList<>();

  /** Which acknowledged records are read back. */
  public enum Extent {
    /** Every acknowledged record. */
    ALL,
    /** A seeded sample, for loads at or near full speed. */
    SAMPLE
  }

  /** Prepares the audit of appends that go through {@link TopicClients#append(long)}. */
  public LoadAudit(Cluster cluster, TopicClients clients, Cell cell, Extent extent, long seed) {
    this(
        cluster,
        clients,
        cell,
        new AckedOffsets(extent == Extent.SAMPLE, clients.stamped(0).length, seed));
  }

  LoadAudit(Cluster cluster, TopicClients clients, Cell cell, AckTracker acks) {
    this.cluster = cluster;
    this.clients = clients;
    this.cell = cell;
    this.acks = acks;
  }

  /** Begins a round, which tracks appends and watches the replicas until it is closed. */
  public Round begin() {
    return new Round();
  }

  /** One round of the load. Its records are read back even if its timings are discarded. */
  public final class Round implements AutoCloseable {
    private final ReplicaWatch watch;

    private Round() {
      clients.track(acks);
      watch =
          ReplicaWatch.start(
              () -> cluster.describe(clients.topic()),
              acks::isStalled,
              CellSettings.failureDetection(cell));
    }

    /** Checks membership a last time, and describes each replica that dropped out. */
    public List<String> finish() throws InterruptedException {
      return watch.finish().entrySet().stream()
          .map(dropout -> name(dropout.getKey()) + " " + dropout.getValue().text())
          .toList();
    }

    @Override
    public void close() {
      watch.close();
      clients.track(null);
    }
  }

  private String name(NodeId node) {
    return "node "
        + node
        + Fleet.nameOf(NodeHosts.of(cluster, node)).map(host -> " on " + host).orElse("");
  }

  /**
   * Returns whether a round with these dropouts should be discarded and repeated. If so, this call
   * uses up one of the allowed repeats.
   */
  boolean repeats(List<String> ofRound) {
    if (ofRound.isEmpty() || repeated.size() == REPEATS_MAX) {
      return false;
    }
    String reason = String.join(", ", ofRound);
    repeated.add(reason);
    LOG.warn("{}: {}; repeating the round", cell.name(), reason);
    return true;
  }

  /** Records the dropouts of a round whose results are kept. */
  void keep(List<String> ofRound) {
    dropouts.addAll(ofRound);
  }

  /** Waits until the replicas that dropped out during a discarded round are in sync again. */
  void awaitReturn(List<String> ofRound) throws TrialException {
    if (!ofRound.isEmpty()) {
      LoadedCluster.awaitLevel(cluster, clients.topic(), "after " + String.join(", ", ofRound));
    }
  }

  /**
   * Reads the records back. Unless the rounds are long, call it after the last one: a new kind of
   * request deoptimizes the nodes' network code, which would slow down the start of a later round.
   */
  public LoadFinding.Audit readBack() throws InterruptedException {
    ReadBack reader = new ReadBack(cluster, clients::stamped, beganNs, PATIENCE);
    for (ReplicatedLog log : clients.partitions()) {
      acks.check(reader, log, clients.partitions().size());
    }
    return new LoadFinding.Audit(reader.result(), List.copyOf(dropouts), repeated);
  }

  /**
   * Throws unless all records were read back intact. Use it where there is no finding in which to
   * report the problem.
   *
   * @throws LostRecordsException when some are missing or different
   * @throws IllegalStateException when some could not be read in time
   */
  public static void requireRecords(LoadFinding.Audit found) {
    for (Warning warning : AuditMarks.warnings(found, "the load")) {
      switch (warning.mark()) {
        case PROMISE_BROKEN -> throw new LostRecordsException(warning.text());
        case NOT_READ_BACK -> throw new IllegalStateException(warning.text());
        default -> {}
      }
    }
  }
}

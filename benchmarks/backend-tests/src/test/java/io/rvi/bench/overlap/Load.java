package io.rvi.bench.overlap;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.history.Verdict;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Drives the clients of all partitions at a fixed pace, whatever the cluster does. */
final class Load implements AutoCloseable {
  private static final long TICK_MS = 250;

  /**
   * The settings of producers and readers. Their deadline is shorter than the long outages, so that
   * some appends end with an unknown outcome.
   */
  private static final Map<String, String> SETTINGS = Map.of("request.deadline", "3s");

  /**
   * The settings of the client that sends probe appends, which are extra appends that test whether
   * a partition makes progress. Its deadline is long enough for a large record to cross a slow link
   * without being sent twice.
   */
  private static final Map<String, String> PROBE_SETTINGS = Map.of("request.deadline", "20s");

  private final List<PartitionLoad> partitions = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();
  private final List<Client> clientsAndProbes = new ArrayList<>();
  private final List<Future<?>> ticks = new ArrayList<>();
  private final Map<String, Long> successesDuringFaults = new TreeMap<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private boolean isSuspended;

  Load(Cluster cluster, Path directory) throws IOException, StartException {
    List<LogClient> producers = connect(cluster, Layout.PRODUCERS);
    List<LogClient> readers = connect(cluster, Layout.READERS);
    LogClient probing = cluster.connect("probe", PROBE_SETTINGS);
    for (int partition = 0; partition < Layout.PARTITIONS; partition++) {
      PartitionLoad load =
          new PartitionLoad(
              partition, directory, CheckedLoad.retention(cluster), producers, readers, probing);
      partitions.add(load);
      clients.addAll(load.clients());
      clientsAndProbes.addAll(load.clients());
      clientsAndProbes.addAll(load.probes());
      ticks.add(
          timer.scheduleWithFixedDelay(
              () -> tick(load),
              partition * TICK_MS / Layout.PARTITIONS,
              TICK_MS,
              TimeUnit.MILLISECONDS));
    }
  }

  private static List<LogClient> connect(Cluster cluster, List<Party> parties)
      throws StartException {
    List<LogClient> connected = new ArrayList<>();
    for (Party party : parties) {
      connected.add(cluster.connect(party.name(), SETTINGS));
    }
    return connected;
  }

  private synchronized void tick(PartitionLoad load) {
    if (!isSuspended) {
      load.tick();
    }
  }

  /**
   * Suspends the load and waits for the requests in flight. Until {@link #resume} is called, only
   * new probe appends can be acknowledged.
   */
  void suspend() throws Exception {
    synchronized (this) {
      isSuspended = true;
    }
    awaitIdle();
  }

  synchronized void resume() {
    isSuspended = false;
  }

  /**
   * Fails if an offset was acknowledged twice, which means that a record was lost. The loss is
   * reported immediately, because it may keep the cluster from ever reaching the final check.
   */
  void requireNoReusedOffset() {
    partitions.forEach(PartitionLoad::requireNoReusedOffset);
  }

  void faultsBegan() {
    clients.forEach(Client::startPhase);
  }

  void faultsEnding() {
    clients.forEach(
        client -> successesDuringFaults.merge(client.name(), client.successesInPhase(), Long::sum));
  }

  Map<String, Long> successesDuringFaults() {
    return new TreeMap<>(successesDuringFaults);
  }

  /** The offset that all readers of the partition have reached. */
  long consumed(int partition) {
    return partitions.get(partition).consumed();
  }

  /**
   * Whether the partition has acknowledged an append that was sent at {@code sinceNs} or later. See
   * {@link PartitionLoad#probe}.
   */
  boolean probe(int partition, long sinceNs, boolean large) {
    return partitions.get(partition).probe(sinceNs, large);
  }

  void diskIsFull(boolean isFull) {
    clientsAndProbes.forEach(client -> client.diskIsFull(isFull));
  }

  /** Waits until every client has successfully completed a new request. */
  void awaitProgress() throws Exception {
    clients.forEach(Client::startPhase);
    for (Client client : clients) {
      Waits.until(
          "progress of " + client.name(),
          () -> {
            requireNoUnexpectedFailure();
            return client.successesInPhase() > 0;
          });
    }
  }

  private void requireNoUnexpectedFailure() throws Exception {
    requireNoReusedOffset();
    clientsAndProbes.forEach(Client::requireNoUnexpectedFailure);
    for (Future<?> tick : ticks) {
      if (tick.isDone() && !tick.isCancelled()) {
        tick.get(); // Rethrows the exception that ended the periodic task.
      }
    }
  }

  /** Stops sending and waits for the requests in flight. */
  void stop() throws Exception {
    timer.shutdown();
    Waits.until("the load to stop", timer::isTerminated);
    awaitIdle();
  }

  private void awaitIdle() throws Exception {
    for (Client client : clientsAndProbes) {
      Waits.until("the last request of " + client.name(), client::isIdle);
    }
    requireNoUnexpectedFailure();
  }

  void scanServed(LogClient scanner) throws InterruptedException {
    for (PartitionLoad partition : partitions) {
      partition.scanServed(scanner);
    }
  }

  /**
   * Adds the log on each replica's disk to its partition's history, and checks the histories. The
   * nodes must be down.
   */
  List<Verdict> check(Cluster cluster, TopicDescription topic) throws IOException {
    List<Verdict> verdicts = new ArrayList<>();
    for (TopicDescription.Partition placed : topic.partitions()) {
      PartitionLoad partition = partitions.get(placed.partition());
      for (NodeId node : placed.replicas()) {
        partition.scanDisk(cluster, node);
      }
      verdicts.add(partition.check());
    }
    return verdicts;
  }

  @Override
  public void close() throws IOException {
    timer.shutdownNow();
    for (PartitionLoad partition : partitions) {
      partition.close();
    }
  }
}

package io.rvi.isr.sim;

import io.rvi.api.Consistency;
import io.rvi.isr.protocol.ProduceError;
import io.rvi.isr.protocol.ReadError;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Simulates readers, and producers that pipeline batches and retry them until they are
 * acknowledged. Both sometimes send a request to a node that is not the leader.
 */
final class SimClients {
  static final int IN_FLIGHT_MAX = 3;

  private static final int PRODUCERS = 3;
  private static final long REQUEST_TIMEOUT_MS = 60;
  private static final long REQUEST_EVERY_MS = 8;
  private static final int BATCH_RECORDS_MAX = 2;

  private final SimCluster cluster;
  private final World world;
  private final List<Producer> producers = new ArrayList<>();
  private final Map<Long, Attempt> attempts = new HashMap<>();
  private final Map<Long, Reading> readings = new HashMap<>();
  // The requests that have arrived at a node and are waiting for a response, keyed by the request
  // id used on that node.
  private final Map<Long, Serving> serving = new HashMap<>();
  private boolean stopped;
  private long acknowledged;
  private long reads;

  private record Attempt(Producer producer, SimBatch batch, SimReplica at) {}

  private record Serving(SimReplica at, int life, long askedAs) {}

  private record Reading(SimReplica at, Consistency consistency, long mustCover) {}

  /** A producer with its unacknowledged batches, in order. */
  private static final class Producer {
    private final long id;
    private final SimPartition partition;
    private final List<SimBatch> open = new ArrayList<>();
    // The batches from the oldest unacknowledged one to the newest. A leader must remember all of
    // them to recognise retries.
    private final ArrayDeque<SimBatch> window = new ArrayDeque<>();
    private long nextSequence;
    private int epoch;
    // A high watermark from before the producer's current epoch.
    private long offsetMin;

    Producer(long id, SimPartition partition) {
      this.id = id;
      this.partition = partition;
    }

    void add(SimBatch batch) {
      open.add(batch);
      window.add(batch);
    }

    long lastBeforeOpen(SimDisk disk) {
      long open = window.isEmpty() ? nextSequence : window.getFirst().firstSequence();
      long offset = 0;
      for (SimBatch batch : disk.batches()) {
        if (batch.producerId() == id && batch.firstSequence() < open) {
          offset = batch.baseOffset();
        }
      }
      return offset;
    }

    /**
     * Abandons the pending batches and starts a new producer epoch, because the log has lost track
     * of this producer's sequence.
     */
    void beginAnew(ReplicaEffect.AnswerProduce refusal) {
      if (refusal.error() == ProduceError.UNKNOWN_PRODUCER) {
        offsetMin = refusal.baseOffset();
      }
      open.clear();
      window.clear();
      nextSequence = 0;
      epoch++;
    }

    boolean end(SimBatch batch) {
      boolean ended = open.remove(batch);
      while (!window.isEmpty() && !open.contains(window.getFirst())) {
        window.removeFirst();
      }
      return ended;
    }
  }

  SimClients(SimCluster cluster, World world) {
    this.cluster = cluster;
    this.world = world;
    List<SimPartition> partitions = cluster.partitions();
    for (int i = 1; i <= PRODUCERS; i++) {
      producers.add(new Producer(i, partitions.get(i % partitions.size())));
    }
  }

  long acknowledged() {
    return acknowledged;
  }

  long reads() {
    return reads;
  }

  /** Stops creating batches and reads. Unacknowledged batches are still retried. */
  void stop() {
    stopped = true;
  }

  boolean hasOpen() {
    return producers.stream().anyMatch(producer -> !producer.open.isEmpty());
  }

  /**
   * Returns the lowest offset that a log must retain to detect duplicates. For each producer, the
   * log must retain the batch that precedes the producer's oldest unacknowledged batch.
   */
  long neededFrom(SimPartition partition, SimDisk disk) {
    long from = disk.durableEnd();
    for (Producer producer : producers) {
      if (producer.partition == partition) {
        from = Math.min(from, producer.lastBeforeOpen(disk));
      }
    }
    return from;
  }

  /** Produces and reads until {@link #stop} is called. */
  void begin() {
    stopped = false;
    planRequest();
  }

  private void planRequest() {
    world.after(
        world.random().between(1, 2 * REQUEST_EVERY_MS),
        () -> {
          if (!stopped) {
            act();
            planRequest();
          }
        });
  }

  private void act() {
    SimRandom random = world.random();
    if (random.percent(25)) {
      read();
      return;
    }
    Producer producer = producers.get(random.below(PRODUCERS));
    if (producer.window.size() < IN_FLIGHT_MAX) {
      int count = 1 + random.below(BATCH_RECORDS_MAX);
      SimBatch batch =
          SimBatch.of(producer.id, producer.nextSequence, count).inProducerEpoch(producer.epoch);
      producer.nextSequence += count;
      producer.add(batch);
      attempt(producer, batch);
    }
  }

  private SimReplica hearsay(SimPartition partition) {
    SimRandom random = world.random();
    List<SimReplica> replicas = partition.replicas();
    return random.percent(90)
        ? partition.replica(partition.stored().state().leader())
        : replicas.get(random.below(replicas.size()));
  }

  private void attempt(Producer producer, SimBatch batch) {
    long id = cluster.nextRequestId();
    SimReplica to = hearsay(producer.partition);
    attempts.put(id, new Attempt(producer, batch, to));
    long deadlineMs = to.node().clockMs() + REQUEST_TIMEOUT_MS;
    long offsetMin = producer.offsetMin;
    cluster
        .network()
        .send(
            SimNetwork.CLIENTS,
            to.id(),
            () ->
                arrive(
                    to,
                    id,
                    number -> new ReplicaEvent.Produce(number, batch, offsetMin, deadlineMs)),
            () -> {});
    world.after(REQUEST_TIMEOUT_MS + world.random().below(20), () -> retry(id));
  }

  /** Resends the same batch after an attempt has failed or timed out. */
  private void retry(long id) {
    Attempt attempt = attempts.remove(id);
    if (attempt != null && attempt.producer.open.contains(attempt.batch)) {
      attempt(attempt.producer, attempt.batch);
    }
  }

  /** Delivers a request, which may be a duplicate. */
  private void arrive(SimReplica at, long askedAs, LongFunction<ReplicaEvent> event) {
    if (at.isRunning()) {
      long number = cluster.nextRequestId();
      serving.put(number, new Serving(at, at.node().life(), askedAs));
      at.receive(event.apply(number));
    }
  }

  /** Checks that a response is expected (G18), and returns the client's id for the request. */
  private long answered(SimReplica from, long number) {
    Serving served = serving.remove(number);
    if (served == null || served.at != from || served.life != from.node().life()) {
      throw new InvariantViolation(
          "G18 OneAnswer", from.id() + " answers request " + number + " that nobody waits for");
    }
    return served.askedAs;
  }

  void produceAnswered(SimReplica from, ReplicaEffect.AnswerProduce answer) {
    long id = answered(from, answer.requestId());
    Attempt attempt = attempts.get(id);
    if (attempt == null) {
      return;
    }
    if (answer.error() == ProduceError.NONE) {
      from.partition().acknowledged(attempt.batch, answer.baseOffset());
    } else if (cluster.config().uncleanElection() && forgets(answer.error())) {
      attempt.producer.beginAnew(answer);
    } else if (isForgotten(answer.error()) && attempt.producer.open.contains(attempt.batch)) {
      throw new InvariantViolation(
          "G13 NoDuplicates", from.id() + " has forgotten " + attempt.batch);
    }
    cluster
        .network()
        .send(
            from.id(),
            SimNetwork.CLIENTS,
            () -> {
              if (answer.error() == ProduceError.NONE) {
                if (attempts.remove(id) != null && attempt.producer.end(attempt.batch)) {
                  acknowledged++;
                }
              } else {
                world.after(world.random().between(1, 10), () -> retry(id));
              }
            },
            () -> {});
  }

  private static boolean isForgotten(ProduceError error) {
    return error == ProduceError.DUPLICATE_FORGOTTEN || error == ProduceError.UNKNOWN_PRODUCER;
  }

  private static boolean forgets(ProduceError error) {
    return isForgotten(error)
        || error == ProduceError.OUT_OF_ORDER_SEQUENCE
        || error == ProduceError.FENCED_PRODUCER;
  }

  private void read() {
    SimRandom random = world.random();
    long id = cluster.nextRequestId();
    List<SimPartition> partitions = cluster.partitions();
    SimPartition partition = partitions.get(random.below(partitions.size()));
    SimReplica to = hearsay(partition);
    Consistency consistency = random.percent(60) ? Consistency.LINEARIZABLE : Consistency.COMMITTED;
    readings.put(id, new Reading(to, consistency, partition.invariants().acknowledgedEnd()));
    long from = random.percent(30) ? ReplicaEvent.Read.HIGH_WATERMARK_ONLY : random.below(8);
    long now = to.node().clockMs();
    long waitUntilMs = now + random.below(20);
    LongFunction<ReplicaEvent> read =
        number ->
            new ReplicaEvent.Read(
                number, from, 1_000, waitUntilMs, now + REQUEST_TIMEOUT_MS, consistency);
    cluster.network().send(SimNetwork.CLIENTS, to.id(), () -> arrive(to, id, read), () -> {});
  }

  void readAnswered(SimReplica from, ReplicaEffect.AnswerRead answer) {
    Reading reading = readings.remove(answered(from, answer.requestId()));
    if (reading != null && answer.error() == ReadError.NONE) {
      reads++;
      boolean linearizable = reading.consistency == Consistency.LINEARIZABLE;
      from.partition().invariants().read(answer.highWatermark(), reading.mustCover, linearizable);
    }
  }

  /** Forgets the unanswered requests of a deleted replica. Producers retry them after a timeout. */
  void gone(SimReplica replica) {
    serving.values().removeIf(served -> served.at == replica);
  }

  /** Breaks the connections to a node, and retries the appends that were sent to it. */
  void nodeDied(SimNode node) {
    List<Long> broken = new ArrayList<>();
    attempts.forEach(
        (id, attempt) -> {
          if (attempt.at.node() == node) {
            broken.add(id);
          }
        });
    broken.sort(Long::compare);
    broken.forEach(id -> world.after(world.random().between(1, 10), () -> retry(id)));
    readings.values().removeIf(reading -> reading.at.node() == node);
    serving.values().removeIf(served -> served.at.node() == node);
  }

  /** Describes the unfinished requests in one line, or returns null if there are none. */
  @Nullable String openWork() {
    if (hasOpen()) {
      return "batches not acknowledged: " + producers.stream().map(p -> p.open).toList();
    }
    return serving.isEmpty() ? null : "requests not answered: " + serving;
  }
}

package io.rvi.bench.trial;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.Tail;
import io.rvi.bench.plan.Workload;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** The operations of a {@link Workload} on one topic, and the clients that they need. */
record WorkloadOperations(Operation operation, Runnable end) implements Operation, AutoCloseable {
  /** The log is filled to at least this many records before reads are measured. */
  private static final int FILLED = 1_000;

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /**
   * Prepares the operations of a workload.
   *
   * @throws StartException if a consumer cannot connect
   * @throws TrialException if the log cannot be read or filled
   */
  static WorkloadOperations of(Workload.Kind kind, Cluster cluster, TopicClients clients)
      throws StartException, TrialException, InterruptedException {
    ReplicatedLog log = clients.partitions().get(0);
    return switch (kind) {
      case APPEND -> new WorkloadOperations(clients::append, () -> {});
      case VISIBLE -> visible(cluster, log, clients);
      case READ -> reads(log, clients);
    };
  }

  /**
   * Returns operations that each start {@code size} appends at once. An operation completes when
   * all of its appends have completed.
   */
  static WorkloadOperations groups(int size, TopicClients clients) {
    return new WorkloadOperations(
        index -> {
          CompletableFuture<?>[] appends = new CompletableFuture<?>[size];
          Arrays.setAll(appends, i -> clients.append(index * size + i));
          return CompletableFuture.allOf(appends);
        },
        () -> {});
  }

  /**
   * Returns operations that end when a consumer sees the record. The consumer has its own client,
   * as it would on another machine.
   */
  private static WorkloadOperations visible(
      Cluster cluster, ReplicatedLog log, TopicClients clients)
      throws StartException, TrialException, InterruptedException {
    LogClient consumer = cluster.connect("consumer", Map.of());
    try {
      Tail tail = new Tail(consumer.open(log.topic(), log.partition()), records(log));
      return new WorkloadOperations(
          index ->
              clients.appendToFirst(index).thenCompose(appended -> tail.read(appended.offset())),
          () -> {
            tail.close();
            consumer.close();
          });
    } catch (TrialException | InterruptedException | RuntimeException e) {
      consumer.close();
      throw e;
    }
  }

  private static WorkloadOperations reads(ReplicatedLog log, TopicClients clients)
      throws TrialException, InterruptedException {
    for (long i = records(log); i < FILLED; i++) {
      var unused = BoundedWait.result(log.append(clients.stamped(i)), PATIENCE, "filling the log");
    }
    long records = records(log);
    SplittableRandom random = new SplittableRandom(records);
    // A read with a one-byte limit returns exactly one record. Only the sending thread uses the
    // random number generator.
    return new WorkloadOperations(
        index -> log.read(random.nextLong(records), 1, Consistency.COMMITTED), () -> {});
  }

  private static long records(ReplicatedLog log) throws TrialException, InterruptedException {
    return BoundedWait.result(
        log.highWatermark(Consistency.COMMITTED), PATIENCE, "asking for the log's end");
  }

  @Override
  public CompletableFuture<?> start(long index) {
    return operation.start(index);
  }

  @Override
  public void close() {
    end.run();
  }
}

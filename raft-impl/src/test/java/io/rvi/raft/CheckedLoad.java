package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/** Appends numbered records to the topic {@code t}, and checks where they have ended up. */
final class CheckedLoad {
  private static final int UNFINISHED_MAX = 2_000;

  private final List<ReplicatedLog> logs;
  private final int recordBytes;
  private final Semaphore window = new Semaphore(UNFINISHED_MAX);
  private final Map<Place, Long> acknowledged = new ConcurrentHashMap<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private long sent;

  private record Place(int partition, long offset) {}

  CheckedLoad(LogClient client, int partitions, int recordBytes) {
    this.logs = IntStream.range(0, partitions).mapToObj(i -> client.open("t", i)).toList();
    this.recordBytes = recordBytes;
  }

  /** Begins an append. Waits while too many are unfinished. */
  void append(int partition) throws InterruptedException {
    window.acquire();
    long number = sent++;
    var unused =
        logs.get(partition)
            .append(ByteBuffer.allocate(recordBytes).putLong(number).array())
            .whenComplete(
                (appended, failure) -> {
                  if (failure == null) {
                    acknowledged.put(new Place(partition, appended.offset()), number);
                  } else {
                    failures.add(failure);
                  }
                  window.release();
                });
  }

  int acknowledged() {
    return acknowledged.size();
  }

  /** Waits for all appends, and requires each record once, at its acknowledged offset. */
  void check() throws Exception {
    window.acquire(UNFINISHED_MAX);
    window.release(UNFINISHED_MAX);
    assertThat(failures.peek()).isNull();
    Set<Long> found = new HashSet<>();
    for (ReplicatedLog log : logs) {
      long end = log.highWatermark(Consistency.LINEARIZABLE).get();
      for (long next = 0; next < end; ) {
        for (var record : log.read(next, 1 << 20, Consistency.LINEARIZABLE).get().records()) {
          long number = ByteBuffer.wrap(record.payload()).getLong();
          assertThat(acknowledged.get(new Place(log.partition(), next++))).isEqualTo(number);
          found.add(number);
        }
      }
    }
    assertThat(found.size()).isEqualTo(sent);
  }
}

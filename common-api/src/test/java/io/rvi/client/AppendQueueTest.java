package io.rvi.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AppendQueueTest {
  private static final int IN_FLIGHT = 4;
  private static final int BATCH_BYTES = 64 << 10;
  private static final int RECORD_BYTES = 1 << 10;
  private static final long ARRIVED_NANOS = 1_000;
  private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  @Test
  void shouldSpreadWhatWaitsOverTheRequestsThatMayBeSent() {
    assertThat(batches(queue(0, 128))).containsExactly(32, 32, 32, 32);
  }

  @Test
  void shouldNotMakeBatchesSmallForTheSakeOfMore() {
    assertThat(batches(queue(0, 24))).containsExactly(16, 8);
  }

  @Test
  void shouldFillBatchesWhereRecordsLinger() {
    assertThat(batches(queue(1, 128))).containsExactly(64, 64);
  }

  @Test
  void shouldTakeNoMoreThanABatchHolds() {
    assertThat(batches(queue(0, 1_000))).startsWith(64, 64, 64, 64);
  }

  @Test
  void shouldLetTheOldestWaitForAsLongAsItMayLinger() {
    AppendQueue queue = queue(5, 1);

    assertThat(queue.lingerNanos(ARRIVED_NANOS + 1)).isEqualTo(LINGER_NANOS - 1);
    assertThat(queue.lingerNanos(ARRIVED_NANOS + LINGER_NANOS)).isZero();
  }

  @Test
  void shouldNotLingerWithAFullBatchNorUnasked() {
    assertThat(queue(5, 64).lingerNanos(ARRIVED_NANOS)).isZero();
    assertThat(queue(0, 1).lingerNanos(ARRIVED_NANOS)).isZero();
  }

  private static AppendQueue queue(int lingerMs, int records) {
    ClientSettings settings =
        new ClientSettings(
            "test",
            1 << 20,
            BATCH_BYTES,
            IN_FLIGHT,
            Long.MAX_VALUE,
            TimeUnit.MILLISECONDS.toNanos(lingerMs),
            TimeUnit.SECONDS.toNanos(10),
            TimeUnit.SECONDS.toNanos(1));
    AppendQueue queue = new AppendQueue(settings);
    FakeLoop loop = new FakeLoop();
    Inbox inbox = new Inbox(loop, () -> {}, refused -> {});
    for (int i = 0; i < records; i++) {
      inbox.put(
          new PendingAppend(
              loop, new byte[RECORD_BYTES], ARRIVED_NANOS + settings.lifetimeNanos()));
    }
    queue.takeFrom(inbox);
    return queue;
  }

  /**
   * Returns the record count of each request that is sent, assuming that no response arrives before
   * the in-flight limit is reached.
   */
  private static List<Integer> batches(AppendQueue queue) {
    List<Integer> sizes = new ArrayList<>();
    for (int free = IN_FLIGHT; free > 0 && !queue.isEmpty(); free--) {
      sizes.add(queue.takeForBatch(free).size());
    }
    return sizes;
  }
}

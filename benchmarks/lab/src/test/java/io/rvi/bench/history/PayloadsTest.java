package io.rvi.bench.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that load records are reproducible for audits, and incompressible. */
final class PayloadsTest {
  /**
   * Looks for a repeated 8-byte word in the largest batch, 16 MiB. This stands in for a compression
   * codec whose window spans the whole batch.
   */
  @Test
  void shouldRepeatNoWordWithinTheLargestBatchOfOnePartition() {
    Payloads payloads = new Payloads(1_024, 1);
    LongBuffer words = LongBuffer.allocate((16 << 20) / Long.BYTES);

    // With 48 partitions, each partition gets every 48th record.
    for (long stamp = 0; words.hasRemaining(); stamp += 48) {
      words.put(ByteBuffer.wrap(payloads.stamped(stamp)).asLongBuffer());
    }

    long[] sorted = words.array();
    Arrays.sort(sorted);
    assertThat(IntStream.range(1, sorted.length).filter(i -> sorted[i] == sorted[i - 1])).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 20, 1_023, 1_024})
  void shouldMakeARecordAgainFromSeedAndStampAlone(int recordBytes) {
    Payloads payloads = new Payloads(recordBytes, 1);
    var unused = payloads.stamped(3);

    byte[] record = payloads.stamped(1L << 32);

    assertThat(record)
        .hasSize(recordBytes)
        .isEqualTo(new Payloads(recordBytes, 1).stamped(1L << 32));
    assertThat(ByteBuffer.wrap(record).getLong()).isEqualTo(1L << 32);
  }

  @Test
  void shouldVaryTheBytesAfterTheLastWholeWord() {
    Payloads payloads = new Payloads(20, 1);

    assertThat(IntStream.range(0, 100).map(i -> ByteBuffer.wrap(payloads.stamped(i)).getInt(16)))
        .doesNotHaveDuplicates();
  }
}

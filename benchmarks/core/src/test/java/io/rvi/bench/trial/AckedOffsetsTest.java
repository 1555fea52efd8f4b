package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which acknowledged records of a throughput load are read back. */
final class AckedOffsetsTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldSampleBothEndsOfTheLog(long seed) {
    AckedOffsets acks = new AckedOffsets(true, 1_024, seed);
    for (long offset = 0; offset < 10_000; offset++) {
      var unused =
          acks.track(0, offset, CompletableFuture.completedFuture(new Appended(offset, 1)));
    }

    assertThat(acks.of(0))
        .extracting(AckedOffsets.Ack::offset)
        .contains(0L)
        .containsAll(LongStream.range(10_000 - 64, 10_000).boxed().toList())
        .doesNotHaveDuplicates()
        .hasSizeLessThan(2_000);
  }
}

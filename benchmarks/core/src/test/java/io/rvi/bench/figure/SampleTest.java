package io.rvi.bench.figure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SampleTest {
  @Test
  void shouldGiveTheRangeOfDesignsThatHadDifferentNumbersOfTurns() {
    assertThat(
            Sample.words(
                Stream.of(86, 300, 40).map(n -> new Sample(Sample.Unit.TURN, n, n, 2)).toList()))
        .isEqualTo("40 to 300 time windows on 2 clusters");
  }
}

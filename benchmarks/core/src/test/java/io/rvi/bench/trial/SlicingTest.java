package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.link.Delay;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how many rounds a load can be divided into. */
class SlicingTest {
  @ParameterizedTest
  @CsvSource({"600, , 30", "100, , 10", "5, , 3", "600, 1ms, 30", "600, 10ms, 10", "600, 100ms, 3"})
  void shouldLeaveEachSliceEnoughAppendsAndLeadIn(int appends, String delay, int rounds) {
    assertThat(
            Slicing.rounds(
                30, appends, Duration.ofMillis(600), Optional.ofNullable(delay).map(Delay::parse)))
        .isEqualTo(rounds);
  }
}

package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.spi.StartException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which failed starts are retried, and how often. */
final class SlowStartsTest {
  private final AtomicInteger attempts = new AtomicInteger();

  private int startAfter(int failures, StartException.Kind kind) throws StartException {
    if (attempts.incrementAndGet() <= failures) {
      throw new StartException(kind, "attempt " + attempts, null);
    }
    return attempts.get();
  }

  @Test
  void shouldStartANodeThatTimedOutOnARunningService() throws StartException {
    assertThat(SlowStarts.retried(() -> startAfter(2, StartException.Kind.SERVICE), () -> true))
        .isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"SERVICE, true, 3", "SERVICE, false, 1", "STORAGE, true, 1"})
  void shouldReportAnyOtherOrLastingFailure(
      StartException.Kind kind, boolean serviceRuns, int last) {
    assertThatThrownBy(() -> SlowStarts.retried(() -> startAfter(9, kind), () -> serviceRuns))
        .hasMessage("attempt " + last);
  }
}

package io.rvi.bench.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which exit code takes precedence when several apply. */
final class ExitCodeTest {
  @Test
  void shouldNotHideABrokenPromiseBehindARunThatFailed() {
    assertThat(ExitCode.gravest(List.of(ExitCode.RUN_INVALID, ExitCode.SAFETY, ExitCode.FINE)))
        .isEqualTo(ExitCode.SAFETY);
    assertThat(ExitCode.gravest(List.of(ExitCode.OUTSIDE_BAND, ExitCode.RUN_INVALID)))
        .isEqualTo(ExitCode.RUN_INVALID);
    assertThat(ExitCode.gravest(List.of(ExitCode.FINE, ExitCode.FINE))).isEqualTo(ExitCode.FINE);
  }
}

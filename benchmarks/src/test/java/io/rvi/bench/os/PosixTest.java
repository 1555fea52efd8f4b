package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.bench.trial.BoundedWait;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests pausing a process with only the facilities that macOS offers. */
final class PosixTest {
  @Test
  void shouldPauseWithoutProcfsAndDespiteAMissingFunction() throws Exception {
    assumeTrue(Commands.exists("ps"), "ps is not installed");
    assertThat(Linux.call("rvi_no_such_function")).isFalse();
    Process process = new ProcessBuilder("cat").start();
    long pid = process.pid();
    try {
      assertThat(Posix.isStopped(pid, Optional.empty())).isFalse();

      Posix.signal(pid, Signal.STOP);

      assertThat(
              BoundedWait.until(
                  () -> Posix.isStopped(pid, Optional.empty()), Duration.ofSeconds(30)))
          .isTrue();
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertThat(Posix.isStopped(pid, Optional.empty())).isFalse();
  }
}

package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ToolRunTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** Far more than a pipe holds. */
  private static final int BYTES = 2_000_000;

  private static final String FLOOD =
      "yes e | head -c %d >&2; yes o | head -c %d".formatted(BYTES, BYTES);

  @Test
  void shouldReadLargeOutputFromBothStreams() throws Exception {
    ToolRun.Exit exit = ToolRun.toEnd(shell(FLOOD + "; exit 3"), LIMIT).orElseThrow();

    assertThat(exit.code()).isEqualTo(3);
    assertThat(count(exit.output(), 'o')).isEqualTo(BYTES / 2);
    assertThat(count(exit.errors(), 'e')).isEqualTo(BYTES / 2);
  }

  @Test
  void shouldNotBlockASystemCommandThatFillsItsPipe() {
    String output = Commands.run("sh", "-c", FLOOD);

    assertThat(count(output, 'o')).isEqualTo(BYTES / 2);
    assertThat(count(output, 'e')).isEqualTo(BYTES / 2);
  }

  @Test
  void shouldQuoteWhatAFailedSystemCommandSaid() {
    assertThatThrownBy(() -> Commands.run("sh", "-c", "echo busy >&2; exit 1"))
        .isInstanceOf(LabException.class)
        .hasMessageEndingWith("exit 1: busy");
  }

  @Test
  void shouldGiveUpOnAToolThatOutlastsItsLimit() throws Exception {
    assertThat(ToolRun.toEnd(shell("exec sleep 600"), Duration.ofMillis(50))).isEmpty();
  }

  @Test
  void shouldReturnTheOutputOfAToolWhoseChildKeepsThePipeOpen(@TempDir Path temp) throws Exception {
    Files.createFile(temp.resolve("held"));
    // The child lives until the temporary directory is removed.
    String script = "while [ -e held ]; do sleep 1; done & echo started; sleep 1";
    ProcessBuilder builder = shell(script).directory(temp.toFile()).redirectErrorStream(true);

    assertThat(ToolRun.toEnd(builder, LIMIT)).contains(new ToolRun.Exit(0, "started\n", ""));
  }

  private static ProcessBuilder shell(String script) {
    return new ProcessBuilder("sh", "-c", script);
  }

  private static long count(String text, char letter) {
    return text.lines().filter(String.valueOf(letter)::equals).count();
  }
}

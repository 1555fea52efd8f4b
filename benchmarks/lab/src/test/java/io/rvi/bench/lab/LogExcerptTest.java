package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks which lines of a failed server's log are quoted in the error message. */
final class LogExcerptTest {
  private static final String CAUSE = "Caused by: java.lang.ClassNotFoundException: a.Reporter";
  private static final String FRAMES = "\tat a.Server.start(Server.java:7)\n".repeat(9);
  private static final String TRACE =
      "a.StartException: no start\n" + FRAMES + CAUSE + "\n" + FRAMES + "\t... 8 more\n";

  @Test
  void shouldQuoteMessagesInsteadOfStackFrames() {
    assertThat(LogExcerpt.of(TRACE))
        .isEqualTo("the end of its log: a.StartException: no start | " + CAUSE);
  }

  @Test
  void shouldQuoteAnExceptionThatAShutdownFollows() {
    assertThat(LogExcerpt.of(TRACE + "INFO stopping\n".repeat(9)))
        .startsWith("the last exception in its log: " + CAUSE + "; ")
        .endsWith("INFO stopping");
  }

  @Test
  void shouldSayThatALogIsEmpty() {
    assertThat(LogExcerpt.of("\n")).isEqualTo("its log is empty");
  }
}

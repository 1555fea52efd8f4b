package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the extraction of commands from pages. A command that is missed or truncated would silently
 * escape the documentation checks.
 */
final class DocumentedCommandTest {
  @Test
  void shouldSplitCommandsAsAShellDoes() {
    Page page =
        new Page(
            Page.ROOT.resolve("sample.md"),
            """
            rvi compares logs. Try `rvi cite rvi:0#a/b`.

            ```sh
            true && RVI_SEED=2 ./rvi run \\
              -P 'linkDelay=uniform(1ms, 2ms)'  # comment
            java -jar target/benchmarks.jar -l | head
            ```
            """);

    assertThat(DocumentedCommand.on(page))
        .containsExactly(
            new DocumentedCommand(page, Map.of(), List.of("cite", "rvi:0#a/b")),
            new DocumentedCommand(
                page, Map.of("RVI_SEED", "2"), List.of("run", "-P", "linkDelay=uniform(1ms, 2ms)")),
            new DocumentedCommand(page, Map.of(), List.of("jmh", "-l")));
  }
}

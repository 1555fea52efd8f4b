package io.rvi.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.DocumentedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the JMH commands in the manual can be parsed, and that their benchmarks and
 * parameters exist.
 */
final class DocumentedJmhTest {
  /**
   * The arguments of the published run that compares replica counts. It combines one replica with
   * min ISR 2, so rvi must print a warning.
   */
  private static final List<String> FROM_ONE_REPLICA =
      List.of("replicas=1,2,3,4,5", "settings=min.insync.replicas=2");

  private static final String SKIPPED =
      "isr skips replicas=1: min.insync.replicas: 2 exceeds replicas 1, so no append could be"
          + " acknowledged; lower it or raise replicas";

  static Stream<DocumentedCommand> commands() throws IOException {
    return DocumentedCommand.all().stream().filter(command -> command.name().equals("jmh"));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void shouldAcceptADocumentedCommandWithoutWarnings(DocumentedCommand command) throws Exception {
    List<String> arguments = command.options();
    Path file = JmhOptions.removeFile(arguments);

    JmhOptions options = new JmhOptions(arguments);

    assertThat(options.configure(file, command.environment(), true)).as("%s", command).isEmpty();
    assertThat(Preflight.prepare(options, new Selection(options)))
        .as("%s", command)
        .isEqualTo(arguments.containsAll(FROM_ONE_REPLICA) ? List.of(SKIPPED) : List.of());
  }
}

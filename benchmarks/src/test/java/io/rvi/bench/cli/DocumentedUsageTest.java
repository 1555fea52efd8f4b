package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.rvi.bench.docs.DocumentedCommand;
import io.rvi.bench.docs.Page;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the help is complete, and that the commands in the help and in the manual are
 * accepted. Nothing is measured.
 */
@Tag("slow")
final class DocumentedUsageTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @ParameterizedTest
  @ValueSource(ints = {60, 80, 120})
  void shouldSummariseEveryCommandInAWholeSentence(int columns) {
    Cli cli = new Cli(context(columns));

    assertThat(cli.run(List.of("--help"))).isZero();

    String overview = output.toString(UTF_8);
    List<String> leading = List.of("jmh", "run", "plan", "cite", "compare", "review");
    assertThat(cli.commandLine().getSubcommands())
        .isNotEmpty()
        .allSatisfy(
            (name, command) -> {
              // picocli lists only the first element of a description.
              String summary = command.getCommandSpec().usageMessage().description()[0];
              assertThat(summary).matches("[A-Z].*\\.");
              if (leading.contains(name)) {
                assertThat(overview).containsIgnoringWhitespaces(name + summary);
              } else {
                assertThat(overview).containsPattern("[:,]\\s+" + name + "\\b");
              }
            });
  }

  @Test
  void shouldDocumentEveryCommand() throws IOException {
    assertThat(DocumentedCommand.all().stream().map(DocumentedCommand::name))
        .containsAll(new Cli(context(80)).commandLine().getSubcommands().keySet());
  }

  @ParameterizedTest
  @MethodSource("io.rvi.bench.docs.DocumentedCommand#all")
  void shouldAcceptADocumentedCommand(DocumentedCommand command) {
    assertThatCode(() -> Usage.requireAccepted(command))
        .as("%s", command)
        .doesNotThrowAnyException();
  }

  static Stream<DocumentedCommand> examples() {
    return Stream.concat(Stream.of("rvi"), HelpTest.commands().stream())
        .map(name -> new Page(Page.ROOT.resolve(name), "```" + HelpExamples.section(name) + "```"))
        .flatMap(page -> DocumentedCommand.on(page).stream());
  }

  @ParameterizedTest
  @MethodSource("examples")
  void shouldAcceptAnExampleOfTheHelp(DocumentedCommand example) {
    Cli cli = new Cli(context(80));
    if (example.name().equals("jmh")) {
      // With -lp, JMH checks the benchmarks and parameters, and runs none.
      List<String> listing = Stream.concat(example.arguments().stream(), Stream.of("-lp")).toList();
      assertThat(cli.run(listing)).as("%s", output).isZero();
    } else {
      assertThatCode(() -> Usage.requireAccepted(example))
          .as("%s", example)
          .doesNotThrowAnyException();
    }
  }

  private Context context(int columns) {
    PrintStream stream = new PrintStream(output, true, UTF_8);
    return new Context(
        new Terminal(stream, stream, false, false, columns), Map.of(), Lab.backends());
  }
}

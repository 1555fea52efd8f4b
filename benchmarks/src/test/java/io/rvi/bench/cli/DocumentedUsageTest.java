package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.docs.DocumentedCommand;
import io.rvi.bench.docs.Page;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.engine.PlanDraft;
import io.rvi.bench.lab.Lab;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Checks that the help is complete, and that the commands in the help and in the manual are
 * accepted. Nothing is measured.
 */
final class DocumentedUsageTest {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @ParameterizedTest
  @ValueSource(ints = {60, 80, 120})
  void shouldSummariseEveryCommandInAWholeSentence(int columns) {
    Cli cli = new Cli(context(Map.of(), columns));

    assertThat(cli.run(List.of("--help"))).isZero();

    assertThat(cli.commandLine().getSubcommands())
        .isNotEmpty()
        .allSatisfy(
            (name, command) -> {
              // picocli lists only the first element of a description.
              String summary = command.getCommandSpec().usageMessage().description()[0];
              assertThat(summary).matches("[A-Z].*\\.").hasSizeLessThanOrEqualTo(100);
              assertThat(output.toString(UTF_8)).containsIgnoringWhitespaces(name + summary);
            });
  }

  @Test
  void shouldDocumentEveryCommand() throws IOException {
    assertThat(DocumentedCommand.all().stream().map(DocumentedCommand::name))
        .containsAll(new Cli(context(Map.of(), 80)).commandLine().getSubcommands().keySet());
  }

  @ParameterizedTest
  @MethodSource("io.rvi.bench.docs.DocumentedCommand#all")
  void shouldAcceptADocumentedCommand(DocumentedCommand command) {
    assertThatCode(() -> parse(command)).as("%s", command).doesNotThrowAnyException();
  }

  static Stream<DocumentedCommand> examples() {
    return Stream.concat(Stream.of("rvi"), HelpTest.commands().stream())
        .map(name -> new Page(Page.ROOT.resolve(name), "```" + HelpExamples.section(name) + "```"))
        .flatMap(page -> DocumentedCommand.on(page).stream());
  }

  @ParameterizedTest
  @MethodSource("examples")
  void shouldAcceptAnExampleOfTheHelp(DocumentedCommand example) {
    Cli cli = new Cli(context(Map.of(), 80));
    if (example.name().equals("jmh")) {
      // With -lp, JMH checks the benchmarks and parameters, and runs none.
      List<String> listing = Stream.concat(example.arguments().stream(), Stream.of("-lp")).toList();
      assertThat(cli.run(listing)).as("%s", output).isZero();
    } else {
      assertThatCode(() -> parse(example)).as("%s", example).doesNotThrowAnyException();
    }
  }

  private void parse(DocumentedCommand command) {
    Context context = context(command.environment(), 80);
    Cli cli = new Cli(context);
    CommandLine root = cli.commandLine(command.name());
    CommandLine subcommand = root.getSubcommands().get(command.name());
    if (subcommand == null) {
      root.parseArgs(command.arguments().toArray(String[]::new));
      return;
    }
    // Prose may name a command without its arguments. DocumentedJmhTest covers JMH's options.
    if (command.name().equals("jmh")
        || (command.options().isEmpty() && command.environment().isEmpty())) {
      return;
    }
    if (subcommand.getCommandSpec().userObject() == null) {
      // A backend's command cannot parse its arguments without running, so check the options
      // against its help text instead.
      assertThat(cli.run(List.of(command.name(), "--help"))).isZero();
      String usage = output.toString(UTF_8).replace(HelpExamples.section(command.name()), "");
      assertThat(usage.split("[^\\w-]+", -1))
          .containsAll(command.options().stream().filter(word -> word.startsWith("--")).toList());
      return;
    }
    if (command.name().equals("plan") && PlanCommand.namesBenchmark(command.options())) {
      List<String> words = Stream.concat(Stream.of("plan"), command.options().stream()).toList();
      assertThat(cli.run(words)).as("%s", output).isZero();
      return;
    }
    root.parseArgs(
        Stream.concat(Stream.of(command.name()), command.options().stream())
            .toArray(String[]::new));
    if (command.options().stream().anyMatch(word -> word.startsWith("backendPath="))) {
      return; // The backend must be built first, which ExampleBackendTest does.
    }
    for (CommandSpec mixin : subcommand.getCommandSpec().mixins().values()) {
      if (mixin.userObject() instanceof ConfigOptions options) {
        Plan plan = PlanDraft.plan(options.read(context)).plan();
        assertThat(plan.steps().size() + plan.extras().size()).isPositive();
      }
    }
  }

  private Context context(Map<String, String> environment, int columns) {
    PrintStream stream = new PrintStream(output, true, UTF_8);
    return new Context(
        new Terminal(stream, stream, false, false, columns), environment, Lab.backends());
  }
}

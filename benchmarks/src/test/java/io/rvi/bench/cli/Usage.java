package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.DocumentedCommand;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks a documented command without running it. */
final class Usage {
  private Usage() {}

  /** Parses a command and, if it takes keys, plans their run. */
  static void requireAccepted(DocumentedCommand command) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    Context context =
        new Context(
            new Terminal(stream, stream, false, false, 80), command.environment(), Lab.backends());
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
}

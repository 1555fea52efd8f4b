package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that every way of asking for help works. {@link DocumentedUsageTest} parses the examples.
 */
final class HelpTest {
  static Set<String> commands() {
    Context context = new Context(Terminal.ofProcess("", ""), Map.of(), Lab.backends());
    return new Cli(context).commandLine().getSubcommands().keySet();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void shouldGiveEachCommandItsOwnExamples(String command) {
    Typed help = Typed.rvi(command, "--help");

    assertThat(help.code()).as(help.err()).isZero();
    assertThat(examples(help))
        .isNotEmpty()
        .allMatch(line -> (line + " ").startsWith("./rvi " + command + " "));
    assertThat(Typed.rvi("help", command)).isEqualTo(help);
    assertThat(Typed.rvi("--verbose", command, "--help")).isEqualTo(help);
  }

  @Test
  void shouldListEveryCommandOnceAndTheMainOnesFirst() {
    assertThat(Typed.rvi("--help").out().lines().filter(line -> line.matches("  [a-z].*")))
        .extracting(line -> line.strip().split(" ", 2)[0])
        .startsWith("run", "jmh", "review", "cite")
        .containsExactlyInAnyOrderElementsOf(commands());
  }

  @Test
  void shouldLeadWithTheBriefRun() {
    assertThat(examples(Typed.rvi("--help"))).startsWith("./rvi run --preset brief");
    assertThat(examples(Typed.rvi("run", "-h"))).startsWith("./rvi run --preset brief");
    assertThat(Typed.rvi("help")).isEqualTo(Typed.rvi("--help"));
  }

  @Test
  void shouldExplainJmhBrieflyAndPointToItsOwnOptions() {
    assertThat(Typed.rvi("jmh", "AppendLatency", "--help").out())
        .startsWith("Usage: rvi jmh")
        .contains("--config", "rvi jmh -lp")
        .containsPattern("-h +List all of JMH's");
  }

  @Test
  void shouldCallTheCompletionCommandByItsName() {
    assertThat(Typed.rvi("completion", "--help").out())
        .startsWith("Usage: rvi completion ")
        .doesNotContain("generate-completion");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rnu", "rum", "help rnu", "rnu --preset smoke"})
  void shouldSuggestTheCommandThatWasMeant(String line) {
    Typed outcome = Typed.rvi(line.split(" ", -1));

    assertThat(outcome.code()).isEqualTo(ExitCode.USAGE);
    assertThat(outcome.err()).contains("; did you mean run?");
  }

  @Test
  void shouldListTheCommandsIfNoneIsClose() {
    assertThat(Typed.rvi("frobnicate").err()).contains("; known: run, review, attach, plan, ");
  }

  private static List<String> examples(Typed help) {
    return help.out().lines().map(String::strip).filter(line -> line.startsWith("./rvi ")).toList();
  }
}

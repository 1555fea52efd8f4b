package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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
    List<String> lines = Typed.rvi("--help").out().lines().toList();
    List<String> main =
        lines.stream()
            .filter(line -> line.matches("  [a-z].*"))
            .map(line -> line.strip().split(" ", 2)[0])
            .toList();
    Stream<String> others =
        lines.stream()
            .filter(line -> line.matches("  [A-Z][a-z ]+: .*"))
            .flatMap(line -> Stream.of(line.split(": +", 2)[1].split(", ", -1)));

    assertThat(main).containsExactly("jmh", "run", "plan", "cite", "compare", "review");
    assertThat(Stream.concat(main.stream(), others))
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

package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.OneJvm;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the user's settings override a preset, and that the plan says what the run's results
 * can be used for.
 */
@Tag("slow")
final class OwnQuestionTest {
  private static final String MINE = "-c src/main/resources/examples/mine.yaml";

  @ParameterizedTest
  @ValueSource(strings = {"brief", "quick", "standard", "full"})
  void shouldMeasureOnlyTheUsersDesigns(String preset) {
    assertThat(cells(plan("--verbose --preset " + preset + " " + MINE)))
        .containsOnly(
            "isr-n3-m2-group-4096",
            "isr-n5-m2-group-4096",
            "raft-n3-group-4096",
            "raft-n5-group-4096");
  }

  @ParameterizedTest
  @ValueSource(strings = {"brief", "quick", "standard"})
  void shouldSkipThePresetsCountsBelowMinIsr(String preset) {
    Typed plan = plan("--verbose --preset " + preset + " -P min.insync.replicas=4");

    assertThat(plan.err()).contains("counts below 4 are left out");
    assertThat(cells(plan))
        .isNotEmpty()
        .allMatch(cell -> cell.matches("(isr-n[45]-m4|raft-n[45])-.*"));
  }

  @Test
  void shouldLeaveTheSharedJvmEvenIfAKeyRepeatsItsDefault() {
    RunConfigReader reader = new RunConfigReader(Lab.backends());
    RunConfig plain = reader.read(new ConfigSources(null, Map.of(), List.of()));
    List<String> others =
        List.of("preset", "backend", "replicas", "seed", "output", "work", OneJvm.KEY.key());

    assertThat(plain.value(OneJvm.KEY)).isTrue();
    assertThat(plain.assignments())
        .filteredOn(one -> !others.contains(one.key()))
        .map(one -> one.key() + "=" + one.text())
        .isNotEmpty()
        .noneMatch(one -> sharesJvm(reader, one));
  }

  private static boolean sharesJvm(RunConfigReader reader, String property) {
    try {
      return reader.read(new ConfigSources(null, Map.of(), List.of(property))).value(OneJvm.KEY);
    } catch (ConfigException e) {
      return false; // Some keys are refused without a remote topology.
    }
  }

  @Test
  void shouldOverrideThePresetsMinIsrOnlyForTheBackendThatWasNamed() {
    Plan plan =
        planned(
            "preset=standard",
            "experiment=tolerance",
            "backend=isr,kafka",
            "flush=none",
            "kafka.min.insync.replicas=2");

    assertThat(plan.cells())
        .extracting(Cell::name)
        .contains("isr-n3-m2-none-1024", "isr-n3-none-1024", "kafka-n5-m2-none-1024")
        .doesNotContain("kafka-n3-none-1024");
  }

  @ParameterizedTest
  @CsvSource({
    "recordBytes=4KiB, true",
    "linger=1ms, true",
    "recordBytes=1KiB, true",
    "failureDetection=600ms, true",
    "seed=2, false"
  })
  void shouldCrashTheCellsWithoutFsyncOnceAKeyOfTheDesignIsGiven(String property, boolean crashes) {
    Plan plan = planned(property);

    assertThat(plan.cells())
        .filteredOn(cell -> cell.flush() == Flush.NONE)
        .extracting(Cell::crashes)
        .containsOnly(crashes);
  }

  @Test
  void shouldStartWithTheDurationAndWhatCanBeCited() {
    String plan = Typed.onTerminal(("plan --preset brief " + MINE).split(" ", -1)).out();

    assertThat(plan)
        .startsWith("This run takes ")
        .containsSubsequence(
            "failures survived can be cited", "times cannot be cited", "Citable times take", MINE);
    assertThat(plan).doesNotContain("  1. ");
    assertThat(plan(MINE).out()).contains("  1. ").doesNotContain("Expected:");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        MINE,
        "--preset brief -P min.insync.replicas=2",
        "--preset smoke",
        "-P topology=embedded",
        "-P repetitions=5 -P latencyInOneJvm=true",
        "-P experiment=rate",
        "--preset parity -P latencyRepetitions=2",
        "--preset distance -P repetitions=1"
      })
  void shouldSuggestACommandWhoseTimesCanBeCited(String options) {
    String command =
        plan(options)
            .out()
            .lines()
            .filter(line -> line.contains(" run --preset "))
            .findFirst()
            .orElseThrow();

    assertThat(plan(command.substring(command.indexOf("--preset "))).out())
        .contains("can be cited if it ends as VALID");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "isr,raft",
        "kafka",
        "ratis",
        "raft,ratis",
        "etcd,zookeeper",
        "mysql",
        "isr,raft,kafka,ratis,etcd,mysql"
      })
  void shouldSuggestACommandWithTheSameCellsForAnyBackends(String backends) {
    String preview = new Shell().run(0, "plan", "-Pbackend=" + backends);
    String command =
        preview.lines().filter(line -> line.contains(" run --preset ")).findFirst().orElseThrow();
    String[] keys =
        command.replaceFirst(".*--preset ", "preset=").replace("'", "").split(" -P ", -1);

    assertThat(planned(keys).cells())
        .map(Cell::name)
        .hasSameElementsAs(
            planned("backend=" + backends).cells().stream().map(Cell::name).toList());
  }

  @Test
  void shouldSuggestACommandThatAlsoTimesTheStallsOfTheSameDesigns() {
    String preview = plan("--preset brief -P replicas=3,5").out();
    String command =
        preview.lines().filter(line -> line.contains(" run --preset ")).findFirst().orElseThrow();

    Typed citable = plan("--verbose " + command.substring(command.indexOf("--preset ")));

    assertThat(command).contains("experiment=latency,outage", "leader-kill,follower-kill");
    assertThat(citable.out().lines().filter(line -> line.matches(" +\\d+\\. .*outage.*")))
        .map(line -> line.replaceFirst(".*?(\\w+-n\\d[\\w-]*-1024).*", "$1"))
        .containsOnly(
            "isr-n3-group-1024", "isr-n5-group-1024", "raft-n3-group-1024", "raft-n5-group-1024");
  }

  @Test
  void shouldListTheMainKeysFirstAndAllKeysOnRequest() {
    String main = Typed.onTerminal("config", "-P", "linger=1ms").out();

    assertThat(main.lines().filter(line -> line.matches("\\S+: .*")))
        .hasSize(14)
        .startsWith("preset: quick")
        .endsWith("linger: 1ms");
    assertThat(Typed.onTerminal("config", "--verbose").out())
        .isEqualTo(Typed.rvi("config").out())
        .containsOnlyOnce("\nflush: ")
        .contains("\nnodeHeap: ");
  }

  private static Plan planned(String... properties) {
    return PlanDraft.plan(
            new RunConfigReader(Lab.backends())
                .read(new ConfigSources(null, Map.of(), List.of(properties))))
        .plan();
  }

  private static Typed plan(String options) {
    Typed outcome = Typed.rvi(("plan " + options).strip().split(" ", -1));
    assertThat(outcome.code()).as(outcome.err()).isZero();
    return outcome;
  }

  private static List<String> cells(Typed plan) {
    return Pattern.compile("(isr|raft)-n\\d(-m\\d)?-[a-z]+-\\d+")
        .matcher(plan.out())
        .results()
        .map(MatchResult::group)
        .toList();
  }
}

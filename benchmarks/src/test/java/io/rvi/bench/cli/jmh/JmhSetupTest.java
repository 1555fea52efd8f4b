package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.jmh.Labels;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.jmh.ClusterParams;
import io.rvi.bench.jmh.ForkFiles;
import io.rvi.bench.jmh.InterleavedPlan;
import io.rvi.bench.jmh.JmhWarmUp;
import io.rvi.bench.jmh.LatencyByReplicas;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.remote.HostSpec;
import io.rvi.bench.run.RunInputs;
import io.rvi.bench.run.TimeRange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Checks what a JMH command determines before its first fork. */
@Tag("slow")
final class JmhSetupTest {

  @TempDir private Path temp;

  @Test
  void shouldGiveOneForkAllBackendsAndReplicaCounts() throws Exception {
    JmhOptions options =
        options("LatencyByReplicas AppendLatency -p backend=raft,isr -p replicas=3,1,3");

    assertThat(combinations(options))
        .map(
            one ->
                one.name()
                    + one.cells().stream().map(cell -> cell.backend() + cell.replicas()).toList())
        .containsExactlyInAnyOrder(
            "LatencyByReplicas[raft3, isr3, raft1, isr1, isr3, isr1]",
            "AppendLatency[raft3]",
            "AppendLatency[raft1]",
            "AppendLatency[isr3]",
            "AppendLatency[isr1]");
  }

  @ParameterizedTest
  @CsvSource({"first-look, 300, 10", "quick, 150, 20"})
  void shouldSliceALoadAsARunDoes(String preset, int rate, int seconds) throws Exception {
    Properties run = new Properties();
    try (InputStream in =
        RunConfig.class.getResourceAsStream("/io/rvi/bench/presets/" + preset + ".properties")) {
      run.load(in);
    }
    List<Cell> cells =
        combinations(options("LatencyByReplicas -p topology=embedded")).get(0).cells();

    Plan plan =
        InterleavedPlan.of(
            cells,
            new InterleavedPlan.Load(
                rate, seconds, Workload.APPENDS, Optional.empty(), Optional.empty(), true, false),
            JmhWarmUp.AUTOMATIC,
            1);

    assertThat(Pairing.applies(plan) && Pairing.isInOneJvm(plan)).isTrue();
    assertThat(run)
        .containsEntry("ratePerSecond", Integer.toString(rate))
        .containsEntry("duration", plan.loadSpec().measured().toSeconds() + "s")
        .containsEntry("warmup", plan.loadSpec().warmUp().toMillis() + "ms")
        .containsEntry("latencyRounds", String.valueOf(plan.loadSpec().rounds()));
  }

  @ParameterizedTest
  @CsvSource({
    "FailuresTolerated -p replicas=5 -f 1, true",
    "FailuresTolerated -p replicas=2 -f 1, false",
    "FailuresTolerated -p replicas=5 -p topology=embedded, false",
    "FailuresTolerated -p replicas=5 -jvm java, false",
    "LatencyByReplicas, true",
    "LatencyByReplicas -f 1, false",
    "AppendLatency -p replicas=5, false"
  })
  void shouldArchiveClassesOnlyForManyServerStarts(String line, boolean shares) throws Exception {
    JmhOptions options = options(line);

    assertThat(plan(options).agenda().sharesClasses()).isEqualTo(shares);
  }

  @Test
  void shouldMeasureJoinedFlushClassesInTheSameFork() throws Exception {
    List<Combination> joined = combinations(options("LatencyByReplicas -p flush=None+group"));

    assertThat(joined).hasSize(1);
    List<Cell> cells = joined.get(0).cells();
    assertThat(cells)
        .map(cell -> Labels.of(cell, cells, "p50"))
        .containsExactly(
            "isr.n3.none.p50", "raft.n3.none.p50", "isr.n3.group.p50", "raft.n3.group.p50");
    assertThat(Labels.denominators(cells.get(3), cells))
        .map(other -> Labels.against(cells.get(3), other))
        .containsExactly("p50.against-isr-flush-none", "p50.against-isr");
    assertThat(combinations(options("LatencyByReplicas -p flush=none,group"))).hasSize(2);
  }

  @Test
  void shouldLimitTheSaturatedLogUnlessTheUserSetsItsRetention() throws Exception {
    String line = "SaturationAgainstFloor -p backend=isr";

    assertThat(combinations(options(line)).get(0).cells().get(0).settings())
        .containsEntry("log.retention.bytes", "64MiB");
    assertThat(
            combinations(options(line + " -p settings=log.retention.bytes=0B"))
                .get(0)
                .cells()
                .get(0)
                .settings())
        .containsEntry("log.retention.bytes", "0B");
  }

  @Test
  void shouldRefuseJoinedFlushClassesForOtherBenchmarks() {
    assertThatThrownBy(() -> options("LatencyByReplicas FailuresTolerated -p flush=none+group"))
        .hasMessageContaining("separate them with commas");
  }

  @Test
  void shouldSkipTheCountsOfAForkThatCannotReachMinInSync() throws Exception {
    JmhOptions options =
        new JmhOptions(
            List.of(
                "LatencyByReplicas -p replicas=3,1,2 -p settings=min.insync.replicas=2"
                    .split(" ", -1)));
    assertThat(options.configure(null, Map.of(), true)).isEmpty();

    assertThat(warnings(options))
        .singleElement()
        .asString()
        .startsWith("isr skips replicas=1: min.insync.replicas: 2 exceeds replicas 1");
    assertThat(combinations(options).get(0).cells())
        .filteredOn(cell -> cell.backend().equals("isr"))
        .map(Cell::name)
        .containsExactly(
            "isr-n3-m2-group-1024",
            "isr-n2-m2-group-1024",
            "isr-n3-m2-none-1024",
            "isr-n2-m2-none-1024");
    assertThat(new JmhSettings(plan(options), null).parity().differences()).isEmpty();
  }

  @Test
  void shouldNarrowJmhToEachPossibleCombination() throws Exception {
    JmhOptions options =
        options("FailuresTolerated Failover -p replicas=2,3 -p settings=min.insync.replicas=3");
    Combination one = combinations(options).get(0);

    Options narrowed = SeparateRuns.narrowed(options, one);

    assertThat(plan(options).runsSeparately()).isTrue();
    assertThat(narrowed.getParameter("backend").get()).containsExactly("isr");
    assertThat(narrowed.getParameter("replicas").get()).containsExactly("3");
    assertThat(narrowed.getProfilers()).hasSameSizeAs(options.getProfilers());
    OutputFormat silent = OutputFormatFactory.createFormatInstance(System.err, VerboseMode.SILENT);
    assertThat(
            BenchmarkList.defaultList()
                .find(silent, narrowed.getIncludes(), narrowed.getExcludes()))
        .map(BenchmarkListEntry::getUsername)
        .containsExactly(one.benchmark());
  }

  @Test
  void shouldCheckSettingsAgainstThePairedDefaults() {
    assertThatThrownBy(
            () -> options("LatencyByReplicas -p backend=isr -p settings=min.insync.replicas=4"))
        .hasMessageContaining("4 exceeds replicas 3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-p backends=raft,isr -p replicaCounts=1,5",
        "-p backends=Raft+isr -p replicaCounts=1+5"
      })
  void shouldTakeTheListsUnderTheirListedNames(String lists) throws Exception {
    assertThat(combinations(options("LatencyByReplicas " + lists)))
        .isEqualTo(combinations(options("LatencyByReplicas -p backend=raft,isr -p replicas=1,5")));
  }

  @ParameterizedTest
  @CsvSource({
    "fsync=true, set -p flush to group to run with fsync",
    "flush=true, set it to group",
    "minIsr=2, write -p settings=min.insync.replicas=2",
    "isr.min.insync.replicas=2, write -p settings=isr.min.insync.replicas=2",
    "'linger=1ms,2ms', 'settings=linger=1ms,linger=2ms'",
    "replicationFactor=5, did you mean replicas?"
  })
  void shouldLeadToTheRightParameter(String typed, String hint) {
    assertThatThrownBy(() -> options("FailuresTolerated -p " + typed)).hasMessageContaining(hint);
  }

  @ParameterizedTest
  @ValueSource(strings = {"LatencyByReplicas", "FailuresTolerated"})
  void shouldTakeTheFileOfARun(String benchmark) throws Exception {
    String yaml =
        "{replicas: [3, 5], recordBytes: 4KiB, isr.min.insync.replicas: 2, flush: group, backend: [isr, raft]}";
    JmhOptions options = new JmhOptions(List.of(benchmark));

    assertThat(
            options.configure(Files.writeString(temp.resolve("mine.yaml"), yaml), Map.of(), true))
        .isEmpty();
    assertThat(warnings(options)).isEmpty();
    assertThat(new JmhSettings(plan(options), null).parity().differences()).isEmpty();
    assertThat(combinations(options).stream().flatMap(one -> one.cells().stream()))
        .map(
            cell ->
                cell.backend()
                    + cell.replicas()
                    + " "
                    + cell.flush()
                    + " "
                    + cell.recordBytes()
                    + " "
                    + cell.settings())
        .containsExactlyInAnyOrder(
            "isr3 GROUP 4096 {min.insync.replicas=2}",
            "isr5 GROUP 4096 {min.insync.replicas=2}",
            "raft3 GROUP 4096 {}",
            "raft5 GROUP 4096 {}");
  }

  @ParameterizedTest
  @CsvSource({
    "AppendLatency -f 1 -wi 1 -i 2, cold JVMs: a warm-up of 2 s .* Remove -wi and -w .*",
    "AppendLatency -bm ss -wi 1000, cold JVMs: a warm-up of 0 s .*",
    "AppendLatency -p warmUpMaxSeconds=1, cold JVMs.* Remove -p warmUpMaxSeconds .*",
    "LatencyByReplicas -p warmUpSeconds=2, cold JVMs.* Set -p warmUpSeconds=-1 .*",
    "OpenLoopLatency -wi 1, -wi discards whole trials.*",
    "FailuresTolerated -rf json, .* only its duration.*",
    "AppendLatency -wi 10 -w 60 -rf json, ''",
    "Failover -wi 2, ''",
    "jmh, ''"
  })
  void shouldWarnOfHabitsThatMislead(String line, String warning) throws Exception {
    JmhOptions options = options(line);

    assertThat(String.join("\n", OptionAdvice.warnings(plan(options)))).matches(warning);
    assertThat(plan(options).measuresColdJvms()).isEqualTo(warning.startsWith("cold JVMs"));
  }

  @ParameterizedTest
  @CsvSource({
    "FailuresTolerated -f 1,",
    "FailuresTolerated -f100 -foe true -p flush=group, FailuresTolerated -foe true -p flush=group -f 1",
    "OpenLoopLatency -f 1 -wi 3 -i 5, OpenLoopLatency -f 1",
    "LatencyByReplicas -f 1 -p seconds=600, LatencyByReplicas -f 1 -p seconds=10"
  })
  void shouldShortenOnlyALongCommand(String line, @Nullable String quicker) throws Exception {
    JmhOptions options = options(line);
    TimeRange expected = plan(options).agenda().range();

    assertThat(
            QuickerCommand.than(
                    new TypedCommand("./rvi jmh", List.of(line.split(" ", -1)), Map.of(), true),
                    expected)
                .map(found -> String.join(" ", found.command().arguments())))
        .isEqualTo(Optional.ofNullable(quicker));
  }

  @Test
  void shouldGiveEqualCommandsEqualParametersOnHosts() throws Exception {
    String line = "AppendLatency -p topology=hosts -p hosts=a,b,c";
    JmhOptions options = options(line);

    assertThat(options.getParameter(ClusterParams.HOSTS_FILE).hasValue()).isFalse();
    assertThat(combinations(options)).isEqualTo(combinations(options(line)));
    String file = options.hostsFiles().iterator().next();
    assertThat(HostSpec.read(Path.of(file)))
        .map(HostSpec::destination)
        .containsExactly("a", "b", "c");
    assertThat(options.getProfilers()).anyMatch(profiler -> profiler.getOpts().startsWith(file));
  }

  @Test
  void shouldNameTheDefaultDirectoriesInOneLineIfTheWorkingOneIsUnwritable() throws Exception {
    // Use a file in place of the directory, because missing permissions would not stop root.
    Path base = Files.createFile(temp.resolve("file"));
    JmhOptions options = options("AppendLatency");

    assertThatThrownBy(() -> JmhPaths.check(options, new Selection(options), true, base))
        .hasMessage(
            "-p dataDir, -p output: " + base + " is not a writable directory; name another");
  }

  @Test
  void shouldFindADifferenceUnderAnyValueOfSettings() throws Exception {
    assertThat(differences("-p settings=linger=1ms,linger=2ms")).isEmpty();
    assertThat(differences("-p settings=isr:linger=1ms,raft:linger=1ms"))
        .singleElement()
        .asString()
        .startsWith("linger");
    assertThat(differences("-foe false -p replicas=1,3 -p settings=min.insync.replicas=2"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "LatencyByReplicas, 'C1 and C2 at 0.25 times [^;]*;[^;]*'",
    "AppendLatency, 'C1 and C2;[^;]*'",
    "LatencyByReplicas AppendLatency, 'C1 and C2 at 0.25 .* or C1 and C2;.*'"
  })
  void shouldRecordTheThresholdsThatTheNodesHave(String line, String compiler) throws Exception {
    JmhOptions options = options(line);

    assertThat(new JmhSettings(plan(options), null).parity().rows())
        .filteredOn(row -> row.key().equals("compiler"))
        .singleElement()
        .satisfies(row -> assertThat(row.values().get("raft")).matches(compiler));
  }

  @Test
  void shouldDescribeBenchmarksWithDifferentThresholdsAndBackends() throws Exception {
    JmhOptions options = options("Failover LatencyByReplicas -p event=CONTROLLER_KILL");
    JmhSettings settings = new JmhSettings(plan(options), null);

    RunInputs run = settings.stored();

    assertThat(settings.parity().differences()).isEmpty();
    assertThat(run.deviations().settings()).isEmpty();
    assertThat(run.config().assignments())
        .anyMatch(
            one -> one.key().equals("compileThresholdPercent") && one.text().equals("25,100"));
    assertThat(run.config().thresholdScaling()).isEqualTo(LatencyByReplicas.THRESHOLDS);
  }

  @Test
  void shouldExpectEachForkAndIterationToTakeTime() throws Exception {
    Duration one = expected("AppendLatency -p backend=isr -f 1 -wi 0 -i 1 -r 10s");

    assertThat(expected("AppendLatency -p backend=isr -f 1 -wi 0 -i 4 -r 10s"))
        .isEqualTo(one.plusSeconds(30));
    assertThat(expected("jmh -f 2")).isGreaterThan(expected("jmh -f 1"));
    assertThat(expected("LatencyByReplicas -p topology=embedded"))
        .isLessThan(expected("LatencyByReplicas"));
  }

  @Test
  void shouldCheckTheDiskThatHoldsTheData() throws Exception {
    Path data = temp.resolve("data");

    assertThat(plan(options("OpenLoopLatency -p dataDir=" + data)).agenda().clusters())
        .isNotEmpty()
        .allMatch(clusters -> clusters.directory().equals(Optional.of(data)));
  }

  @ParameterizedTest
  @CsvSource({
    "2ms, 2ms, ./rvi jmh AppendLatency -p fsyncDelay=2ms",
    "0s, 0ms, ./rvi jmh AppendLatency"
  })
  void shouldPassAKeyWithAnEffectToTheForksAndRecordIt(String typed, String passed, String command)
      throws Exception {
    JmhOptions options = options("AppendLatency -p fsyncDelay=" + typed);

    assertThat(options.getProfilers())
        .filteredOn(profiler -> profiler.getKlass().equals(ForkFiles.class.getName()))
        .map(profiler -> ForkFiles.Places.parse(profiler.getOpts()).value(FsyncDelay.KEY))
        .containsExactly(passed);
    assertThat(new JmhSettings(plan(options), null).stored().files())
        .containsEntry(RunFiles.COMMAND, command + "\n");
  }

  @Test
  void shouldPassTheProxiesOwnDelayToTheForks() throws Exception {
    JmhOptions options = options("LatencyByReplicas -p roundTrip=1ms");
    options.passOn(Duration.ofNanos(87_500));

    assertThat(options.getProfilers())
        .filteredOn(profiler -> profiler.getKlass().equals(ForkFiles.class.getName()))
        .map(profiler -> ForkFiles.Places.parse(profiler.getOpts()).ownDelay())
        .containsExactly(Duration.ofNanos(87_500));
  }

  @Test
  void shouldOfferNoCommandThatWouldBeRefused() throws Exception {
    List<String> arguments = List.of("AppendLatency", "-p", "fsyncDelay=1ms");
    TypedCommand typed = new TypedCommand("./rvi jmh", arguments, Map.of(), true);

    assertThat(typed.range()).isPresent();
    assertThat(typed.with(ArgumentEdit.ofParameter("topology", "embedded")).range()).isEmpty();
  }

  @Test
  void shouldRecordEverySettingThatIsNotHonoured() throws Exception {
    Path file =
        Files.writeString(temp.resolve("my.yaml"), "replicas: 5\nflush: none\nslowTime: 2s");
    String line =
        "AppendLatency -p replicas=3 -p flush=none -p backend=kafka -p settings=kafka.num.partitions=12";
    JmhOptions options = new JmhOptions(List.of(line.split(" ", -1)));
    assertThat(options.configure(file, Map.of(), true)).hasSize(2);
    var unused = warnings(options);

    RunInputs run = new JmhSettings(plan(options), null).stored();

    assertThat(run.deviations().settings())
        .map(one -> one.key() + " " + one.kind())
        .containsExactly("replicas OVERRIDDEN", "slowTime UNUSED", "kafka.num.partitions UNUSED");
  }

  private static Duration expected(String line) throws Exception {
    JmhOptions options = options(line);
    return plan(options).agenda().range().middle();
  }

  private static List<String> differences(String line) throws Exception {
    JmhOptions options = options("AppendLatency " + line);
    return new JmhSettings(plan(options), null).parity().differences();
  }

  private static List<Combination> combinations(JmhOptions options) throws IOException {
    return plan(options).combinations();
  }

  private static JmhOptions options(String line) throws Exception {
    JmhOptions options = new JmhOptions(List.of(line.split(" ", -1)));
    assertThat(options.configure(null, Map.of(), true)).isEmpty();
    var unused = warnings(options);
    return options;
  }

  /** Checks and normalizes the options. */
  private static List<String> warnings(JmhOptions options) throws IOException {
    List<String> warnings = new ArrayList<>();
    var unused = Preflight.plan(options, new Selection(options), warnings::add);
    return warnings;
  }

  /** Plans options that have been normalized. */
  private static PlannedCommand plan(JmhOptions options) throws IOException {
    return PlannedCommand.of(options, new Selection(options));
  }
}

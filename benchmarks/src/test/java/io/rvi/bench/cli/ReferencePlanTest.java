package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.cli.jmh.JmhCommand;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.run.StoredSettings;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests plans with the reference backends. The backends' programs need not be installed. */
@Tag("slow")
final class ReferencePlanTest {
  private final Shell shell = new Shell();

  private String plan(int exitCode, String... properties) {
    return shell.run(
        exitCode,
        Stream.concat(Stream.of("plan"), Stream.of(properties).map(one -> "-P" + one)).toArray());
  }

  private Plan planned(String... properties) {
    return PlanDraft.plan(config(properties)).plan();
  }

  private static RunConfig config(String... properties) {
    return new RunConfigReader(Lab.backends())
        .read(new ConfigSources(null, Map.of(), List.of(properties)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "etcd | flush=each | etcd skips flush=each | none or group",
        "zookeeper | topology=embedded | zookeeper skips topology=embedded | topology=processes",
        "mysql | flush=group | mysql skips flush=group | only in memory; use flush none",
        "mysql | experiment=detection | mysql skips detection | detection time is fixed",
        "etcd | experiment=durability | etcd skips durability | stopped",
      })
  void shouldExplainAnEmptyPlan(String backend, String property, String skipped, String remedy) {
    plan(ExitCode.CONFIGURATION, "backend=" + backend, property);

    assertThat(shell.errors()).contains("nothing to run", skipped, remedy).hasLineCount(1);
  }

  @Test
  void shouldRunTheOthersInAFlushClassThatOneLacks() {
    assertThat(plan(ExitCode.FINE, "backend=isr,kafka,etcd", "flush=none,each", "replicas=3"))
        .contains("isr-n3-each", "etcd-n3-none")
        .doesNotContain("etcd-n3-each");
    assertThat(shell.errors())
        .contains("etcd skips flush=each", "kafka skips machine failures")
        .doesNotContain("kafka skips disk losses");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "experiment=latency | roundTrip=2ms | etcd skips latency with roundTrip",
        "experiment=outage | outageEvents=leader-isolated | etcd skips leader-isolated",
        "experiment=outage | outageEvents=zookeeper-quorum-lost | etcd skips zookeeper-quorum-lost",
        "experiment=slow | slowPause=0ms | etcd skips delayed and cut links",
        "experiment=deployment | seed=1 | etcd skips deployment",
      })
  void shouldLeaveOutANamedBackendThatLacksLinksOrZooKeeper(
      String experiment, String property, String reason) {
    assertThat(plan(ExitCode.FINE, "backend=isr,etcd", "replicas=3", experiment, property))
        .contains("isr-n3")
        .doesNotContain("etcd-n3");

    assertThat(shell.errors()).contains(reason, "etcd is left out");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "experiment=latency | roundTrip=2ms | etcd skips latency with roundTrip",
        "experiment=outage | outageEvents=leader-isolated | etcd skips leader-isolated",
        "experiment=outage | outageEvents=zookeeper-quorum-lost | etcd skips zookeeper-quorum-lost",
        "experiment=slow | slowPause=0ms | etcd skips delayed and cut links",
        "experiment=deployment | seed=1 | etcd skips deployment",
      })
  void shouldSkipAPresetsBackendThatLacksLinksOrZooKeeper(
      String experiment, String property, String note) {
    assertThat(plan(ExitCode.FINE, "preset=reference", experiment, property))
        .contains("isr")
        .doesNotContain("etcd");
    assertThat(shell.errors()).contains(note);
  }

  @Test
  void shouldOnlyPauseAFollowerWhoseLinksCannotBeDelayed() {
    Plan plan = planned("backend=etcd", "experiment=slow", "linkCut=1s");

    assertThat(plan.steps())
        .flatMap(step -> ((Step.SlowStep) step).levels())
        .map(SlowLevel::label)
        .containsExactly("pauses-300ms");
    assertThat(plan.extras()).isEmpty();
  }

  @Test
  void shouldInjectOnlyTheFaultsThatABackendCanSuffer() {
    assertThat(
            planned(
                    "backend=raft,etcd",
                    "replicas=3",
                    "flush=none",
                    "faults=[{fault: isolate, at: 1s, for: 1s}]")
                .extras())
        .extracting(trial -> trial.cell().backend())
        .containsExactly("raft");
    assertThat(
            planned(
                    "backend=raft,etcd",
                    "replicas=3",
                    "flush=none",
                    "faults=[{fault: kill, at: 1s, for: 1s}]")
                .extras())
        .extracting(trial -> trial.cell().backend())
        .containsExactly("raft", "etcd");
  }

  @Test
  void shouldGiveEachReplicaCountItsOwnClusterWithoutPlacement() {
    Plan plan = planned("backend=kafka,etcd", "replicas=1,3", "flush=none", "experiment=latency");

    assertThat(
            Groups.by(
                ((Step.LoadStep) plan.steps().get(plan.steps().size() - 1)).cells(),
                new SharedClusters(plan)::clusterOf))
        .map(cells -> cells.stream().map(Cell::name).toList())
        .containsExactlyInAnyOrder(
            List.of("kafka-n3-none-1024", "kafka-n1-none-1024"),
            List.of("etcd-n1-none-1024"),
            List.of("etcd-n3-none-1024"));
  }

  @Test
  void shouldReplanTheSameStepsFromTheStoredTraitsAlone() {
    String stored =
        RunFiles.write(planned("backend=etcd", "experiment=latency,outage", "replicas=1,3"))
            .replace("etcd", "absent");

    assertThat(RunFiles.write(Plans.withSteps(stored))).isEqualTo(stored);
  }

  @Test
  void shouldFitSixRepetitionsOfTheReferencePresetInto90MinutesAnd20ForMysql() {
    PlannedRun run = PlanDraft.plan(config("preset=reference", "mysql.executable=mysqld"));
    PlannedRun others =
        PlanDraft.plan(config("preset=reference", "backend=isr,raft,kafka,etcd,zookeeper"));

    assertThat(Plans.time(others.times())).isLessThan(Duration.ofMinutes(90));
    assertThat(Plans.time(run.times())).isLessThan(Duration.ofMinutes(110));
    assertThat(run.plan().predictions())
        .filteredOn(one -> one.metric().equals("leader-kill.p50"))
        .map(one -> one.cell().replaceFirst("-.*", ""))
        .as("ZooKeeper does not wait for a timer after a kill")
        .containsExactly("isr", "isr", "raft", "kafka", "kafka", "etcd", "mysql");
  }

  @Test
  void shouldGiveTrialsTheDetectionTimeThatAProductCannotChange() {
    Plan plan = planned("backend=raft,mysql", "replicas=3", "flush=none", "failureDetection=1s");

    assertThat(plan.cells())
        .extracting(cell -> cell.backend() + " " + CellSettings.failureDetection(cell).toMillis())
        .containsOnly("raft 1000", "mysql 5500");
  }

  @Test
  void shouldRunTheReleasedReferencePresetWithoutMysql() {
    assumeTrue(
        ((ServerBackend) Lab.backend("mysql"))
            .leftOutOfPresets(Settings.resolve(Lab.backend("mysql").settings(), Map.of()))
            .isPresent(),
        "MySQL is in PATH");

    RunConfig config = config("preset=reference");

    assertThat(config.grid().backends())
        .containsExactly("isr", "raft", "kafka", "etcd", "zookeeper");
    assertThat(config.deviations())
        .singleElement()
        .asString()
        .contains("mysql is left out", "micromamba");
    assertThat(config("backend=mysql").grid().backends()).containsExactly("mysql");
  }

  @Test
  void shouldSayWhatMysqlSkips() {
    plan(ExitCode.FINE, "backend=mysql", "replicas=3,5", "experiment=tolerance,outage,rate,slow");

    assertThat(shell.errors())
        .contains(
            "mysql cannot follow failureDetection: it takes 5500ms",
            "mysql skips crashes in turn above 3 replicas",
            "mysql skips leader-paused, leader-stop, rolling-restart",
            "mysql skips rate",
            "mysql skips slow");
    assertThat(BackendSupport.of("mysql").lacks(Topology.HOSTS).orElseThrow()).contains("loopback");
    assertThat(BackendSupport.of("etcd").lacks(Topology.HOSTS)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "flush=group, seed=1, 1",
    "'flush=none,group', seed=1, 5 (1 with fsync)",
    "'flush=none,group', deployments=kafka/none, 5",
    "flush=group, inFlight=5, 5",
    "flush=group, kafka.inFlight=5, 5"
  })
  void shouldStateKafkasOwnLimitOnRequestsWithoutBlockingTheRun(
      String flush, String other, String stated) {
    ParitySheet sheet = ParitySheet.of(config("backend=raft,kafka", flush, other), Lab.backends());

    assertThat(sheet.differences()).isEmpty();
    assertThat(sheet.rows())
        .filteredOn(row -> row.key().equals("inFlight"))
        .extracting(ParitySheet.Row::values)
        .containsExactly(Map.of("raft", "5", "kafka", stated));
  }

  @Test
  void shouldShowWhatAProductCannotMatchWithoutBlockingTheRun() {
    ParitySheet sheet = ParitySheet.of(config("backend=raft,etcd", "inFlight=3"), Lab.backends());

    assertThat(sheet.differences()).isEmpty();
    assertThat(sheet.rows())
        .contains(
            new ParitySheet.Row("inFlight", Map.of("raft", "3", "etcd", "1"), true),
            new ParitySheet.Row(
                "heap", Map.of("raft", "536870912B a node", "etcd", "not a JVM"), true))
        .anyMatch(row -> row.key().equals("peerLinks") && !row.isEqual());
  }

  @ParameterizedTest
  @CsvSource({
    "seed=1, 600ms",
    "failureDetection=3s, 3000ms",
    "failureDetection=200ms, 500ms",
    "isr.zookeeper.tick=250ms, 500ms",
    "isr.zookeeper.tick=400ms, 800ms",
    "zookeeper=localhost:1, that of the external ensemble"
  })
  void shouldShowTheSyncLimitOfTheEnsembleThatIsrNeeds(String property, String limit) {
    assertThat(ParitySheet.of(config(property), Lab.backends()).rows())
        .contains(
            new ParitySheet.Row(
                "zooKeeperSyncLimit", Map.of("isr", limit, "raft", "needs no ensemble"), true));
  }

  @ParameterizedTest
  @CsvSource({
    "raft.inFlight=2, inFlight",
    "kafka.linger=5ms, linger",
    "zookeeper.failureDetection=1200ms, failureDetection"
  })
  void shouldBlockADifferenceThatTheUserCaused(String property, String item) {
    plan(ExitCode.CONFIGURATION, "preset=reference", property);

    assertThat(shell.errors()).contains("parity: backends differ in " + item);
  }

  @Test
  void shouldNeedTheExecutableOnlyToRun(@TempDir Path temp) throws IOException {
    String missing = "etcd.executable=" + temp.resolve("etcd");
    Path output = temp.resolve("results");

    plan(ExitCode.FINE, "backend=etcd", missing);
    assertThat(
            shell.run(
                ExitCode.MACHINE,
                "doctor",
                "-Pbackend=etcd",
                "-P" + missing,
                "-Pwork=" + temp,
                "-o",
                output))
        .contains("UNFIT  programs", "etcd-server");
    shell.run(
        ExitCode.MACHINE, "run", "-Pbackend=etcd", "-P" + missing, "-Pwork=" + temp, "-o", output);
    assertThat(shell.errors()).contains("etcd-server");
    assertThat(output).doesNotExist();
    assertThat(
            jmh(
                ExitCode.MACHINE,
                "AppendLatency",
                "-p",
                "backend=etcd",
                "-p",
                "settings=" + missing,
                "-p",
                "dataDir=" + temp))
        .contains("etcd-server");
  }

  @Test
  void shouldKeepTheExecutablesPathOutOfTheBundle(@TempDir Path temp) throws IOException {
    Path executable = Files.createFile(temp.resolve("my-etcd"));
    PlannedRun run = PlanDraft.plan(config("backend=etcd", "etcd.executable=" + executable));

    assertThat(StoredSettings.inJson(RunFiles.write(run.plan())))
        .contains("<hidden>")
        .doesNotContain("my-etcd", temp.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "AppendLatency -p backend=mysql | mysql cannot run flush=group",
        "AppendLatency -p backend=etcd -p topology=embedded | use topology=processes",
        "Failover -p backend=etcd -p event=LEADER_ISOLATED | LEADER_ISOLATED cannot happen",
        "Failover -p backend=mysql -p flush=none -p event=LEADER_STOP | LEADER_STOP cannot happen",
        "ReadLatency -p backend=kafka -p consistency=LINEARIZABLE | use -p consistency=COMMITTED",
      })
  void shouldRefuseTheSameUnderJmh(String arguments, String complaint) throws IOException {
    // With -lp, no cluster starts even if the command is wrongly accepted.
    assertThat(jmh(ExitCode.USAGE, (arguments + " -lp").split(" "))).contains(complaint);
  }

  private static String jmh(int exitCode, String... arguments) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(text, true, StandardCharsets.UTF_8);
    assertThat(
            new JmhCommand(
                    JmhCommand.Purpose.PLAIN,
                    new Terminal(stream, stream, false, false, 160),
                    Map.of(),
                    "./rvi",
                    "test")
                .run(List.of(arguments)))
        .as("%s", text)
        .isEqualTo(exitCode);
    return text.toString(StandardCharsets.UTF_8);
  }
}

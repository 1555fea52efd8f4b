package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.report.ReportFiles;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.isr.IsrBackend;
import io.rvi.raft.RaftBackend;
import io.rvi.spi.LogBackend;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Settings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks runs in which the backends differ in a setting that must be equal for a fair comparison.
 * Such a run must either be rejected, or be flagged in every output that compares the backends.
 */
@Tag("slow")
final class ParityGateTest {
  private static final String DIFFERENCE = "linger (keeps-one-copy 5ms, unreadable 0ms)";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir Path temp;

  @BeforeEach
  void clear() {
    out.reset();
    err.reset();
  }

  @Test
  void shouldFindTheBackendsEqualByDefaultInAllThatTheyNeedNotDifferIn() {
    assertThat(rvi(Map.of(), "plan", "-P", "flush=none,group,each"))
        .as(err.toString(UTF_8))
        .isEqualTo(ExitCode.FINE);
  }

  @Test
  void shouldStateNoDifferenceBetweenTheClientsOfIsrAndRaft() {
    Map<ParityItem, String> isr = new IsrBackend().effective(Settings.defaults());
    Map<ParityItem, String> raft = new RaftBackend().effective(Settings.defaults());

    assertThat(isr.keySet())
        .contains(ParityItem.RETRY_PAUSE)
        .filteredOn(item -> !Objects.equals(isr.get(item), raft.get(item)))
        .isSubsetOf(ParityItem.ACK_POINT, ParityItem.REPLICATION_WINDOW, ParityItem.IMPLEMENTATION);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "raft.linger=3ms                       | linger (isr 0ms, raft 3ms)",
        "isr.batchBytes=1KiB                   | batchBytes (isr 1024B, raft 65536B)",
        "raft.inFlight=1                       | inFlight (isr 5, raft 1)",
        "isr.pendingBytes=1MiB                 | pendingBytes (isr 1048576B, raft 67108864B)",
        "raft.record.bytes.max=2MiB            | record.bytes.max (isr 1048576B, raft 2097152B)",
        "isr.request.deadline=1s               | request.deadline (isr 1000ms, raft 10000ms)",
        "isr.failureDetection=700ms            | failureDetection (isr 700ms, raft 600ms)",
        "raft.storage.stall.max=2s             | storage.stall.max (isr 5000ms, raft 2000ms)",
        "isr.zookeeper.session.timeout=1800ms  | failureDetection (isr 1550ms, raft 600ms)",
        "raft.raft.server.rpc.timeout.max=1s   | election timeouts of 306 to 1000 ms",
        "isr.replica.lag.time.max=200ms        | (isr 600ms but 200ms for followers, raft 600ms)",
        "raft.raft.server.log.force.sync.num=1 | raft group, forced after 1 entries)",
      })
  void shouldRefuseAPairThatDiffersInOneItem(String property, String difference) {
    int code =
        rvi(
            Map.of(),
            "run",
            "-P",
            "flush=group",
            "-P",
            property,
            "-o",
            temp.resolve("r").toString());

    assertThat(code).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8))
        .contains("parity: backends differ in ", difference, "allow it with allow=")
        .hasLineCount(1);
    assertThat(temp.resolve("r")).doesNotExist();
    assertThat(rvi(Map.of(), "plan", "-P", "backend=isr", "-P", "flush=group"))
        .isEqualTo(ExitCode.FINE);
  }

  @ParameterizedTest
  @EnumSource
  void shouldPlanEveryPresetAsItIs(Preset preset) {
    assertThat(rvi(Map.of(), "plan", "--preset", preset.label()))
        .as(err.toString(UTF_8))
        .isEqualTo(ExitCode.FINE);
  }

  /**
   * These presets use Kafka's or Ratis's default settings, which differ from the other backend's
   * settings. Each preset must allow exactly those differences.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kafka-defaults | batchBytes, pendingBytes, request.deadline, failureDetection",
        "ratis-defaults | flush, failureDetection",
      })
  void shouldAllowTheDefaultsOfAProductExactlyWhatTheyDifferIn(String preset, String items) {
    assertThat(rvi(Map.of(), "plan", "--preset", preset, "-P", "allow=nothing"))
        .isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8).replaceAll("(?s).*allow=|, which marks.*", "").split(","))
        .containsExactlyInAnyOrder(items.split(", "));
  }

  @Test
  void shouldStillLetTheKafkaPresetLinger() {
    assertThat(rvi(Map.of(), "plan", "--preset", "kafka-defaults", "-Pisr.linger=5ms"))
        .isEqualTo(ExitCode.FINE);
  }

  @ParameterizedTest
  @CsvSource({"seed=1, 1, 8", "replicationWindow=4, 4, 4", "isr.replica.fetch.in.flight=2, 2, 8"})
  void shouldStateEachReplicationWindowWithoutDegradingTheRun(
      String property, String isr, String raft) {
    RunConfig config =
        new RunConfigReader(Lab.backends())
            .read(new ConfigSources(null, Map.of(), List.of(property)));
    ParitySheet sheet = ParitySheet.of(config, Lab.backends());

    assertThat(sheet.rows())
        .contains(new ParitySheet.Row("replicationWindow", Map.of("isr", isr, "raft", raft), true));
    assertThat(sheet.differences()).isEmpty();
    // The config command must show the derived values, which it reads from the settings that the
    // nodes receive.
    assertThat(rvi(Map.of(), "config", "-P", property)).isEqualTo(ExitCode.FINE);
    assertThat(out.toString(UTF_8)).contains("replica.fetch.in.flight: " + isr + "\n");
  }

  @Test
  void shouldRefuseAnOwnWindowThatContradictsTheCommonOne() {
    String key = "isr.replica.fetch.in.flight";
    assertThat(rvi(Map.of(), "plan", "-PreplicationWindow=4", "-P", key + "=4"))
        .isEqualTo(ExitCode.FINE);
    assertThat(rvi(Map.of(), "plan", "-PreplicationWindow=4", "-P", key + "=2"))
        .isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8)).contains(key, "2 contradicts replicationWindow=4");
  }

  @Test
  void shouldRefuseToAllowWhatIsNoItem() {
    assertThat(rvi(Map.of(), "plan", "-P", "allow=lingre")).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8)).contains("allow", "no item \"lingre\"", "did you mean linger?");
  }

  @Test
  void shouldRefuseWhatDiffersBesideWhatIsAllowed() {
    Map<String, String> environment = Map.of("RVI_ALLOW", "inFlight", "RVI_RAFT_LINGER", "1ms");

    assertThat(rvi(environment, "plan")).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8)).contains("allow=inFlight,linger");
  }

  @Test
  void shouldStampAPairThatIsAllowedToDifferWhereverItIsShown() throws Exception {
    Map<String, String> environment =
        Map.ofEntries(
            Map.entry("RVI_BACKEND", "keeps-one-copy, unreadable"),
            Map.entry("RVI_KEEPS_ONE_COPY_LINGER", "5ms"),
            Map.entry("RVI_ALLOW", "linger"),
            Map.entry("RVI_TOPOLOGY", "embedded"),
            Map.entry("RVI_REPLICAS", "1"),
            Map.entry("RVI_FLUSH", "none"),
            Map.entry("RVI_WARMUP", "1s"),
            Map.entry("RVI_DURATION", "1s"),
            // A starved run draws no latency, but still its throughput.
            Map.entry("RVI_SATURATION", "300ms"),
            Map.entry("RVI_CRASHES", "false"),
            Map.entry("RVI_OUTPUT", temp.resolve("results").toString()),
            Map.entry("RVI_WORK", temp.resolve("work").toString()));

    assertThat(rvi(environment, "run")).as(err.toString(UTF_8)).isEqualTo(ExitCode.FINE);

    String stamp = DecisionTable.DEGRADED_PAIR + ", backends differ in " + DIFFERENCE;
    assertThat(out.toString(UTF_8)).containsIgnoringWhitespaces(stamp);
    Path directory = new BundleShelf(temp.resolve("results")).directories().get(0);
    Bundle bundle = Bundle.open(directory);
    assertThat(bundle.validity()).isEqualTo(Validity.DEGRADED);
    assertThat(bundle.reasons()).anySatisfy(reason -> assertThat(reason).contains(stamp));
    assertThat(bundle.read("plan.json")).contains(DIFFERENCE);
    assertThat(bundle.read("report/" + ReportFiles.HTML)).contains("PREVIEW", stamp);
    assertThat(bundle.read("report/" + ReportFiles.MARKDOWN)).contains("DEGRADED PAIR");
    assertThat(bundle.files("report/figures"))
        .filteredOn(file -> file.endsWith(".svg"))
        .isNotEmpty()
        .allSatisfy(file -> assertThat(bundle.read(file)).contains("DEGRADED PAIR"));
    assertThat(bundle.verify()).isEmpty();
    assertThat(new Rederivation(bundle).verify()).isEmpty();
  }

  @Test
  void shouldCompareFixedElectionTimeoutsAtEveryClusterSize() {
    String min = "-Praft.raft.server.rpc.timeout.min=306ms";
    String max = "-Praft.raft.server.rpc.timeout.max=612ms";

    assertThat(rvi(Map.of(), "plan", min, max, "-Preplicas=1,3")).isEqualTo(ExitCode.FINE);
    assertThat(rvi(Map.of(), "plan", min, max, "-Pexperiment=slow")).isEqualTo(ExitCode.FINE);
    assertThat(rvi(Map.of(), "plan", min, max, "-Preplicas=3,5")).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8)).contains("(isr 600ms, raft 600ms or 524ms)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "replicas=3      | raft.raft.server.rpc.timeout.min: 1020ms",
        "replicas=3,5    | rpc.timeout.max: 2040ms at nodes=3; 2338ms at nodes=5",
        "flush=none,each | force.sync.num: 4096 at flush=none; 1 at flush=each",
        "replicas=3,5    | raft.raft.client.rpc.request.timeout: 8000ms",
        "replicas=3,5    | isr.zookeeper.session.timeout: 2340ms",
        "replicas=3,5    | isr.replica.lag.time.max: 2340ms",
        "replicas=3,5    | isr.replica.fetch.wait.max: 500ms",
      })
  void shouldShowDerivedKeysWithTheValueInEffect(String property, String line) throws Exception {
    Path file = Files.writeString(temp.resolve("derived.yaml"), "failureDetection: 2s\n");

    assertThat(rvi(Map.of(), "config", "-c", file.toString(), "-P", property))
        .isEqualTo(ExitCode.FINE);
    assertThat(out.toString(UTF_8)).contains(line + "\n    from: default");
  }

  @ParameterizedTest
  @CsvSource({
    "isr.zookeeper.tick, 1s",
    "isr.zookeeper.tick, 5ms",
    "isr.replica.fetch.wait.max, 1s"
  })
  void shouldRefuseSettingsThatCannotTakeEffect(String key, String value) {
    assertThat(rvi(Map.of(), "plan", "-P", key + "=" + value)).isEqualTo(ExitCode.CONFIGURATION);
    assertThat(err.toString(UTF_8)).containsAnyOf(key + ": ", key + " (command line): ");
  }

  @Test
  void shouldSayWhichTickItAssumesOfAnExternalZooKeeper() {
    assertThat(rvi(Map.of(), "plan", "-Pzookeeper=localhost:1")).isEqualTo(ExitCode.FINE);
    assertThat(out.toString(UTF_8) + err.toString(UTF_8)).contains("isr.zookeeper.tick is not set");
  }

  @ParameterizedTest
  @CsvSource({"24, false", "25, true"})
  void shouldPrintABackendsWarningAboutManyPartitions(int partitions, boolean warns) {
    assertThat(rvi(Map.of(), "plan", "-Ppartitions=" + partitions)).isEqualTo(ExitCode.FINE);
    String printed = out.toString(UTF_8) + err.toString(UTF_8);
    assertThat(printed.contains("raft with " + partitions + " partitions: ")).isEqualTo(warns);
    assertThat(printed).doesNotContain("isr with " + partitions + " partitions: ");
  }

  private int rvi(Map<String, String> environment, String... arguments) {
    List<LogBackend> backends =
        ServiceLoader.load(LogBackend.class).stream().map(ServiceLoader.Provider::get).toList();
    Terminal terminal =
        new Terminal(
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            false,
            false,
            120);
    return new Cli(new Context(terminal, environment, backends)).run(List.of(arguments));
  }
}

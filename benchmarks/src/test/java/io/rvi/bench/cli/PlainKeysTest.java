package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.SharedKeys;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a key without a prefix reaches Kafka and Ratis too. It needs Kafka's jars. */
@Tag("slow")
final class PlainKeysTest {
  static Stream<Arguments> keysAndProducts() {
    return Stream.of("isr", "raft")
        .flatMap(
            own ->
                Lab.backend(own).settings().stream()
                    .filter(setting -> !CommonSettings.all().contains(setting))
                    .flatMap(
                        setting ->
                            Stream.of("kafka", "ratis")
                                .filter(product -> has(Lab.backend(product), setting.key()))
                                .map(product -> Arguments.of(own, product, setting.key()))));
  }

  private static boolean has(LogBackend product, String key) {
    return SharedKeys.declared(product, key).isPresent()
        || SharedKeys.nativeValue(product, key, "").isPresent();
  }

  @ParameterizedTest
  @MethodSource("keysAndProducts")
  void shouldGiveASharedKeyToBothOrSayWhyNot(String own, String product, String key) {
    Setting<?> setting = SharedKeys.declared(Lab.backend(own), key).orElseThrow();
    String flush = product.equals("kafka") ? "flush=none" : "flush=group";

    PlannedRun run =
        plan(
            own + "," + product,
            flush,
            "allow=failureDetection",
            key + "=" + setting.defaultText());

    assertThat(run.config().settingsOf(own).given()).containsKey(key);
    boolean isReported =
        run.inputs().deviations().ofTable().stream()
            .anyMatch(line -> line.startsWith(key + " does not reach " + product + " ("));
    assertThat(run.config().settingsOf(product).given().containsKey(key)).isNotEqualTo(isReported);
    if (!isReported) {
      assertThat(run.inputs().deviations().ofTable())
          .noneMatch(line -> line.contains("differ in " + key));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "unclean.leader.election.enable=yes, unclean.leader.election.enable, true",
    "log.segment.bytes=16777216, log.segment.bytes, 16777216",
    "replica.fetch.max.bytes=2MiB, replica.fetch.max.bytes, 2097152",
    "log.retention.bytes=1GiB, log.retention.bytes, 1073741824",
    "log.retention.bytes=-1, log.retention.bytes, -1",
    "log.retention.ms=0ms, log.retention.ms, -1",
    "log.retention.hours=2, log.retention.ms, 7200000",
    "replica.fetch.wait.max.ms=50, replica.fetch.wait.max, 50ms"
  })
  void shouldGiveKafkaTheSameValueWithoutAWarning(String typed, String key, String value) {
    PlannedRun run = plan("isr,kafka", typed);

    assertThat(run.config().settingsOf("kafka").given()).containsEntry(key, value);
    assertThat(run.config().settingsOf("isr").given()).containsKey(key);
    assertThat(run.inputs().deviations().ofTable()).isEmpty();
    Typed jmh =
        Typed.rvi(
            "plan", "FailuresTolerated", "-p", "backend=isr,kafka", "-p", "settings=" + typed);
    assertThat(jmh.code()).as(jmh.err()).isEqualTo(ExitCode.FINE);
    assertThat(jmh.err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, log.retention.bytes, 64MiB, 67108864",
    "kafka, log.retention.bytes, 0, 0",
    "kafka, log.roll.ms, 5min, 300000",
    "kafka, broker.rack, 1d, 1d",
    "ratis, raft.server.log.segment.size.max, 16MiB, 16MB",
    "ratis, raft.server.log.segment.size.max, 16MB, 16MB"
  })
  void shouldTakeRvisUnitsInAPrefixedKey(String product, String key, String typed, String value) {
    PlannedRun run = plan(product, "flush=each", product + "." + key + "=" + typed);

    assertThat(run.config().settingsOf(product).given()).containsEntry(key, value);
  }

  @Test
  void shouldPreferKafkasOwnKeyInAnotherUnit() {
    PlannedRun run = plan("isr,kafka", "log.retention.ms=1h", "kafka.log.retention.hours=2");

    assertThat(run.config().settingsOf("kafka").given()).containsOnlyKeys("log.retention.hours");
    assertThat(run.inputs().deviations().ofTable())
        .singleElement()
        .asString()
        .contains("differ in log.retention.ms (isr 3600000ms, kafka 7200000ms)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          isr,kafka | log.segment.bytes=4KiB     | log.segment.bytes does not reach kafka (Invalid | isr.log.segment.bytes
          isr,kafka | truncation=high-watermark  | truncation does not reach kafka (no such key)   | isr.truncation
          isr,kafka | num.replica.fetchers=2     | num.replica.fetchers does not reach isr (no     | kafka.num.replica.fetchers
          isr,raft  | log.segment.bytes=16MiB    | log.segment.bytes does not reach raft (no       | isr.log.segment.bytes
          """)
  void shouldWarnOfABackendThatCannotFollowAndGiveTheSpelling(
      String backends, String typed, String warning, String spelling) {
    assertThat(plan(backends, typed).inputs().deviations().ofTable())
        .anyMatch(line -> line.startsWith(warning) && line.endsWith("write " + spelling));
    Shell shell = new Shell();
    shell.run(ExitCode.FINE, "plan", "-Pbackend=" + backends, "-P" + typed);
    assertThat(shell.errors()).contains(warning);
    assertThat(
            Typed.rvi("plan", "Failover", "-p", "backend=" + backends, "-p", "settings=" + typed)
                .err())
        .contains(warning);
    String prefixed = spelling + typed.substring(typed.indexOf('='));
    assertThat(plan(backends, prefixed).inputs().deviations().ofTable())
        .noneMatch(line -> line.contains("does not reach"));
  }

  @ParameterizedTest
  @CsvSource({"linger=5ms", "storage.stall.max=2s", "leader.imbalance.check.interval=10s"})
  void shouldWarnOfACommonKeyThatAProductIgnores(String typed) {
    assertThat(plan("raft,ratis", "flush=group", typed).inputs().deviations().ofTable())
        .anyMatch(line -> line.startsWith("ratis cannot follow " + typed));
  }

  @Test
  void shouldKeepFromRatisABufferThatItCouldNotStartWith() {
    String key = "raft.server.log.appender.buffer.byte-limit";

    assertThat(plan("raft,ratis", "flush=group", key + "=16MiB").inputs().deviations().ofTable())
        .anyMatch(line -> line.startsWith(key + " does not reach ratis (Ratis needs"));
  }

  @ParameterizedTest
  @CsvSource({
    "raft.server.log.appender.buffer.byte-limit=16MB, raft.server.log.write.buffer.size=17MB",
    "raft.server.log.write.buffer.size=17MB, raft.server.log.appender.buffer.byte-limit=16MB",
    "raft.server.log.appender.buffer.byte-limit=16MB, ratis.raft.server.log.write.buffer.size=17MB"
  })
  void shouldCheckKeysThatDependOnEachOtherTogether(String first, String second) {
    PlannedRun run = plan("raft,ratis", "flush=group", first, second);

    assertThat(run.config().settingsOf("ratis").given()).hasSize(2);
    assertThat(run.inputs().deviations().ofTable())
        .noneMatch(line -> line.contains("does not reach"));
    String settings = "settings=" + first + ";" + second;
    Typed jmh =
        Typed.rvi(
            "plan", "Failover", "-p", "backend=raft,ratis", "-p", "flush=group", "-p", settings);
    assertThat(jmh.code()).as(jmh.err()).isEqualTo(ExitCode.FINE);
    assertThat(jmh.err()).doesNotContain("does not reach");
  }

  @Test
  void shouldWithholdOnlyTheKeyThatAProductRefuses() {
    PlannedRun run =
        plan(
            "raft,ratis",
            "flush=group",
            "raft.server.log.appender.buffer.byte-limit=16MB",
            "raft.server.log.write.buffer.size=17MB",
            "raft.server.rpc.timeout.min=400ms",
            "allow=failureDetection");

    assertThat(run.config().settingsOf("ratis").given()).hasSize(2);
    assertThat(run.inputs().deviations().ofTable())
        .filteredOn(line -> line.contains("does not reach"))
        .singleElement()
        .asString()
        .startsWith("raft.server.rpc.timeout.min does not reach ratis");
  }

  @ParameterizedTest
  @CsvSource({"plan", "plan OpenLoopLatency"})
  void shouldWarnThatKafkaKeepsWhatTheOthersDelete(String command) {
    Shell shell =
        new Shell(
            Map.of(
                "RVI_BACKEND", "isr,raft,kafka",
                "RVI_FLUSH", "none",
                "RVI_LOG_RETENTION_BYTES", "128MiB",
                "RVI_RATE_PER_SECOND", "5000",
                "RVI_DURATION", "2min"));

    shell.run(ExitCode.FINE, (Object[]) command.split(" ", -1));

    assertThat(shell.errors().lines())
        .filteredOn(line -> line.contains("may delete nothing"))
        .singleElement()
        .asString()
        .contains(": kafka may", "log.segment.bytes and kafka.log.retention.check.interval.ms");
  }

  private static PlannedRun plan(String backends, String... properties) {
    List<String> all =
        new ArrayList<>(
            List.of("backend=" + backends, "replicas=3", "flush=none", "experiment=latency"));
    all.addAll(List.of(properties));
    return PlanDraft.plan(
        new RunConfigReader(Lab.backends()).read(new ConfigSources(null, Map.of(), all)));
  }
}

package io.rvi.bench.cli.internal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.cli.SmallRun;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfigReader;
import io.rvi.bench.internal.engine.PlanDraft;
import io.rvi.bench.lab.Lab;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warnings about loads that outgrow the heap, the disk or a quota. */
final class LogGrowthCheckTest {
  private static final long GIB = 1L << 30;

  /**
   * Settings for a run that makes a million appends of 1 KiB, including the preset's warm-up of 1
   * s.
   */
  private static final String MILLION =
      "preset=smoke backend=raft experiment=latency replicas=3 ratePerSecond=500 duration=1999s";

  @TempDir private Path temp;

  /**
   * Log entries may use two thirds of the heap. At 440 bytes each, a million entries therefore need
   * a heap of 629.4 MiB.
   */
  @ParameterizedTest
  @CsvSource({
    "nodeHeap=629MiB, '1,000,000', 630",
    "replicas=3 flush=none;group duration=1999500ms, '2,000,000', 1259",
    "ratePerSecond=2000 duration=999s, '1,000,000', 630",
    "ratePerSecond=2000 duration=999s producers=2, '2,000,000', 1259",
    "ratePerSecond=2000 duration=999s recordBytes=64KiB, '2,000,000', 1259",
    "experiment=deployment, '1,000,000', 630"
  })
  void shouldStateTheHeapThatTheEntriesNeed(String keys, String entries, int mebibytes) {
    assertThat(check(MILLION + " " + keys).heap(GIB).orElseThrow().text())
        .contains("about " + entries + " entries need a nodeHeap of " + mebibytes + " MiB")
        .endsWith("raise nodeHeap, or lower ratePerSecond, duration or warmup");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nodeHeap=630MiB", "backend=isr", "ratePerSecond=10000 duration=399s"})
  void shouldAcceptALoadThatFitsTheHeap(String keys) {
    assertThat(check(MILLION + " " + keys).heap(GIB)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"log.retention.bytes=64MiB", "log.retention.ms=2min"})
  void shouldAcceptALoadWhoseRetainedPartFits(String retention) {
    LogGrowthCheck check = check(MILLION + " " + retention);

    assertThat(check.heap(GIB)).isEmpty();
    assertThat(check.disk(GIB / 4)).isEmpty();
  }

  /** The retained 900 MiB plus one segment of 16 MiB hold 937,984 records. */
  @Test
  void shouldNameTheRetentionKey() {
    LogGrowthCheck check = check(MILLION + " log.retention.bytes=900MiB");

    assertThat(check.heap(GIB).orElseThrow().text())
        .contains("937,984 entries", "lower log.retention.bytes");
    assertThat(check.disk(GIB).orElseThrow().text())
        .contains("about 2748 MiB", "lower log.retention.bytes");
    assertThat(check(MILLION).heap(GIB).orElseThrow().text()).contains("set log.retention.bytes");
    assertThat(check(MILLION + " backend=ratis flush=group").heap(GIB).orElseThrow().text())
        .doesNotContain("retention");
  }

  @Test
  void shouldCountEveryEmbeddedReplicaAgainstTheOwnHeap() {
    LogGrowthCheck check = check(MILLION + " topology=embedded");

    assertThat(check.heap(GIB).orElseThrow().text())
        .contains("3,000,000 entries need a heap in this JVM of 1889 MiB", "topology=processes");
    assertThat(check.heap(2 * GIB)).isEmpty();
  }

  @Test
  void shouldStateTheDiskThatAllReplicasNeed() {
    assertThat(check(MILLION).disk(2 * GIB).orElseThrow().text())
        .contains("need about 2930 MiB", "2048 MiB free", "work=DIR", "recordBytes");
    assertThat(check(MILLION).disk(3 * GIB)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft", "kafka"})
  void shouldWarnOfAFullDiskUnlessTheBackendHasRetention(String backend) {
    String keys = MILLION + " ratePerSecond=50000 duration=15min backend=" + backend;

    assertThat(check(keys).disk(64 * GIB).orElseThrow().text())
        .contains(backend + " would fill the disk", "set log.retention.bytes");
    assertThat(check(keys + " " + backend + ".log.retention.bytes=" + GIB).disk(64 * GIB))
        .isEmpty();
  }

  @Test
  void shouldAddUpTheClustersThatRunTogether() {
    assertThat(check(MILLION + " backend=isr;raft").disk(3 * GIB).orElseThrow().text())
        .contains("the disk that isr and raft share", "all replicas need about 5860 MiB");
  }

  @Test
  void shouldWarnOfAFullQuota() {
    String keys = MILLION + " backend=etcd flush=group recordBytes=4KiB etcd.quota-backend-bytes=";

    assertThat(check(keys + "2GiB").quota().orElseThrow().text())
        .contains("quota of 2048 MiB", "at least 3907 MiB", "raise etcd.quota-backend-bytes");
    assertThat(check(keys + "4GiB").quota()).isEmpty();
  }

  @Test
  void shouldAddUpTheRatesOfASweep() {
    // Each step lasts 500 s including its warm-up. One step runs at 500 appends a second, and one
    // at 1,000. The sweep's two bisection steps are also counted at 1,000, the highest rate.
    LogGrowthCheck check =
        check("preset=smoke backend=raft experiment=rate rates=500;1000 rateTime=499s");

    assertThat(check.heap(GIB).orElseThrow().text())
        .contains("1,750,000 entries", "lower rates, rateTime or rateSteps");
    assertThat(check.disk(GIB).orElseThrow().text()).contains("need about 5127 MiB");
  }

  @ParameterizedTest
  @EnumSource(Preset.class)
  void shouldNotWarnOfAPreset(Preset preset) {
    LogGrowthCheck check = check("preset=" + preset.label());

    assertThat(check.heap(GIB / 2)).isEmpty();
    assertThat(check.disk(8 * GIB)).isEmpty();
  }

  @Test
  void shouldNotWarnOfTheDefaultRun() {
    LogGrowthCheck check = check("seed=1");

    assertThat(check.heap(GIB / 2)).isEmpty();
    assertThat(check.disk(GIB)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan", "doctor"})
  void shouldWarnBeforeARun(String command) {
    SmallRun.of(
            command, temp, "backend=raft", "ratePerSecond=1000", "duration=30min", "recordBytes=64")
        .expect(ExitCode.FINE, "raft would exhaust the heap", "raise nodeHeap");
  }

  /**
   * Creates a check from the given keys. Lists use semicolons, and a later value of a key replaces
   * an earlier one.
   */
  private static LogGrowthCheck check(String keys) {
    Map<String, String> byKey = new LinkedHashMap<>();
    for (String key : keys.replace(';', ',').split(" ", -1)) {
      byKey.put(key.substring(0, key.indexOf('=')), key);
    }
    ConfigSources sources = new ConfigSources(null, Map.of(), List.copyOf(byKey.values()));
    return new LogGrowthCheck(
        PlanDraft.plan(new RunConfigReader(Lab.backends()).read(sources, null, note -> {})));
  }
}

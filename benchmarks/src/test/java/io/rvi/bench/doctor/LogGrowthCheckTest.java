package io.rvi.bench.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.cli.SmallRun;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Preset;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.ExitCode;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warnings about loads that outgrow the heap, the disk or a quota. */
@Tag("slow")
final class LogGrowthCheckTest {
  private static final long GIB = 1L << 30;

  /**
   * Settings for a run that makes a million appends of 1 KiB, including the preset's warm-up of 1
   * s.
   */
  private static final String MILLION =
      "preset=smoke backend=raft experiment=latency replicas=3 ratePerSecond=500 duration=1999s";

  @TempDir private Path temp;

  private static final String TIGHT = MILLION + " nodeHeap=64MiB";

  /** Two minutes in which a log grows by about 600 MiB. */
  private static final String RETAINED =
      "preset=smoke experiment=latency replicas=3 flush=none ratePerSecond=5000 duration=2min ";

  /** The guide's example of a long run. */
  private static final String LONG =
      "backend=raft experiment=latency replicas=3 flush=none saturation=0s recordBytes=100B"
          + " ratePerSecond=20000 duration=30min log.retention.bytes=512MiB";

  /**
   * The preset's warm-up of 1 s can add 5,000 entries. Above 10,000 a second, a long load sends
   * groups, each of which can fill a client's five requests in flight, and one more.
   */
  @ParameterizedTest
  @CsvSource({
    "seed=1, 1005000",
    "flush=none;group duration=1999500ms, 2005000",
    "ratePerSecond=2000 duration=999s, 2005000",
    "ratePerSecond=10000 duration=399s, 4005000",
    "ratePerSecond=24000 duration=999s, 7205000",
    "ratePerSecond=24000 duration=999s inFlight=1, 2405000",
    "ratePerSecond=24000 duration=999s producers=2, 14405000",
    "ratePerSecond=24000 duration=999s partitions=4, 24005000",
    "ratePerSecond=24000 duration=999s batchBytes=4KiB, 13205000",
    "ratePerSecond=24000 duration=999s recordBytes=64KiB, 24005000",
    "ratePerSecond=10 warmup=1000s duration=1000s, 5020000",
    "saturation=100s, 1505000",
    "experiment=deployment, 1005000"
  })
  void shouldStateTheHeapThatTheMostEntriesNeed(String keys, long entries) {
    assertThat(check(TIGHT + " saturation=0s " + keys).heap(GIB).orElseThrow().text())
        .contains(needs(entries, "a nodeHeap"))
        .endsWith("raise nodeHeap, or lower ratePerSecond, duration or warmup");
  }

  @Test
  void shouldAcceptExactlyTheHeapThatItNames() {
    String keys = MILLION + " saturation=0s nodeHeap=";
    long needed = mebibytes(1_005_000);

    assertThat(check(keys + needed + "MiB").heap(GIB)).isEmpty();
    assertThat(check(keys + (needed - 1) + "MiB").heap(GIB)).isPresent();
  }

  @Test
  void shouldNotWarnOfABackendWithoutAnIndexOnTheHeap() {
    assertThat(check(TIGHT + " backend=isr").heap(GIB)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"log.retention.bytes=64MiB", "log.retention.ms=2min"})
  void shouldAcceptALoadWhoseRetainedPartFits(String retention) {
    String keys = MILLION + " nodeHeap=" + Math.max(64, mebibytes(200_000)) + "MiB ";
    LogGrowthCheck check = check(keys + retention);

    assertThat(check(keys.strip()).heap(GIB)).isPresent();
    assertThat(check.heap(GIB)).isEmpty();
    assertThat(check.disk(any -> GIB / 4)).isEmpty();
  }

  /** The retained 900 MiB plus one segment of 16 MiB hold 937,984 records. */
  @Test
  void shouldNameTheRetentionKey() {
    LogGrowthCheck check = check(TIGHT + " saturation=0s log.retention.bytes=900MiB");

    assertThat(check.heap(GIB).orElseThrow().text())
        .contains("942,984 entries", "lower log.retention.bytes");
    assertThat(check.disk(any -> GIB).orElseThrow().text())
        .contains("about 2748 MiB", "lower log.retention.bytes");
    assertThat(check(TIGHT).heap(GIB).orElseThrow().text()).contains("set log.retention.bytes");
    assertThat(check(TIGHT + " backend=ratis flush=group").heap(GIB).orElseThrow().text())
        .doesNotContain("retention");
  }

  /**
   * Retention keeps 528 MiB, or 276.8 s of 1,250 groups of six entries. The warm-up's closed loop
   * adds to these 2,076,180 entries.
   */
  @Test
  void shouldWarnIfTheIndexCanFillBeforeRetentionDeletesAnything() {
    assertThat(
            check(LONG + " nodeHeap=" + mebibytes(2_076_180) + "MiB")
                .heap(GIB)
                .orElseThrow()
                .text())
        .contains("its retention keeps too much", "lower log.retention.bytes, raise nodeHeap");
    assertThat(check(LONG + " nodeHeap=" + mebibytes(2_300_000) + "MiB").heap(GIB)).isEmpty();
  }

  /** Each partition retains a segment beyond its limit. */
  @ParameterizedTest
  @CsvSource({
    "seed=1, false",
    "nodeHeap=128MiB, true",
    "log.retention.bytes=4GiB, true",
    "raft.raft.server.log.segment.size.max=128MiB, false",
    "raft.raft.server.log.segment.cache.num.max=20, false",
    "partitions=24 log.retention.bytes=8MiB, false",
    "partitions=48 log.retention.bytes=8MiB, true"
  })
  void shouldWarnOfTheGuidesExampleOnlyIfItsPackedIndexCanFill(String keys, boolean warns) {
    assertThat(check(LONG + " " + keys).heap(GIB).isPresent()).isEqualTo(warns);
  }

  @Test
  void shouldCountEveryEmbeddedReplicaAgainstTheOwnHeap() {
    LogGrowthCheck check = check(TIGHT + " saturation=0s topology=embedded");
    long needed = mebibytes(3_015_000) << 20;

    assertThat(check.heap(needed - (1 << 20)).orElseThrow().text())
        .contains(needs(3_015_000, "a heap in this JVM"), "topology=processes");
    assertThat(check.heap(needed)).isEmpty();
  }

  private static String needs(long entries, String heap) {
    return String.format(
        Locale.ROOT, "up to %,d entries need %s of %d MiB", entries, heap, mebibytes(entries));
  }

  /** The entries may use two thirds of the heap beyond 16 MiB. */
  private static long mebibytes(long entries) {
    return 16
        + (long) Math.ceil(1.5 * entries * Lab.backend("raft").heapBytesPerEntry() / (1 << 20));
  }

  @Test
  void shouldStateTheDiskThatAllReplicasNeed() {
    assertThat(check(MILLION).disk(any -> 2 * GIB).orElseThrow().text())
        .contains("need about 2930 MiB", "2048 MiB free", "work=DIR", "recordBytes");
    assertThat(check(MILLION).disk(any -> 3 * GIB)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft", "kafka"})
  void shouldWarnOfAFullDiskUnlessTheBackendHasRetention(String backend) {
    String keys = MILLION + " ratePerSecond=50000 duration=15min backend=" + backend;

    assertThat(check(keys).disk(any -> 64 * GIB).orElseThrow().text())
        .contains(backend + " would fill the disk", "set log.retention.bytes");
    assertThat(check(keys + " " + backend + ".log.retention.bytes=" + GIB).disk(any -> 64 * GIB))
        .isEmpty();
  }

  @Test
  void shouldAddUpTheClustersThatRunTogether() {
    assertThat(check(MILLION + " backend=isr;raft").disk(any -> 3 * GIB).orElseThrow().text())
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
        check(
            "preset=smoke backend=raft experiment=rate rates=500;1000 rateTime=499s nodeHeap=64MiB");

    assertThat(check.heap(GIB).orElseThrow().text())
        .contains("1,755,000 entries", "lower rates, rateTime or rateSteps");
    assertThat(check.disk(any -> GIB).orElseThrow().text()).contains("need about 5127 MiB");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backend=isr;raft;kafka log.retention.bytes=128MiB | kafka | log.segment.bytes and kafka.log.retention.check.interval.ms
          backend=kafka log.retention.bytes=128MiB log.segment.bytes=16MiB | kafka | kafka.log.retention.check.interval.ms
          backend=kafka kafka.log.retention.minutes=1 log.retention.check.interval.ms=1s | kafka | log.segment.bytes
          backend=kafka log.retention.bytes=1MiB log.roll.ms=1s log.retention.check.interval.ms=1s duration=20s | kafka | kafka.log.initial.task.delay.ms
          backend=isr;raft log.retention.ms=30s ratePerSecond=500 | isr | log.segment.bytes
          backend=isr log.retention.bytes=16MiB partitions=8 | isr | log.segment.bytes
          backend=raft log.retention.bytes=1MiB ratePerSecond=100 | raft | raft.server.log.segment.size.max
          backend=raft log.retention.bytes=1MiB request.deadline=90s | raft | request.deadline
          """)
  void shouldNameTheKeysThatKeepRetentionFromDeleting(String keys, String backend, String named) {
    assertThat(check(RETAINED + keys).retention())
        .singleElement()
        .asString()
        .startsWith(backend + " may delete nothing in a load of about ")
        .endsWith("; lower " + named);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "backend=isr;raft;kafka",
        "backend=ratis flush=group log.retention.bytes=1MiB",
        "backend=isr;raft;kafka log.retention.bytes=128MiB duration=15min",
        "backend=kafka log.retention.ms=30s log.roll.ms=10s log.retention.check.interval.ms=5s",
        "backend=isr;raft;kafka log.retention.bytes=128MiB log.segment.bytes=16MiB"
            + " kafka.log.retention.check.interval.ms=5s"
      })
  void shouldNotWarnOfARetentionThatDeletesOrIsAbsent(String keys) {
    assertThat(check(RETAINED + keys).retention()).isEmpty();
  }

  @Test
  void shouldSayOnceThatALoadStaysWithinTheLimit() {
    assertThat(check(RETAINED + "backend=isr;raft;kafka log.retention.hours=2").retention())
        .singleElement()
        .asString()
        .startsWith("isr, kafka and raft may delete nothing")
        .contains("stays within log.retention.ms");
  }

  @ParameterizedTest
  @EnumSource(Preset.class)
  void shouldNotWarnOfAPreset(Preset preset) {
    LogGrowthCheck check = check("preset=" + preset.label());

    assertThat(check.heap(GIB / 2)).isEmpty();
    assertThat(check.disk(any -> 8 * GIB)).isEmpty();
  }

  @Test
  void shouldNotWarnOfTheDefaultRun() {
    LogGrowthCheck check = check("seed=1");

    assertThat(check.heap(GIB / 2)).isEmpty();
    assertThat(check.disk(any -> GIB)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan", "doctor"})
  void shouldWarnBeforeARun(String command) {
    SmallRun.of(
            command, temp, "backend=raft", "ratePerSecond=1000", "duration=10h", "recordBytes=32")
        .expect(ExitCode.FINE, "raft may exhaust the heap", "raise nodeHeap");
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
    return LogGrowthCheck.of(
        PlanDraft.plan(new RunConfigReader(Lab.backends()).read(sources, null, note -> {})));
  }
}

package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.jmh.ClusterParams;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a configuration file, environment variables and JMH's options are combined. */
@Tag("slow")
final class JmhOptionsTest {
  private final List<String> warnings = new ArrayList<>();

  @TempDir private Path directory;

  @Test
  void shouldPreferExplicitParametersToVariablesAndVariablesToTheFile() throws Exception {
    JmhOptions options =
        options(
            "backend: isr\nreplicas: 2\nrecordBytes: 2KiB",
            Map.of("RVI_BACKEND", "raft", "RVI_REPLICAS", "4"),
            "AppendLatency -p replicas=1,5");

    assertThat(options.getParameter("recordBytes").get()).containsExactly("2048");
    assertThat(options.getParameter("backend").get()).containsExactly("raft");
    assertThat(options.getParameter("replicas").get()).containsExactly("1", "5");
    assertThat(options.getParameter("flush").hasValue()).isFalse();
    assertThat(warnings)
        .satisfiesExactly(
            warning -> assertThat(warning).endsWith("overridden by environment RVI_BACKEND"),
            warning -> assertThat(warning).endsWith("overridden by environment RVI_REPLICAS"));
  }

  @Test
  void shouldGiveEachBackendItsOwnSettings() throws Exception {
    String retry = "raft.server.log.appender.retry.policy";
    JmhOptions options =
        options(
            "linger: 1ms\nisr.min.insync.replicas: 2\nraft." + retry + ": 1ms,10",
            Map.of(),
            "-p settings=linger=2ms");

    assertThat(settings(options, "isr"))
        .isEqualTo(Map.of("linger", "2ms", "min.insync.replicas", "2"));
    assertThat(settings(options, "raft")).isEqualTo(Map.of("linger", "2ms", retry, "1ms,10"));
  }

  @Test
  void shouldSweepAListedMinIsrUnlessAParameterSetsIt() throws Exception {
    String yaml = "backend: isr, kafka, raft\nmin.insync.replicas: [3, 2]";
    String both = "isr:min.insync.replicas=%1$d;kafka:min.insync.replicas=%1$d";

    assertThat(options(yaml, Map.of(), "-f 1").getParameter("settings").get())
        .containsExactly(both.formatted(2), both.formatted(3));
    assertThat(options(yaml, Map.of(), "-p settings=linger=1ms").getParameter("settings").get())
        .containsExactly(both.formatted(2) + ";linger=1ms", both.formatted(3) + ";linger=1ms");
    JmhOptions single = options(yaml, Map.of(), "-p settings=min.insync.replicas=1");
    assertThat(single.getParameter("settings").get()).hasSize(1);
    assertThat(settings(single, "kafka")).isEqualTo(Map.of("min.insync.replicas", "1"));
    assertThat(warnings).noneMatch(warning -> warning.contains("differ"));
  }

  @Test
  void shouldWarnIfTheBackendsDifferInMinIsr() throws Exception {
    options("backend: isr, kafka\nisr.min.insync.replicas: 2", Map.of(), "-f 1");

    assertThat(warnings).singleElement().asString().contains("(isr 2, kafka 1)");
  }

  @Test
  void shouldPassNativeKeysOnlyToTheirBackend() throws Exception {
    JmhOptions options =
        options(
            "backend: isr, kafka\nkafka.num.io.threads: 4\nkafka.broker.rack: 'a=b: c'",
            Map.of("RVI_KAFKA_NUM_NETWORK_THREADS", "2"),
            "-p settings=kafka.producer.compression.type=lz4");

    assertThat(settings(options, "kafka"))
        .isEqualTo(
            Map.of(
                "num.io.threads", "4",
                "broker.rack", "a=b: c",
                "num.network.threads", "2",
                "producer.compression.type", "lz4"));
    assertThat(settings(options, "isr")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "kafka.num.io.thread=4, num.io.thread, did you mean num.io.threads?",
    "num.io.thread=4, num.io.thread, no such key",
    "num.io.threads=many, num.io.threads, Not a number",
    "kafka.log.dirs=data, log.dirs, remove the key",
    "kafka:producer.acks=1, producer.acks, remove the key"
  })
  void shouldRejectANativeKeyBeforeAnyFork(String setting, String key, String remedy) {
    assertThatThrownBy(() -> options("", Map.of(), "-p backend=kafka -p settings=" + setting))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(key + ":", remedy);
  }

  @Test
  void shouldRejectANativeValueThatWouldAddASetting() {
    String yaml = "backend: kafka\nkafka.broker.rack: a;kafka:num.io.threads=1";

    assertThatThrownBy(() -> options(yaml, Map.of(), "-f 1"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("kafka.broker.rack", "semicolon");
  }

  @Test
  void shouldWarnOfEverythingThatHasNoEffect() throws Exception {
    options("slowTime: 5s\nisr.linger: 1ms", Map.of(), "AppendLatency -p backend=raft");

    assertThat(warnings)
        .satisfiesExactly(
            warning -> assertThat(warning).contains("slowTime (file", "not used by JMH"),
            warning -> assertThat(warning).contains("isr.linger (file", "not selected"));
  }

  @Test
  void shouldRejectAnUnknownBackendAndAMissingOrSecondFile() {
    assertThatThrownBy(() -> options("replicas: 1", Map.of("RVI_BACKEND", "rafft"), "-f 1"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("RVI_BACKEND", "did you mean raft");
    assertThatThrownBy(() -> options("replicas: 1", Map.of(), "--config=other.yaml"))
        .hasMessageContaining("exactly one file");
    assertThatThrownBy(() -> JmhOptions.removeFile(new ArrayList<>(List.of("-c"))))
        .hasMessageContaining("exactly one file");
  }

  @Test
  void shouldLetAnExplicitWarmUpReplaceTheAutomaticOne() throws Exception {
    String limit = "warmUpMaxSeconds";

    assertThat(options("replicas: 1", Map.of(), "-f 1").getParameter(limit).hasValue()).isFalse();
    assertThat(options("replicas: 1", Map.of(), "-wi 1").getParameter(limit).get())
        .containsExactly("0");
    assertThat(
            options("replicas: 1", Map.of(), "AppendLatency -w 1 -p " + limit + "=9")
                .getParameter(limit)
                .get())
        .containsExactly("9");
  }

  @ParameterizedTest
  @CsvSource({
    "recordBytes, 1KiB, 1024",
    "recordBytes, 100, 100",
    "flush, Group, group",
    "backend, Raft, raft",
    "ratePerSecond, 1_000, 1000",
    "seconds, 1.5min, 90",
    "warmUpSeconds, -1, -1",
    "resumeMaxMs, 2s, 2000",
    "event, follower-kill, FOLLOWER_KILL",
    "consistency, linearizable, LINEARIZABLE",
    "settings, linger=1ms, linger=1ms",
    "settings, linger.ms=5, linger=5ms",
    "settings, isr.min.insync.replicas=2, isr:min.insync.replicas=2",
    "settings, isr:min.insync.replicas=2, isr:min.insync.replicas=2",
    "settings, raft.server.write.byte-limit=8MB, raft:raft.server.write.byte-limit=8MiB"
  })
  void shouldTakeTheSpellingsOfARun(String name, String typed, String passed) throws Exception {
    for (String option : List.of(" -p ", " -p")) {
      JmhOptions options = options("", Map.of(), "jmh" + option + name + "=" + typed);

      assertThat(options.getParameter(name).get()).containsExactly(passed);
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldValidateEveryParameterAndKeepItsDefaults() throws Exception {
    new Selection(new JmhOptions(List.of("jmh")))
        .defaults()
        .forEach(
            (name, values) -> {
              assertThat(values)
                  .allMatch(text -> ParameterValues.normalize(name, text, text, "").equals(text));
              assertThatThrownBy(() -> options("", Map.of(), "jmh -p " + name + "=~wrong"))
                  .hasMessageStartingWith("-p " + name + ": ");
            });
  }

  @Test
  void shouldWarnThatJvmOptionsReachOnlyTheClient() throws Exception {
    options("", Map.of(), "AppendLatency -t 2 -jvmArgs -Xmx2g");

    assertThat(warnings).singleElement().asString().contains("-jvmArgs reaches only the client");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AppendThroughput -bm sample                              | takes to queue
          AppendThroughput -bm avgt                                | takes to queue
          AppendThroughput -bm all -foe false                      | takes to queue
          AppendThroughput -bm ss -p depth=1                       | takes to queue
          AppendThroughput -bm sample -p depth=1,2                 | takes to queue
          AppendThroughput -bm sample -p depth=1 -p partitions=2   | takes to queue
          AppendThroughput -bm sample -p depth=1 -t 2              | takes to queue
          AppendThroughput -opi 100                                | would count 100 for every 1
          ReadLatency -bs 10                                       | would count 1 for every 10
          AppendLatency -bs 10 -opi 10                             | percentiles of batches
          FailuresTolerated -bm avgt                               | remove -bm
          OpenLoopLatency -bs 2                                    | replace -bs
          Failover -tg 2                                           | exactly one thread
          Failover -bs 2                                           | replace -bs
          AppendLatency -prof gc -prof gc                          | given twice
          """)
  void shouldRefuseAnOptionThatFalsifiesAFigure(String line, String cause) {
    assertThatThrownBy(() -> options("", Map.of(), line))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(cause);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AppendLatency Read -bm all -tu ms -t 2",
        "AppendLatency -bm ss -bs 100 -opi 100",
        "AppendThroughput -bm thrpt -bs 1 -opi 1 -wbs 5 -si false",
        "AppendThroughput -bm sample,avgt -p depth=1",
        "AppendLatency -p backend=isr -f 0 -foe false",
        "LatencyByReplicas AgainstFloor -bs 2",
        "FailuresTolerated -bm ss -opi 5 -wi 1 -wf 1 -wm BULK -gc true -f 0"
      })
  void shouldAcceptAnOptionThatKeepsFiguresTrue(String line) throws Exception {
    options("", Map.of(), line);

    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"FailuresTolerated -f 0", "AppendLatency -wm BULK_INDI"})
  void shouldFailOnTheFirstErrorIfCombinationsShareAJvm(String line) throws Exception {
    JmhOptions options = options("", Map.of(), line + " -foe false");

    assertThat(warnings).singleElement().asString().contains("-foe false is ignored");
    assertThat(options.shouldFailOnError().get()).isTrue();
    assertThat(new GivenOptions(options, null).arguments()).doesNotContain("-foe");
  }

  @Test
  void shouldNameNoOtherJvmIfNothingIsForked() throws Exception {
    JmhOptions options = options("", Map.of(), "AppendLatency -f 0 -jvm other -jvmArgs -Xint");

    assertThat(warnings).singleElement().asString().contains("no effect with -f 0");
    assertThat(options.getJvm().hasValue()).isFalse();
    assertThat(new GivenOptions(options, null).cited()).containsExactly("-f 0");
  }

  @Test
  void shouldExpandTheHomeDirectoryInPaths() throws Exception {
    JmhOptions options =
        options("", Map.of("HOME", "/home/user"), "-jvm ~/jdk/bin/java -o ~/log -rff ~/out.json");

    assertThat(options.getJvm().get()).isEqualTo("/home/user/jdk/bin/java");
    assertThat(options.outputFiles())
        .containsExactly(Path.of("/home/user/log"), Path.of("/home/user/out.json"));
  }

  @Test
  void shouldOnlyWarnOfAnImpossibleClusterInASweep() throws Exception {
    options("isr.min.insync.replicas: 2", Map.of(), "-p replicas=1,3");

    assertThat(warnings).singleElement().asString().contains("2 exceeds replicas 1");
  }

  @Test
  void shouldSelectLatencyByReplicasUnlessABenchmarkIsNamedOrListed() throws Exception {
    assertThat(new JmhOptions(List.of("-f", "3")).getIncludes())
        .containsExactly("LatencyByReplicas", "FailuresTolerated");
    assertThat(new JmhOptions(List.of("Read")).getIncludes()).containsExactly("Read");
    assertThat(new JmhOptions(List.of("-lp")).getIncludes()).isEmpty();
  }

  @Test
  void shouldSetParametersFromAWorkloadFileUnlessTheyAreExplicit() throws Exception {
    String workload = "OpenLoopLatency -p workload=src/main/resources/examples/workload.yaml";

    JmhOptions options =
        options("backend: isr\nproducers: 3", Map.of(), workload + " -p ratePerSecond=30000");

    assertThat(
            List.of(
                "partitions", "producers", "consumers", "recordBytes", "ratePerSecond", "seconds"))
        .map(name -> String.join(",", options.getParameter(name).get()))
        .containsExactly("6", "3", "2", "512", "30000", "60");
    assertThat(warnings)
        .map(warning -> warning.replaceFirst(".*: ", ""))
        .containsExactly("overridden by producers", "overridden by -p ratePerSecond");
  }

  @Test
  void shouldSkipOrRefuseAnImpossibleWorkload() throws Exception {
    options("consumers: 2", Map.of(), "OpenLoopLatency -p partitions=1,4");
    assertThat(warnings).anyMatch(one -> one.startsWith("OpenLoopLatency skips consumers=2"));
    assertThatThrownBy(() -> options("consumers: 2", Map.of(), "OpenLoopLatency -p partitions=1"))
        .hasMessageContaining("2 exceeds partitions, 1");
    assertThatThrownBy(
            () -> options("", Map.of(), "OpenLoopLatency -p partitions=4 -p operation=read"))
        .hasMessageContaining("apply only to append");
  }

  @ParameterizedTest
  @CsvSource({
    "OpenLoopLatency -p ratePerSecond=1000 -p seconds=20000, lower ratePerSecond",
    "OpenLoopLatency -p ratePerSecond=10 -p warmUpSeconds=3600, lower ratePerSecond",
    "OpenLoopLatency -p ratePerSecond=200000 -p partitions=50, lower ratePerSecond",
    "OpenLoopLatency -p ratePerSecond=200000 -p settings=batchBytes=1KiB, lower ratePerSecond",
    "'LatencyByReplicas -p replicas=1,3,5 -p ratePerSecond=1000 -p seconds=7200', raise nodeHeap",
    "SaturationAgainstFloor -p seconds=3600 -p settings=log.retention.bytes=0B, lower seconds",
    "AppendThroughput -i 60 -r 60, lower -i",
    "AppendLatency -i 100000 -r 60 -p topology=embedded, -jvmArgs"
  })
  void shouldWarnOfALoadThatWouldFillTheHeapOfRaft(String line, String remedy) throws Exception {
    options("", Map.of(), line);

    assertThat(warningsOnAnyDisk())
        .singleElement()
        .asString()
        .contains("raft may exhaust the heap", remedy);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-p backend=raft",
        "OpenLoopLatency -p ratePerSecond=1000",
        "OpenLoopLatency -p ratePerSecond=100000 -p seconds=86400 -p settings=log.retention.bytes=64MiB",
        "OpenLoopLatency -p ratePerSecond=1000 -p seconds=1000 -p backend=isr",
        "OpenLoopLatency -p ratePerSecond=1000 -p seconds=1000 -p operation=read",
        "ReadThroughput -i 20 -r 60"
      })
  void shouldNotWarnOfALoadThatFitsTheHeap(String line) throws Exception {
    options("", Map.of(), line);

    assertThat(warningsOnAnyDisk()).isEmpty();
  }

  @Test
  void shouldWarnOfALoadThatWouldFillAnyDiskUnlessItHasRetention() throws Exception {
    String line =
        "OpenLoopLatency -p backend=isr -p ratePerSecond=20000 -p seconds=86400 -p recordBytes=";

    options("log.retention.ms: 30s", Map.of(), line + "32");
    assertThat(warnings).isEmpty();

    options("", Map.of(), line + "1MiB");
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("would fill the disk", "set log.retention.bytes");
  }

  @Test
  void shouldPreferKafkasOwnKeyToAPlainOne() throws Exception {
    String settings = "kafka.log.retention.bytes=1073741824;log.retention.bytes=64MiB";

    JmhOptions options =
        options("", Map.of(), "Failover -p backend=isr,kafka -p settings=" + settings);

    assertThat(options.getParameter("settings").get())
        .containsExactly("kafka:log.retention.bytes=1073741824;isr:log.retention.bytes=64MiB");
  }

  /** The warnings apart from that of a full disk, which depends on the machine. */
  private List<String> warningsOnAnyDisk() {
    return warnings.stream().filter(text -> !text.contains("would fill the disk")).toList();
  }

  private JmhOptions options(String yaml, Map<String, String> environment, String line)
      throws Exception {
    List<String> arguments = new ArrayList<>(List.of(line.split(" ", -1)));
    arguments.addAll(
        List.of("-c", Files.writeString(directory.resolve("run.yaml"), yaml).toString()));
    Path file = JmhOptions.removeFile(arguments);
    JmhOptions options = new JmhOptions(arguments);
    warnings.addAll(options.configure(file, environment, true));
    var unused = Preflight.plan(options, new Selection(options), warnings::add);
    return options;
  }

  private static Map<String, String> settings(JmhOptions options, String backend) {
    ClusterParams params = new ClusterParams();
    params.backend = backend;
    params.replicas = 3;
    params.recordBytes = 100;
    params.flush = "none";
    params.topology = "embedded";
    params.settings = options.getParameter("settings").get().iterator().next();
    return params.cell().settings();
  }
}

package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.Markers;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.run.StoredSettings;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants {@link Markers} in every input, and searches everything that rvi stores for them. */
@Tag("reference")
@Tag("slow")
final class PrivateValuesTest {
  /**
   * The keys whose paths must exist. Only {@code backendPath}, which loads code, gets no marker.
   */
  private static final List<String> PATHS = List.of("output", "work", "workload", "backendPath");

  private final Shell shell = new Shell();

  @TempDir private Path temp;

  @ParameterizedTest
  @ValueSource(strings = {"backend=isr,raft,kafka", "backend=etcd,mysql,ratis", "topology=hosts"})
  void shouldStoreNoTextOfAnyKey(String choice) throws IOException {
    // Planning connects to no host.
    String selection =
        choice.equals("topology=hosts")
            ? choice + " replicas=1 hosts=" + Markers.of("login") + "@" + Markers.of("host")
            : choice;
    Map<String, String> keys = planted(selection);
    RunConfig config = read(selection, keys);
    Path file = Files.writeString(temp.resolve("run.yaml"), yaml(keys));
    RunConfig fromFile =
        new RunConfigReader(Lab.backends())
            .read(new ConfigSources(file, Map.of(), options(selection)));

    assertThat(keys).containsKeys("outageEvents", "isr.storage.boot.token", "kafka.broker.rack");
    assertThat(
            Markers.in(
                StoredSettings.resolved(config)
                    + StoredSettings.input(StoredSettings.ofFiles(fromFile))
                    + StoredSettings.inJson(RunFiles.write(PlanDraft.plan(config).plan()))))
        .isEmpty();
  }

  @Test
  void shouldStoreTheSettingsThatAReaderNeeds() throws IOException {
    Path file =
        Files.writeString(
            temp.resolve("run.yaml"),
            """
            backend: kafka, raft
            allow: compression
            replicas: [1, 3]
            linkDelay: uniform(1ms, 5ms)
            faults: [{fault: kill, at: 1s, for: 1s}]
            num.io.threads: 4
            kafka: {producer.compression.type: lz4, min.insync.replicas: 1}
            raft.raft.server.log.appender.retry.policy: 1ms,5,50ms,100
            """);
    String plan = shell.run(ExitCode.FINE, "plan", "--json", "-c", file);
    RunConfig config =
        new RunConfigReader(Lab.backends()).read(new ConfigSources(file, Map.of(), List.of()));

    Files.writeString(file, StoredSettings.input(StoredSettings.ofFiles(config)));

    assertThat(plan).contains("lz4", "1ms,5,50ms,100").doesNotContain("<hidden>");
    assertThat(Files.readString(file)).contains("fault", "kill").doesNotContain("<hidden>");
    assertThat(shell.run(ExitCode.FINE, "plan", "--json", "-c", file)).isEqualTo(plan);
  }

  @Test
  @Tag("clusters")
  void shouldLeaveNoMarkerInTheFilesOfARun() throws Exception {
    // Neither backend uses ZooKeeper, so nothing connects to the address in that key.
    Path file = configuration("backend=raft,kafka");

    rvi(
        "run --preset smoke -P backend=raft,kafka -P replicas=1 -P experiment=latency"
            + (" -P saturation=0ms -c " + file));

    Bundle bundle = searchBundle();
    assertThat(bundle.read("config/servers-1.json")).contains("broker.rack=<hidden>");
    assertThat(bundle.read("config/input.yaml")).contains("# work: <hidden>", "recordBytes");
    assertThat(bundle.files("raw/")).anyMatch(name -> name.endsWith(".gz"));
  }

  @Test
  void shouldLeaveNoMarkerInTheFilesOfAJmhRun() throws Exception {
    // JMH refuses this key before it writes any file.
    Path file = configuration("backend=isr", "zookeeper");
    String token = "isr:storage.boot.token=" + home().resolve("boot-");
    Path own = Files.createDirectories(output().resolve("own"));

    rvi(
        "jmh OpenLoopLatency -p backend=isr -p replicas=1 -p topology=embedded -f 1 -v EXTRA"
            + " -p seconds=1 -p warmUpSeconds=0 -p floorSeconds=0 -p ratePerSecond=10"
            + (" -p rawDir=" + own.resolve("raw"))
            + (" -p settings=" + token + Markers.of("first") + "," + token + Markers.of("second"))
            + (" -jvmArgsAppend -Dtyped=" + Markers.of("typed flag"))
            + (" -o " + own.resolve("jmh.log") + " -rf json -rff " + own.resolve("jmh.json"))
            + (" -c " + file));

    Bundle bundle = searchBundle();
    assertThat(List.of(own.resolve("jmh.json"), own.resolve("jmh.log")))
        .allSatisfy(
            one ->
                assertThat(Files.readString(one))
                    .contains("-Xss2m", "-javaagent:<hidden>", "-Dtyped=<hidden>")
                    .contains("token=<hidden-1>", "token=<hidden-2>"));
    assertThat(bundle.files("raw/jmh/")).filteredOn(name -> name.endsWith("/plan.json")).hasSize(2);
  }

  /** Checks the bundle, writes what other commands make of it, and searches all those files. */
  private Bundle searchBundle() throws IOException {
    Path bundle;
    try (Stream<Path> all = Files.list(output())) {
      bundle =
          all.filter(one -> Files.exists(one.resolve("manifest.json"))).findAny().orElseThrow();
    }
    shell.run(ExitCode.FINE, "verify", bundle);
    shell.run(ExitCode.FINE, "compare", bundle, bundle);
    shell.run(ExitCode.FINE, "report", bundle, "--to", output().resolve("report"));
    Markers.assertNoneIn(output());
    return Bundle.open(bundle);
  }

  private Path home() {
    return temp.resolve(Markers.of("home"));
  }

  private Path output() {
    return home().resolve(Markers.of("output"));
  }

  private Path configuration(String selection, String... without) throws IOException {
    Path home = Files.createDirectories(home());
    Map<String, String> keys = planted(selection);
    List.of(without).forEach(keys::remove);
    keys.put("output", output().toString());
    keys.put("work", Markers.of("work"));
    String workload = "name: %s\npayloadFile: %s\nmessageSize: 100\n";
    keys.put(
        "workload",
        Files.writeString(
                home.resolve("load.yaml"),
                workload.formatted(Markers.of("workload name"), Markers.of("payload")))
            .toString());
    // The environment overrides this value, so rvi never checks it.
    keys.put("seed", Markers.of("overridden"));
    return Files.writeString(
        home.resolve("run.yaml"), "# " + Markers.of("comment") + "\n" + yaml(keys));
  }

  private static String yaml(Map<String, String> keys) {
    return keys.entrySet().stream()
        .map(key -> key.getKey() + ": " + key.getValue() + "\n")
        .collect(Collectors.joining());
  }

  /** Returns a marker for every key of rvi and its backends that accepts one. */
  private static Map<String, String> planted(String selection) {
    List<String> keys =
        new ArrayList<>(
            Experiments.runKeys().stream()
                .filter(PrivateValuesTest::takesText)
                .map(Setting::key)
                .toList());
    keys.removeAll(PATHS);
    keys.remove("backend");
    for (LogBackend backend : Lab.backends()) {
      // The command's JVM lacks the backends that the tests define.
      if (backend.getClass().getName().startsWith("io.rvi.bench.")) {
        continue;
      }
      backend.settings().stream()
          .filter(PrivateValuesTest::takesText)
          .map(setting -> setting.isPassThrough() ? "broker.rack" : setting.key())
          .forEach(key -> keys.add(backend.name() + "." + key));
    }
    Map<String, String> planted = new TreeMap<>();
    for (String key : keys) {
      Stream.of(Markers.of(key), Markers.of(key) + ".invalid:2181")
          .filter(text -> isAccepted(selection, key, text))
          .findFirst()
          .ifPresent(text -> planted.put(key, text));
    }
    return planted;
  }

  private static boolean takesText(Setting<?> key) {
    Object value = key.type().parse(key.defaultText());
    return value instanceof String
        || (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance));
  }

  private static boolean isAccepted(String selection, String key, String text) {
    try {
      return !PlanDraft.plan(read(selection, Map.of(key, text))).trials().isEmpty();
    } catch (ConfigException refused) {
      return false;
    }
  }

  private static List<String> options(String selection) {
    return List.of((selection + " experiment=latency").split(" "));
  }

  private static RunConfig read(String selection, Map<String, String> keys) {
    List<String> all = new ArrayList<>(options(selection));
    keys.forEach((key, text) -> all.add(key + "=" + text));
    return new RunConfigReader(Lab.backends()).read(new ConfigSources(null, Map.of(), all));
  }

  /** Runs a command in a JVM of its own, which inherits the flags of the environment. */
  private void rvi(String arguments) throws Exception {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.endsWith("test-classes") && !entry.contains("kafka-clients"))
            .collect(Collectors.joining(File.pathSeparator));
    ProcessBuilder builder =
        new ProcessBuilder(
            ProcessHandle.current().info().command().orElse("java"),
            "-XX:TieredStopAtLevel=1",
            "-Djmh.ignoreLock=" + Boolean.getBoolean("jmh.ignoreLock"),
            "-cp",
            classPath,
            Main.class.getName());
    builder.command().addAll(List.of(arguments.split(" ")));
    builder.environment().putAll(Markers.environment(temp));
    builder.environment().put("RVI_SEED", "1");
    Path log = temp.resolve("terminal.log");
    Process process =
        builder
            .directory(temp.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      process.waitFor();
      assertThat(process.exitValue()).as(Files.readString(log)).isEqualTo(ExitCode.FINE);
    } finally {
      process.destroy();
    }
  }
}

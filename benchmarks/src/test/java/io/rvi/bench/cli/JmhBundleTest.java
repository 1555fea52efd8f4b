package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Reports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code rvi jmh} on embedded nodes, and the commands that read its bundle. */
@Tag("slow")
final class JmhBundleTest {

  private static final String APPENDS = "AppendLatency -p replicas=1 -f 0 -wi 0 -i 1 -r 100ms";

  @TempDir private Path temp;

  @Test
  @Tag("thorough")
  void shouldCiteAPairedRatioThatAForkMeasured() throws IOException {
    // At this rate, each turn's last append has 100 ms to end. A busy machine needs that long, and
    // a design that misses its rate has no latency.
    Typed run =
        jmh(
            "LatencyByReplicas -p backend=isr,memory -p replicas=1,2 -p ratePerSecond=10 -p seconds=6"
                + " -p warmUpSeconds=0 -f 1 -p rawDir="
                + temp.resolve("raw"));
    Bundle bundle = bundle(run);
    String id =
        BundleText.key(bundle) + "#jmh/memory-n2-none-1024/LatencyByReplicas.p50.against-isr";

    assertThat(run.err())
        .contains("Expected duration: ", "To quote this table: ")
        .endsWith(" cite " + bundle.directory() + "\n");
    assertThat(run.out()).contains("Median latency relative to isr", "all nodes in one JVM");
    JsonNode own = Json.parse(bundle.read("raw/jmh.json"));
    assertThat(own).hasSize(1);
    JsonNode figure = Typed.rvi("show", id, "--json", "-o", output()).json();
    assertThat(figure.path("value").asDouble())
        .isCloseTo(
            own.at("/0/secondaryMetrics/memory.n2.p50.against-isr/score").asDouble(),
            withinPercentage(0.001));
    assertThat(figure.path("raw").findValuesAsString("path"))
        .contains("raw/jmh.json")
        .anyMatch(path -> path.endsWith("/f00/memory-n2-none-1024/latency.csv.gz"));
    assertThat(succeed("verify", bundle.directory().toString())).contains(bundle.id());
    assertThat(succeed("cite", id))
        .contains(id, "1 trial on 1 cluster", "relative to isr (averaged over forks)")
        .contains("all nodes in one JVM", "(do not cite)")
        .doesNotContain("Seconds=");
    assertThat(succeed("show", bundle.id(), "--all")).contains("Median latency (10 appends/s)");
    assertThat(Reports.markdown(bundle))
        .contains(
            "Median latency relative to isr", "./rvi jmh LatencyByReplicas -p backend=isr,memory")
        .contains("Median latency (10 appends/s) |")
        .doesNotContain("Not answered by this run");
  }

  @Test
  void shouldCountFailuresAndTimeTheDelayedLinksIfNoBenchmarkIsNamed() throws IOException {
    Bundle bundle =
        bundle(
            jmh(
                "-p backend=isr -p replicas=2 -p flush=none -p ratePerSecond=20 -p seconds=5"
                    + " -p partitions=2 -p arrivals=poisson -p roundTrip=40ms -p warmUpSeconds=3"
                    + " -f 1 -p rawDir="
                    + temp.resolve("raw")));

    Map<String, CitedFigure> figures =
        bundle.figures().stream()
            .filter(one -> one.id().cell().equals("isr-n2-none-1024"))
            .collect(Collectors.toMap(one -> one.id().metric(), one -> one));
    assertThat(figures)
        .hasEntrySatisfying(
            "FailuresTolerated.writesResumeAfter", one -> assertThat(one.value()).isEqualTo(1))
        // A busy machine can only lengthen a round trip.
        .hasEntrySatisfying(
            "LatencyByReplicas.p50", one -> assertThat(one.value()).isGreaterThan(40));
    assertThat(succeed("verify", bundle.directory().toString())).contains(bundle.id());
  }

  @Test
  @Tag("thorough")
  void shouldKeepTheOtherLatenciesIfOneDesignMissesTheRate() throws IOException {
    // One append at a time, with a round trip each, cannot reach 10 a second on two replicas.
    Bundle bundle =
        bundle(
            jmh(
                "LatencyByReplicas -p backend=isr -p replicas=1,2 -p ratePerSecond=10 -p seconds=6"
                    + " -p roundTrip=250ms -p settings=inFlight=1;batchBytes=1B;failureDetection=3s -p warmUpSeconds=0"
                    + " -f 1 -p rawDir="
                    + temp.resolve("raw")));

    assertThat(bundle.figures())
        .filteredOn(one -> one.id().metric().equals("LatencyByReplicas.p50"))
        .map(one -> one.id().cell() + (one.value() == null ? " " + one.marks() : ""))
        .containsExactly("isr-n1-none-1024", "isr-n2-none-1024 [SATURATED]");
    assertThat(succeed("verify", bundle.directory().toString())).contains(bundle.id());
  }

  @Test
  void shouldShowVariedSettingsByTheirValues() throws IOException {
    Typed run = jmh(APPENDS + " -p backend=memory -p settings=linger=0ms,linger=5ms");
    Bundle bundle = bundle(run);

    assertThat(
            List.of(
                run.out(),
                succeed("cite", bundle.directory().toString()),
                succeed("show", bundle.directory().toString())))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("linger=0ms)", "linger=5ms)")
                    .doesNotContain("348f4709", "b23e6a8d"));
    String id = "#jmh/memory-n1-none-1024/AppendLatency.p50.settings=b23e6a8d";
    assertThat(succeed("cite", BundleText.key(bundle) + id)).contains(id);
  }

  @Test
  @Tag("thorough")
  void shouldKeepTheRecordingOfABenchmarkWithManyParameters() throws IOException {
    Path recordings = temp.resolve("recordings");
    Path file = Files.writeString(temp.resolve("run.yaml"), "duration: 1s\nwarmup: 0s");

    Typed run =
        jmh(
            ("OpenLoopLatency -p backend=memory -p replicas=1 -p floorSeconds=0 -p ratePerSecond=2 -f 1 -c "
                    + file)
                + (" -p rawDir=" + temp.resolve("raw") + " -prof jfr:dir=" + recordings));

    assertThat(bundle(run).read("config/command.txt"))
        .contains("-prof 'jfr:dir=<hidden>'", "seconds=1");
    try (Stream<Path> directories = Files.list(recordings)) {
      assertThat(directories)
          .singleElement()
          .satisfies(one -> assertThat(one.resolve("profile.jfr")).isNotEmptyFile())
          .asString()
          .contains("OpenLoopLatency", "backend-memory", "replicas-1");
    }
  }

  @Test
  void shouldNotStoreWhereRviIsInstalled() throws IOException {
    Path shared = temp.resolve("shared.json");
    Bundle bundle =
        bundle(
            jmh(
                APPENDS.replace("-f 0", "-f 1")
                    + " -p backend=memory -jvmArgsPrepend -Xss2m -jvmArgsAppend -Drvi.published=/home/someone"
                    + (" -rf json -rff " + shared)));

    assertThat(
            List.of(
                bundle.read("raw/jmh.json"),
                bundle.read("derived/jmh-scores.json"),
                bundle.read("config/command.txt"),
                Files.readString(shared)))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("-Xss2m")
                    .doesNotContain("someone", System.getProperty("java.home")));
  }

  @Test
  void shouldStateAShortWarmUpAndMarkItsThroughputAsCold() throws IOException {
    Path file = Files.writeString(temp.resolve("run.yaml"), "duration: 1s\nwarmup: 150ms");

    Typed run = jmh("AppendLatency -bm thrpt -p backend=memory -p replicas=1 -f 0 -c " + file);
    Bundle bundle = bundle(run);

    assertThat(run.err()).contains("cold JVMs: a warm-up of");
    assertThat(bundle.hasColdJvms()).isTrue();
    assertThat(succeed("cite", bundle.directory().toString()))
        .contains("measured in 5 iterations of 200 ms after 3 warm-up iterations of 50 ms")
        .containsPattern("† Not citable: .*measured on cold JVMs");
    String id = "#jmh/memory-n1-none-1024/AppendLatency.throughput";
    assertThat(succeed("cite", BundleText.key(bundle) + id))
        .contains("cold JVMs")
        .doesNotContain("C2 off");
    assertThat(succeed("verify", bundle.directory().toString())).contains(bundle.id());
  }

  @Test
  void shouldSuggestCitingAFigureThatWasMeasured() throws IOException {
    Bundle bundle = bundle(jmh(APPENDS + " -p backend=memory"));

    assertThat(Reports.markdown(bundle))
        .contains(
            "./rvi cite '" + BundleText.key(bundle) + "#jmh/memory-n1-none-1024/AppendLatency.");
  }

  @Test
  void shouldCompareTwoBundlesAndNameEqualSeriesEqually() throws IOException {
    Bundle first = bundle(jmh(APPENDS + " -p backend=memory"));
    Bundle second = bundle(jmh(APPENDS + " -p backend=memory -t 2"));

    assertThat(succeed("compare", first.id(), second.id(), "--all"))
        .contains("jmh.t: none against 2", "jmh/memory-n1-none-1024/AppendLatency.p50");
    assertThat(series(first))
        .hasSize(3)
        .isEqualTo(series(second))
        .noneMatch(name -> name.contains(temp.toString()));
    assertThat(
            first.read("config/resolved.json")
                + first.read("config/jmh.json")
                + first.read("config/command.txt"))
        .doesNotContain(temp.toString());
    assertThat(first.reasons()).contains("PREVIEW, fewer than 5 forks");
  }

  @Test
  void shouldWarnOfUnequalSettingsAndMarkTheResults() throws IOException {
    Typed run = jmh(APPENDS + " -p backend=isr,memory -p settings=isr:linger=2ms");
    Bundle bundle = bundle(run);

    assertThat(run.err()).contains("warning: parity: backends differ in", "linger (isr 2ms");
    assertThat(Json.parse(bundle.read("config/parity.json")).at("/linger/equal").asBoolean())
        .isFalse();
    assertThat(succeed("cite", BundleText.key(bundle) + "#jmh/isr-n1-none-1024/AppendLatency.p50"))
        .contains("DEGRADED PAIR", "linger");
  }

  @Test
  void shouldMeasureOnlyThePossibleCombinationsAndSaySoInTheTable() throws IOException {
    Path result = temp.resolve("result.json");
    Typed run =
        jmh(APPENDS + " -p backend=memory -p recordBytes=64,2MiB,128 -rf json -rff " + result);
    Bundle bundle = bundle(run);

    assertThat(List.of(bundle.read("raw/jmh.json"), Files.readString(result)))
        .allSatisfy(
            json ->
                assertThat(Json.parse(json).findValuesAsString("recordBytes"))
                    .containsExactly("64", "128"));
    assertThat(run.out()).containsOnlyOnce("memory skips recordBytes=2097152");
    assertThat(succeed("cite", bundle.directory().toString()))
        .containsOnlyOnce("memory was not run with recordBytes=2097152");
    assertThat(succeed("verify", bundle.directory().toString())).contains(bundle.id());
  }

  @Test
  void shouldLeaveNoBundleIfNothingWasMeasured() throws IOException {
    Typed run = jmh(APPENDS + " -p backend=memory -prof nonsense");

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.USAGE);
    assertThat(Path.of(output())).isEmptyDirectory();
  }

  @Test
  void shouldCompareFiguresInOneUnitWhateverJmhPrinted() throws IOException {
    Bundle first = bundle(jmh(APPENDS + " -p backend=memory"));
    Bundle second = bundle(jmh(APPENDS + " -p backend=memory -tu ms"));

    JsonNode printed = Json.parse(second.read("raw/jmh.json")).at("/0/primaryMetric");
    assertThat(printed.path("scoreUnit").asString()).isEqualTo("ms/op");
    assertThat(Stream.concat(first.figures().stream(), second.figures().stream()))
        .filteredOn(figure -> figure.id().experiment().equals("jmh"))
        .hasSize(6)
        .allMatch(figure -> figure.unit().equals("us"));
    String id = BundleText.key(second) + "#jmh/memory-n1-none-1024/AppendLatency.p50";
    assertThat(Typed.rvi("show", id, "--json", "-o", output()).json().path("value").asDouble())
        .isCloseTo(printed.at("/scorePercentiles/50.0").asDouble() * 1000, withinPercentage(0.001));
    assertThat(second.read("config/command.txt")).contains("-tu ms");
    assertThat(second.has("derived/jmh-visualizer.json")).isTrue();
    assertThat(succeed("verify")).contains(second.id());
  }

  @Test
  @Tag("thorough")
  void shouldNameTheJvmAndTheOptionsThatMeasured() throws IOException {
    // The machine may have only one JDK, so a wrapper script makes the current JDK report another
    // vendor.
    String java = ProcessHandle.current().info().command().orElseThrow();
    Path other =
        Files.writeString(
            temp.resolve("java"),
            """
            #!/bin/sh
            case $1 in
              -XshowSettings*) JAVA "$@" 2>&1 | sed 's/java.vm.vendor = .*/java.vm.vendor = Other/' ;;
              *) exec JAVA "$@" ;;
            esac
            """
                .replace("JAVA", "'" + java + "'"));
    assertThat(other.toFile().setExecutable(true)).isTrue();
    Bundle plain = bundle(jmh(APPENDS + " -p backend=memory"));

    Bundle bundle =
        bundle(
            jmh(
                APPENDS.replace("-f 0", "-f 1")
                    + " -p backend=memory -prof gc -jvmArgsAppend -Xss2m -jvm "
                    + other));

    assertThat(Json.parse(bundle.read("env/environment.json")).at("/jvm/vendor").asString())
        .isEqualTo("Other");
    assertThat(bundle.read("config/command.txt"))
        .contains("-jvm '<hidden>'", "-prof gc", "-jvmArgsAppend -Xss2m");
    String key = BundleText.key(bundle);
    for (String id : List.of(key, key + "#jmh/memory-n1-none-1024/AppendLatency.p50")) {
      assertThat(succeed("cite", id)).contains("by Other", "-prof gc", "-jvmArgsAppend -Xss2m");
    }
    assertThat(succeed("compare", plain.id(), bundle.id(), "--all"))
        .contains("jmh.jvm: none against Java", "jmh.prof: none against gc", "against -Xss2m");
  }

  private static List<String> series(Bundle bundle) throws IOException {
    return Json.parse(bundle.read("derived/jmh-scores.json"))
        .valueStream()
        .map(entry -> entry.path("benchmark").asString() + entry.path("params"))
        .toList();
  }

  private Typed jmh(String options) {
    String line =
        "jmh "
            + options
            + " -p flush=none -p topology=embedded -p dataDir="
            + temp.resolve("data")
            + " -p output="
            + output();
    return Typed.rvi(line.split(" ", -1));
  }

  private String succeed(String... arguments) {
    Typed typed =
        Typed.rvi(
            Stream.concat(Stream.of(arguments), Stream.of("-o", output())).toArray(String[]::new));
    assertThat(typed.code()).as(typed.out() + typed.err()).isZero();
    return typed.out();
  }

  private String output() {
    return temp.resolve("results").toString();
  }

  private static Bundle bundle(Typed run) throws IOException {
    assertThat(run.code()).as(run.err()).isZero();
    return Bundle.open(Path.of(run.out().lines().reduce("", (earlier, later) -> later)));
  }
}

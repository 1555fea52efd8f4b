package io.rvi.bench.cli.jmh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.cli.BenchmarksMain;
import io.rvi.bench.cli.Main;
import io.rvi.bench.cli.jmh.JmhCommand.Purpose;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests how a JMH command ends on in-memory backends, both with and without a result bundle. */
@Tag("slow")
final class JmhEndingTest {
  /**
   * A command that runs a fixed number of appends, so that even a slow machine reaches the append
   * that the backend {@code stores-nothing} loses (every tenth).
   */
  private static final String APPENDS = "AppendLatency -p replicas=1 -wi 0 -bm ss -bs 30 -opi 30";

  private static final String CRASHES =
      "FailuresTolerated -f 0 -p resumeMaxMs=500 -p lossRecords=0";

  private static final String FAILOVER =
      "Failover -p backend=loses-the-tail -f 1 -wi 0 -i 1 -p settings=failureDetection=100ms";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource({
    CRASHES + " -p backend=loses-the-tail, 4, PROMISE BROKEN",
    CRASHES
        + " -p backend=claims-in-sync -p replicas=2 -p settings=memory.replication=majority, 5, contradict",
    APPENDS + " -p backend=memory -f 1 -jvmArgs -Xunknown, 7, exit code 1"
  })
  void shouldExitAsARunDoes(String line, int exitCode, String message) throws IOException {
    for (boolean writesBundle : List.of(true, false)) {
      output.reset();

      assertThat(run(line, writesBundle)).as("%s", output).isEqualTo(exitCode);
      assertThat(output.toString(UTF_8)).contains(message);
    }
  }

  @ParameterizedTest
  @CsvSource({
    FAILOVER + ", 4, records were lost in Failover",
    // Writes do not resume here, so the iteration fails before the records are read back.
    FAILOVER + ";memory.replication=majority -p replicas=2 -p resumeMaxMs=500, 4, were lost in",
    "ReadThroughput -p backend=stores-nothing -p replicas=1 -p filled=30 -f 1, 4, were lost in",
    APPENDS + " -p backend=stores-nothing -f 1 -i 1, 4, lost",
    APPENDS + " -p backend=stores-nothing -f 1 -i 2 -foe false, 4, PROMISE BROKEN",
    "OpenLoopLatency -p backend=fills-up -p topology=embedded -f 0 -p ratePerSecond=2000 -p seconds=1000"
        + " -p warmUpSeconds=0 -p floorSeconds=0, 7, buy a larger disk",
    "AppendThroughput -p backend=fills-up -p topology=embedded -f 1 -wi 0 -r 1000, 7, buy a larger disk",
    APPENDS + " -p backend=memory -f 1 -jvmArgs -Xunknown -foe false -v SILENT, 7, 1 of 1 fork"
  })
  @Tag("thorough")
  void shouldExitAsARunDoesInEveryBenchmark(String line, int exitCode, String message)
      throws IOException {
    shouldExitAsARunDoes(line, exitCode, message);
  }

  @Test
  void shouldKeepTheForksThatFinishedBeforeAFailure() throws IOException {
    int code = run(APPENDS + " -p backend=memory,stores-nothing -f 1 -i 1", true);

    assertThat(code).as("%s", output).isEqualTo(ExitCode.SAFETY);
    Path kept = incompleteBundle().resolve("raw/jmh.json");
    assertThat(output.toString(UTF_8)).contains("1 finished fork are in " + kept);
    assertThat(Json.parse(Files.readString(kept)).findValuesAsString("backend"))
        .containsExactly("memory");
  }

  @Test
  @Tag("thorough")
  void shouldReportALossThatEndsAnUnforkedBenchmarkEarly() throws Exception {
    // Use a separate process, because in this JVM the failed benchmark's state would outlive the
    // test.
    Process process = start(APPENDS + " -p backend=stores-nothing -f 0 -i 2 -foe false", false);
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      String all = lines.lines().collect(Collectors.joining("\n"));

      assertThat(process.waitFor()).as(all).isEqualTo(ExitCode.SAFETY);
      assertThat(all).contains("error: acknowledged records were lost in AppendLatency");
    } finally {
      process.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("thorough")
  void shouldKeepTheForksThatFinishedBeforeASignal(boolean writesBundle) throws Exception {
    Process process =
        start(APPENDS + " -p backend=memory -i 2 -wf 1 -f 100 -foe false", writesBundle);
    String rest;
    try (BufferedReader lines = process.inputReader(UTF_8)) {
      assertThat(lines.lines().anyMatch("# Fork: 2 of 100"::equals)).isTrue();
      // Unlike Process.destroy, this leaves the output open.
      process.toHandle().destroy();
      rest = lines.lines().collect(Collectors.joining("\n"));
      assertThat(process.waitFor()).as(rest).isNotZero();
    } finally {
      process.destroyForcibly();
    }

    Path kept =
        writesBundle ? incompleteBundle().resolve("raw/jmh.json") : Path.of("jmh-result.json");
    JsonNode forks =
        Json.parse(Files.readString(temp.resolve(kept))).at("/0/primaryMetric/rawData");
    // If the signal arrived late, more forks may have finished.
    long begun = rest.lines().filter(line -> line.startsWith("# Fork: ")).count();
    assertThat(forks.size()).isBetween(1, 2 + (int) begun);
    assertThat(forks).allMatch(iterations -> iterations.size() == 2);
    assertThat(rest)
        .contains("error: interrupted", forks.size() + " finished fork", kept.toString());
  }

  @Test
  @Tag("thorough")
  void shouldPrintALinePerForkOnATerminalAndKeepTheLog() throws Exception {
    String all =
        finish(
            start(
                APPENDS
                    + " -p backend=memory -p recordBytes=100,200 -f 1 -i 1 -p warmUpMaxSeconds=1",
                true,
                "-Drvi.columns=100",
                "-Drvi.launcher=/home/some one/rvi"),
            ExitCode.FINE);

    assertThat(all)
        .containsSubsequence(
            "cold JVMs",
            "Fork 1 of 2: AppendLatency recordBytes=100",
            "Fork 2 of 2",
            "mean latency",
            "cold JVMs",
            "To quote this table: ")
        .doesNotContain("# JMH version", "Iteration", "# Warming up");
    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("results")).directories().get(0));
    assertThat(bundle.read("raw/jmh.log"))
        .contains("# VM options", "# Warming up", "# Run complete")
        .doesNotContain("one/rvi");
    assertThat(bundle.verify()).isEmpty();
  }

  @Test
  void shouldEndItsForkWhenItIsKilled() throws Exception {
    Process command =
        start(
            "OpenLoopLatency -p backend=memory -f 1 -p ratePerSecond=10 -p seconds=3000 -p warmUpSeconds=0 -p floorSeconds=0",
            false);
    List<ProcessHandle> forks = List.of();
    try {
      Waits.until("the fork's lab", () -> hasLab() && command.children().findAny().isPresent());
      forks = command.children().toList();

      command.destroyForcibly().waitFor();

      for (ProcessHandle fork : forks) {
        // A zombie has no command.
        Waits.until(fork + " has ended", () -> fork.info().command().isEmpty());
      }
      assertThat(forks).isNotEmpty();
      assertThat(hasLab()).isFalse();
    } finally {
      command.destroyForcibly();
      forks.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private boolean hasLab() {
    String[] labs = temp.resolve("data").toFile().list();
    return labs != null && labs.length > 0;
  }

  @Test
  void shouldEndWithTheCountsAndSayThatNothingWasLost() throws IOException {
    assertThat(run(CRASHES + " -p backend=memory -p replicas=1", true)).isZero();

    assertThat(output.toString(UTF_8))
        .containsSubsequence(
            "Crashes survived", "200 appends/s", "No acknowledged record", "To quote this table");
  }

  @Test
  void shouldRefuseToRunBesideAnotherCommand() throws Exception {
    try (FileChannel lock =
        FileChannel.open(Files.createFile(temp.resolve("jmh.lock")), StandardOpenOption.WRITE)) {
      assertThat(lock.tryLock()).isNotNull();

      Process second =
          start(
              APPENDS + " -p backend=memory",
              true,
              "-Djmh.ignoreLock=false",
              "-Djava.io.tmpdir=" + temp);

      assertThat(finish(second, ExitCode.MACHINE))
          .contains("error: another JMH command is running")
          .doesNotContain("ignoreLock", "Exception");
      assertThat(temp.resolve("results")).doesNotExist();
    }
  }

  private static String finish(Process process, int exitCode) throws Exception {
    try {
      String all = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.waitFor()).as(all).isEqualTo(exitCode);
      return all;
    } finally {
      process.destroyForcibly();
    }
  }

  private Process start(String line, boolean writesBundle, String... flags) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElseThrow());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Djmh.ignoreLock=true", "-cp"));
    command.add(ManagementFactory.getRuntimeMXBean().getClassPath());
    command.addAll(List.of(flags));
    command.addAll(
        writesBundle
            ? List.of(Main.class.getName(), "jmh", "-p", "output=" + temp.resolve("results"))
            : List.of(BenchmarksMain.class.getName(), "-rf", "json"));
    command.addAll(arguments(line));
    return new ProcessBuilder(command).directory(temp.toFile()).redirectErrorStream(true).start();
  }

  private Path incompleteBundle() throws IOException {
    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("results")).directories().get(0));
    assertThat(bundle.isComplete()).isFalse();
    return bundle.directory();
  }

  private List<String> arguments(String line) {
    String places =
        " -p topology=embedded -p dataDir="
            + temp.resolve("data")
            + (line.startsWith(CRASHES) || line.startsWith("OpenLoopLatency")
                ? " -p rawDir=" + temp.resolve("raw")
                : "");
    return List.of((line + places).split(" ", -1));
  }

  private int run(String line, boolean writesBundle) throws IOException {
    PrintStream stream = new PrintStream(output, true, UTF_8);
    Terminal terminal = new Terminal(stream, stream, false, false, 160);
    return new JmhCommand(
            writesBundle ? Purpose.BUNDLE : Purpose.PLAIN, terminal, Map.of(), "./rvi", "test")
        .run(arguments(writesBundle ? line + " -p output=" + temp.resolve("results") : line));
  }
}

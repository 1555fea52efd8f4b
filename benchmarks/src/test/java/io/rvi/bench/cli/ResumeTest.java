package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Interruptions;
import io.rvi.bench.bundle.Interruptions.Interruption;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.os.Digests;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.run.ResumeJournal;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Reports;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a run that is killed and then resumed in a new process. */
@Tag("slow")
final class ResumeTest {
  private static final long SEED = 42;

  /** The number of lines in a run's progress journal before its first trial. */
  private static final int HEADER = 2;

  private static final String CONFIG =
      """
    preset: smoke
    experiment: latency, tolerance
    backend: memory
    topology: embedded
    replicas: 1
    repetitions: 2
    warmup: 200ms
    duration: 1s
    saturation: 0ms
    resumeMax: 1s
    lossRecords: 0
    """;

  private final Shell shell = new Shell();
  private final List<Process> started = new ArrayList<>();

  @TempDir Path temp;

  @Test
  @Tag("thorough")
  void shouldRunEachTrialOnceAcrossThreeKills() throws Exception {
    Random random = new Random(SEED);
    Process first = start(newRun());
    awaitLines(first, HEADER + 1);
    Path bundle = bundles().get(0);

    kill(first, random.nextInt(300));
    Map<String, String> early = hashes(bundle, "raw/memory-n1-group-1024/f00/crash");
    assertRefusesAnotherRun(bundle);
    for (int kill = 0; kill < 2; kill++) {
      // A resumed run first adds a journal line for the interruption, and then one line per
      // finished trial. Wait for one new line in the first round, and for two in the second.
      int lines = journal().size() + 1 + kill;
      Process next = start(resume(bundle));
      awaitLines(next, lines);
      kill(next, random.nextInt(300));
    }
    Files.writeString(journalFile(), "\n{\"time\":\"a torn li", StandardOpenOption.APPEND);
    Files.writeString(bundle.resolve("raw/unfinished.csv"), "left by a killed trial");

    shell.run(ExitCode.FINE, resume(bundle));

    shell.run(ExitCode.FINE, "verify", bundle);
    assertEachTrialRanOnce(bundle);
    assertThat(hashes(bundle, "raw/memory-n1-group-1024/f00/crash")).isNotEmpty().isEqualTo(early);
    assertThat(bundle.resolve("raw/unfinished.csv")).doesNotExist();
    assertThat(journalFile()).doesNotExist();
    assertThat(interruptions(bundle))
        .hasSize(3)
        .extracting(Interruption::trialsKept)
        .isSorted()
        .allMatch(kept -> kept > 0);
    assertThat(Bundle.open(bundle).conditions()).contains("3 interruptions");
    assertThat(Reports.markdown(Bundle.open(bundle))).contains("resumed after 3 interruptions");
    shell.run(ExitCode.USAGE, resume(bundle));
    assertThat(shell.errors()).contains("its run has ended");

    Files.writeString(bundle.resolve(RunFiles.PROBLEMS), "{\"version\":1,\"problems\":[]}");
    assertThat(new Rederivation(Bundle.open(bundle)).verify())
        .singleElement()
        .asString()
        .startsWith(RunFiles.PROBLEMS);
  }

  /**
   * Resumes a bundle that is already closed. The test closes the bundle in the same way as a run
   * that has lost a host.
   */
  @Test
  void shouldContinueAClosedBundleInACopyAfterCtrlC() throws Exception {
    Process first = start(newRun());
    awaitLines(first, HEADER + 2);
    first.destroy();
    first.waitFor();
    Path closed = bundles().get(0);
    assertThat(temp.resolve("output.log")).content(UTF_8).contains("--resume " + closed);
    BundleWriter.resume(closed, Instant.now()).close(Validity.INVALID, List.of("a host was lost"));
    Map<String, String> before = hashes(closed, "");

    shell.run(ExitCode.FINE, resume(closed));

    assertThat(hashes(closed, "")).isEqualTo(before);
    assertThat(bundles()).hasSize(2);
    Path copy = bundles().get(1);
    shell.run(ExitCode.FINE, "verify", copy);
    assertEachTrialRanOnce(copy);
    assertThat(interruptions(copy)).hasSize(1);
  }

  @Test
  @Tag("thorough")
  void shouldContinueByThePrintedCommandAndKeepTheUsersFiles() throws Exception {
    String work = "work=it's $a dir";
    Path bundle = interrupt(work);
    List<String> printed = Files.readAllLines(temp.resolve("output.log"));
    String command = printed.get(printed.indexOf("To continue, run:") + 1);
    Files.writeString(Files.createDirectory(bundle.resolve("report")).resolve("draft.md"), "mine");
    Files.writeString(bundle.resolve("raw/notes.txt"), "mine too");
    Files.writeString(Files.createDirectories(bundle.resolve("raw/step/f01")).resolve("a.csv"), "");

    assertEnds(launch(List.of("sh", "-c", "exec " + command)), ExitCode.FINE);

    shell.run(ExitCode.FINE, "verify", bundle);
    assertThat(temp.resolve("output.log"))
        .content(UTF_8)
        .containsPattern("removed .*raw/step/f01/a.csv")
        .containsPattern("moved .*set-aside.*raw/notes.txt, report/draft.md");
    try (Stream<Path> all = Files.list(results())) {
      Path aside = all.filter(one -> one.toString().contains("set-aside")).findAny().orElseThrow();
      assertThat(aside.resolve("report/draft.md")).hasContent("mine");
      assertThat(aside.resolve("raw/notes.txt")).hasContent("mine too");
    }
  }

  @Test
  @Tag("thorough")
  void shouldResumeWithThePathsOfTheFileButKeepThemOutOfTheBundle() throws Exception {
    Path config =
        Files.writeString(temp.resolve("run.yaml"), CONFIG + "work: " + temp.resolve("nodes"));
    Process run = start("run", "-c", config, "-P", "experiment=latency", "-o", "results");
    awaitLines(run, HEADER + 1);
    kill(run, 0);
    Path bundle = bundles().get(0);

    shell.run(ExitCode.FINE, "run", "--resume", bundle);

    shell.run(ExitCode.FINE, "verify", bundle);
    assertThat(bundle.resolve("config/input.yaml")).content(UTF_8).contains("# work: <hidden>");
    assertThat(results()).isDirectoryNotContaining("glob:**/resume-*");
    try (Stream<Path> files = Files.walk(bundle)) {
      assertThat(files.filter(Files::isRegularFile))
          .allSatisfy(file -> assertThat(file).content(ISO_8859_1).doesNotContain(temp.toString()));
    }
  }

  @Test
  @Tag("thorough")
  void shouldFindTheBundleAndItsWorkDirectoryUnderAnyName() throws Exception {
    Path bundle = interrupt("work=nodes");
    Files.createSymbolicLink(temp.resolve("link"), temp);
    Shell atHome = new Shell(Map.of("HOME", temp.toString()));

    atHome.run(ExitCode.USAGE, "run", "--resume=~/results");
    assertThat(atHome.errors()).contains("use --resume " + bundle);
    for (Object name : List.of(journalFile(), bundle.getFileName())) {
      atHome.run(ExitCode.CONFIGURATION, "run", "--resume", name, "-o", results(), "-P", work());
      assertThat(atHome.errors()).contains("work differs");
    }
    assertOpensAsVersion1(bundle);
    String name = "~/results/" + bundle.getFileName();
    atHome.run(ExitCode.FINE, "run", "--resume", name, "-P", "work=~/link/./nodes/");

    shell.run(ExitCode.FINE, "verify", bundle);
  }

  /**
   * Checks that a version 1 journal can be opened. Version 1 does not record where a configured
   * path, such as the work directory, resolves to, so such paths are compared as text.
   */
  private void assertOpensAsVersion1(Path bundle) throws IOException {
    String journal = Files.readString(journalFile());
    Files.writeString(
        journalFile(),
        journal
            .replaceFirst("\"version\":2", "\"version\":1")
            .replaceAll(",\"place\":(null|\"\\w+\")", ""));
    shell.run(
        ExitCode.CONFIGURATION, "run", "--resume", bundle, "-P", "work=" + temp.resolve("nodes"));
    assertThat(shell.errors()).contains("work differs");
    Files.writeString(journalFile(), journal);
  }

  /** Stops a short run after its first trial, and returns its bundle. */
  private Path interrupt(String work) throws Exception {
    Path config = Files.writeString(temp.resolve("run.yaml"), CONFIG);
    Process run =
        start("run", "-c", config, "-P", "experiment=latency", "-o", "results", "-P", work);
    awaitLines(run, HEADER + 1);
    run.destroy();
    run.waitFor();
    return bundles().get(0);
  }

  private void assertEnds(Process process, int exitCode) throws Exception {
    process.waitFor();
    assertThat(process.exitValue())
        .as(Files.readString(temp.resolve("output.log")))
        .isEqualTo(exitCode);
  }

  @Test
  void shouldSayWhatIsMissing() throws IOException {
    shell.run(ExitCode.USAGE, resume(temp.resolve("absent")));
    assertThat(shell.errors()).contains("no bundle");
    Path bare = Files.createDirectory(temp.resolve("20260101T000000Z-0123abcd"));
    shell.run(ExitCode.USAGE, resume(bare));
    assertThat(shell.errors())
        .contains("resume-20260101T000000Z-0123abcd.jsonl", "start a new run");
    Files.writeString(Files.createDirectory(bare.resolve("config")).resolve("jmh.json"), "{}");
    shell.run(ExitCode.USAGE, resume(bare));
    assertThat(shell.errors()).contains("JMH commands cannot be resumed").doesNotContain("put");
  }

  private void assertRefusesAnotherRun(Path bundle) throws Exception {
    Map<String, String> before = hashes(bundle, "");
    shell.run(ExitCode.CONFIGURATION, resume(bundle, "--seed", "8"));
    assertThat(shell.errors()).contains("seed was 7 and is now 8");
    shell.run(
        ExitCode.CONFIGURATION, "run", "--resume", bundle, "-P", "work=" + temp.resolve("other"));
    assertThat(shell.errors()).contains("work differs");
    shell.run(ExitCode.CONFIGURATION, "run", "--resume", bundle, "-o", temp.resolve("other"));
    assertThat(shell.errors()).contains("a resumed run stays in");
    String journal = Files.readString(journalFile());
    assertThat(journal).doesNotContain(temp.toString());
    for (String part : List.of("the build of rvi", "the processor")) {
      String field = "\"name\":\"" + part + "\",\"value\":\"";
      Files.writeString(journalFile(), journal.replace(field, field + "another "));
      shell.run(ExitCode.MACHINE, resume(bundle));
      assertThat(shell.errors()).contains("cannot resume: " + part);
    }
    Files.writeString(journalFile(), journal);
    try (ResumeJournal held = ResumeJournal.open(bundle)) {
      Process second = start(resume(held.bundle()));
      second.waitFor();
      assertThat(second.exitValue()).isEqualTo(ExitCode.MACHINE);
      assertThat(temp.resolve("output.log")).content(UTF_8).contains("still going");
    }
    Path kept = bundle.resolve("config/parity.json");
    byte[] bytes = Files.readAllBytes(kept);
    Files.writeString(kept, "{}");
    shell.run(ExitCode.VERIFICATION, resume(bundle));
    assertThat(shell.errors()).contains("config/parity.json is missing or has changed");
    Files.write(kept, bytes);
    assertThat(hashes(bundle, "")).isEqualTo(before);
  }

  private static void assertEachTrialRanOnce(Path bundle) throws IOException {
    Bundle opened = Bundle.open(bundle);
    Plan plan = Plans.withSteps(opened.read(RunFiles.PLAN));
    Findings findings = RunFiles.read(opened.read(RunFiles.FINDINGS), Findings.class);

    assertThat(findings.complete()).isTrue();
    assertThat(findings.baselines()).extracting(BaselineFinding::fork).containsExactly(0, 1);
    assertThat(findings.cells())
        .hasSize(plan.repetitions())
        .allMatch(cell -> cell.load() != null && cell.crash() != null && cell.failure() == null);
  }

  private Object[] newRun() throws IOException {
    Path config = Files.writeString(temp.resolve("run.yaml"), CONFIG);
    return new Object[] {"run", "-c", config, "--seed", "7", "-o", results(), "-P", work()};
  }

  private Object[] resume(Path bundle, String... more) {
    return Stream.concat(
            Stream.of("run", "--resume", bundle.toString(), "-P", work()), Stream.of(more))
        .toArray();
  }

  private String work() {
    return "work=" + temp.resolve("work");
  }

  private Path results() {
    return temp.resolve("results");
  }

  private List<Path> bundles() throws IOException {
    return new BundleShelf(results()).directories();
  }

  private Path journalFile() throws IOException {
    return results().resolve("resume-" + bundles().get(0).getFileName() + ".jsonl");
  }

  private List<String> journal() throws IOException {
    return bundles().isEmpty() || !Files.exists(journalFile())
        ? List.of()
        : Files.readAllLines(journalFile());
  }

  private static List<Interruption> interruptions(Path bundle) throws IOException {
    return RunFiles.read(Bundle.open(bundle).read(Interruptions.PATH), Interruptions.class)
        .interruptions();
  }

  private static Map<String, String> hashes(Path bundle, String prefix) throws IOException {
    Map<String, String> hashes = new TreeMap<>();
    for (String path : Bundle.open(bundle).files(prefix)) {
      hashes.put(path, Digests.sha256(bundle.resolve(path)));
    }
    return hashes;
  }

  private Process start(Object... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                ManagementFactory.getRuntimeMXBean().getClassPath(),
                Main.class.getName()));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    return launch(command);
  }

  private Process launch(List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .directory(temp.toFile())
            .redirectErrorStream(true)
            .redirectOutput(temp.resolve("output.log").toFile())
            .start();
    started.add(process);
    return process;
  }

  private void awaitLines(Process process, int lines) throws Exception {

    while (journal().size() < lines) {
      assertThat(process.waitFor(20, TimeUnit.MILLISECONDS))
          .as("seed %d: %s", SEED, Files.readString(temp.resolve("output.log")))
          .isFalse();
    }
  }

  private static void kill(Process process, int afterMs) throws InterruptedException {
    assertThat(process.waitFor(afterMs, TimeUnit.MILLISECONDS)).as("seed %d", SEED).isFalse();
    process.destroyForcibly().waitFor();
  }

  @AfterEach
  void stopProcesses() throws InterruptedException {
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
  }
}

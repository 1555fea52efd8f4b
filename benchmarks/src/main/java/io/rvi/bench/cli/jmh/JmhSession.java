package io.rvi.bench.cli.jmh;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment.Nodes;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.experiment.jmh.JmhAnalysis;
import io.rvi.bench.experiment.jmh.JmhResults;
import io.rvi.bench.experiment.jmh.Losses;
import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.jmh.ForkFiles;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.link.OwnDelay;
import io.rvi.bench.os.PrivateText;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.NodeNetwork;
import io.rvi.bench.run.LinkOverhead;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.trial.LostRecordsException;
import io.rvi.bench.trial.OverloadException;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.StartException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkException;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.util.UnCloseablePrintStream;
import org.openjdk.jmh.util.Utils;

/** Runs JMH with validated options, prints the results, and returns the exit code. */
final class JmhSession {

  /** How long an interrupted fork may take to stop its nodes. */
  private static final int FORK_END_MAX_S = 20;

  private final Terminal terminal;
  private final String launcher;
  private final PrintStream out;
  private final PrintStream err;
  private final JmhOptions options;
  private final PlannedCommand planned;
  private final SharedResults shared;
  private final List<String> warnings;

  /** The result bundle, or null if the command writes no bundle. */
  private @Nullable JmhBundle bundle;

  /** What the simulation adds to a round trip. Null if there is none, or a bundle records it. */
  private @Nullable Duration linkOverhead;

  JmhSession(Terminal terminal, String launcher, PlannedCommand planned, List<String> warnings) {
    this.terminal = terminal;
    this.launcher = launcher;
    this.out = terminal.out();
    this.err = terminal.err();
    this.planned = planned;
    this.options = planned.options();
    this.warnings = new ArrayList<>(warnings);

    this.shared = SharedResults.of(options);
    withholdFromLogs();
    if (resultFile().isPresent() || !options.writesBundle()) {
      options.forkKeys().stream()
          .filter(one -> !one.key().equals(RunKeys.P99_LIMIT.key()))
          .map(one -> "JMH's own results do not mention " + one.key() + "=" + one.text())
          .forEach(this.warnings::add);
    }
  }

  private void withholdFromLogs() {
    Stream.of(options.getJvmArgsPrepend(), options.getJvmArgs(), options.getJvmArgsAppend())
        .flatMap(flags -> flags.orElse(List.of()).stream())
        .forEach(PrivateText::addJvmFlag);
    planned
        .cells()
        .forEach(cell -> PrivateText.addSettings(Lab.backend(cell.backend()), cell.settings()));
  }

  /** Runs JMH and prints a summary, without writing a bundle. Returns the exit code. */
  int run() throws IOException, RunnerException, StartException, InterruptedException {
    Preflight.connect(options).close();
    if (options.roundTrip().isPresent() && !isRemote()) {
      linkOverhead =
          LinkOverhead.subtract(options.roundTrip().flatMap(CellKeys::linkDelay)).excess();
    }
    return execute();
  }

  /**
   * Like {@link #run}, but also writes a result bundle.
   *
   * @param jvm the JVM of the forks, or null if they use the same one as this process
   */
  int runWithBundle(@Nullable ForkJvm jvm, String version)
      throws IOException, RunnerException, StartException, InterruptedException {
    JmhPaths.checkSpace(options.output());
    JmhSettings settings = new JmhSettings(planned, jvm);
    settings.warnings().forEach(this::warn);
    JmhBundle opened;
    try (Fleet fleet = Preflight.connect(options)) {
      Testbed testbed = new Testbed(fleet, SimulatedDisk.of(options.fsyncDelay()));
      opened = new JmhBundle(settings, testbed, version);
    }
    if (jvm != null) {
      opened.measureWith(jvm);
    }
    options.keepRawFilesIn(opened.raw());
    bundle = opened;
    return execute();
  }

  private int execute() throws IOException, RunnerException, StartException, InterruptedException {
    // Fail before the forks run if the file cannot be created. Opening a pipe would end its reader.
    Optional<Path> result = resultFile().map(Path::of).filter(Files::notExists);
    if (result.isPresent()) {
      Files.createFile(result.get());
    }
    Path losses = Files.createTempFile("rvi-jmh-losses", ".txt");
    // Use deleteOnExit instead of a finally block, so that the shutdown hook can still read the
    // file.
    losses.toFile().deleteOnExit();
    options.noteLossesIn(losses);
    options.checkRate(planned.mayLowerRate());
    options.passOn(OwnDelay.eachWay());
    boolean hidesLog = bundle != null && terminal.isInteractive() && !options.needsOwnOutput();
    PrintStream log = openLog(hidesLog);
    JmhProgress progress = new JmhProgress(terminal, planned, hidesLog);
    options.tellNewsIn(progress.newsFile());
    try (FinishedForks forks = new FinishedForks(options, log, progress);
        JmhInterruption interruption = new JmhInterruption(() -> interrupted(forks, losses))) {
      Collection<RunResult> results;
      try {
        results = hidesLog ? measureInto(log, forks, progress) : measure(forks, progress);
      } catch (RunnerException | StartException | InterruptedException | RuntimeException e) {
        if (!interruption.claim()) {
          return ExitCode.INTERRUPTED;
        }
        Optional<OverloadException> overload = OverloadException.in(e);
        if (overload.isPresent()) {
          var unused = forks.stop();
          if (bundle != null) {
            bundle.discard();
          }
          throw overload.get();
        }
        Losses lost = ForkFiles.losses(losses);
        keep(shared.results(forks.stop()), lost, "it failed: " + JmhCommand.cause(e));
        if (!(e.getCause() instanceof BenchmarkException)) {
          // Another command may have taken JMH's lock since the first check, so check it again.
          if (e instanceof RunnerException) {
            JmhPaths.checkLock();
          }
          throw e;
        }
        err.println("error: " + Problems.oneLine(JmhCommand.cause(e)));
        return LostRecordsException.isIn(e) || !lost.cells().isEmpty()
            ? ExitCode.SAFETY
            : ExitCode.RUN_INVALID;
      }
      return interruption.claim()
          ? conclude(shared.results(results), ForkFiles.losses(losses))
          : ExitCode.INTERRUPTED;
    }
  }

  private PrintStream openLog(boolean isHidden) throws IOException {
    if (options.getOutput().hasValue()) {
      return RedactedLog.open(Path.of(options.getOutput().get()), Charset.defaultCharset());
    }
    if (isHidden && bundle != null) {
      say("JMH's log is in " + bundle.log() + "; -v NORMAL prints it instead.");
      return bundle.openLog();
    }
    return new UnCloseablePrintStream(System.out, Utils.guessConsoleEncoding());
  }

  /**
   * Runs JMH with all its output sent to {@code log}. This process's standard streams are
   * redirected too, because JMH copies the output of forks to those streams instead of to its log.
   */
  private Collection<RunResult> measureInto(
      PrintStream log, FinishedForks forks, JmhProgress progress)
      throws RunnerException, StartException, InterruptedException {
    PrintStream ownOut = System.out;
    PrintStream ownErr = System.err;
    System.setOut(log);
    System.setErr(log);
    try {
      return measure(forks, progress);
    } finally {
      System.setOut(ownOut);
      System.setErr(ownErr);
    }
  }

  private Collection<RunResult> measure(FinishedForks forks, JmhProgress progress)
      throws RunnerException, StartException, InterruptedException {
    try (Lab lab =
        planned.agenda().sharesClasses() ? Lab.open(planned.work(), Testbed.LOCAL) : null) {
      if (lab != null) {
        shareClasses(lab);
      }
      return planned.runsSeparately()
          ? SeparateRuns.run(planned, forks, progress)
          : new Runner(new RunnerOptions(options, shared), forks).run();
    } catch (IndexOutOfBoundsException e) {
      if (options.forks() || options.shouldFailOnError().get()) {
        throw e;
      }
      // With -f 0 and -foe false, JMH 1.37 throws this if an iteration after the first fails.
      throw new RunnerException(
          "a benchmark failed",
          new BenchmarkException(
              new IllegalStateException("an iteration failed; see JMH's log", e)));
    }
  }

  private int conclude(Collection<RunResult> results, Losses losses)
      throws IOException, StartException {
    if (bundle != null) {
      var unused = bundle.store(results, losses);
    }
    writeResultFile(results).ifPresent(file -> say("Benchmark result is saved to " + file));
    RunVerdict verdict;
    if (bundle == null) {
      verdict = new RunVerdict();
      JmhAnalysis.judge(parse(results), losses, verdict);
      show(summary(results, verdict.failure().isEmpty()));
    } else {
      warnings.removeAll(bundle.tableWarnings());
      verdict = bundle.close(report -> show(report.summary(terminal.columns())), err::println);
    }
    // Without a bundle there is no report to refer to, so print every problem.
    List<String> problems =
        bundle == null
            ? verdict.problems().stream().map(problem -> "! " + problem.text()).distinct().toList()
            : verdict.linesBelowTable();
    problems.forEach(verdict.failure().isPresent() ? err::println : this::say);
    if (bundle != null) {
      if (!terminal.isInteractive() || options.isSilent()) {
        // Scripts read the bundle's path from the last line of standard output.
        out.println(bundle.directory());
      }
      if (!results.isEmpty()) {
        say(
            "To quote this table: "
                + launcher
                + " cite "
                + ShellWords.quoted(bundle.directory().toString()));
      }
    }
    requireResultFile(results);
    return ExitCode.of(verdict);
  }

  /**
   * Stops the running fork and saves the results so far. A shutdown hook calls this when the
   * command is interrupted.
   */
  private void interrupted(FinishedForks forks, Path losses) {
    List<RunResult> finished = shared.results(forks.stop());
    endFork();
    err.println();
    err.println("error: interrupted" + (finished.isEmpty() ? " before a fork had finished" : ""));
    try {
      keep(finished, ForkFiles.losses(losses), "it was interrupted");
    } catch (IOException | RuntimeException e) {
      err.println("error: could not keep the finished forks: " + e.getMessage());
    }
  }

  /**
   * Ends the running fork. A signal sent only to this process would leave the fork running and
   * writing into the bundle.
   */
  private void endFork() {
    if (options.forks()) {
      List<ProcessHandle> children = ProcessHandle.current().children().toList();
      children.forEach(ProcessHandle::destroy);
      children.forEach(
          child ->
              child.onExit().completeOnTimeout(child, FORK_END_MAX_S, TimeUnit.SECONDS).join());
    }
  }

  /**
   * Saves the results that a command measured before it failed or was interrupted, and prints where
   * they are stored.
   */
  private void keep(List<RunResult> finished, Losses losses, String reason) throws IOException {
    List<String> places = new ArrayList<>();
    if (bundle != null && !(finished.isEmpty() && losses.cells().isEmpty())) {
      places.add(bundle.store(finished, losses).toString());
    }
    boolean isKept = bundle != null && bundle.abandon(reason);
    if (!finished.isEmpty()) {
      writeResultFile(finished).ifPresent(places::add);
      if (places.isEmpty() || !options.isSilent()) {
        print(summary(finished, false));
        places.add("the summary above");
      }
      int count = finished.stream().mapToInt(run -> run.getBenchmarkResults().size()).sum();
      err.println(
          "The results of "
              + Figures.count(count, "finished fork", "finished forks")
              + " are in "
              + String.join(" and ", places));
    }
    if (bundle != null && isKept) {
      err.println("The partial bundle is kept and marked incomplete: " + bundle.directory());
    }
    losses.cells().forEach(cell -> err.println("error: acknowledged records were lost in " + cell));
  }

  /** Writes the result file that {@code -rf} or {@code -rff} requests, and returns its name. */
  private Optional<String> writeResultFile(Collection<RunResult> results) {
    Optional<String> file = resultFile();
    file.ifPresent(name -> ResultFormatFactory.getInstance(format(), name).writeOut(results));
    return file;
  }

  private ResultFormatType format() {
    return options.getResultFormat().orElse(Defaults.RESULT_FORMAT);
  }

  private Optional<String> resultFile() {
    String usual = Defaults.RESULT_FILE_PREFIX + "." + format().name().toLowerCase(Locale.ROOT);
    return options.getResult().hasValue() || options.getResultFormat().hasValue()
        ? Optional.of(options.getResult().orElse(usual))
        : Optional.empty();
  }

  /**
   * Creates one class data sharing archive for all forks. The forks share it because creating an
   * archive takes as long as a small trial.
   */
  private void shareClasses(Lab lab) throws InterruptedException {
    try {
      lab.shareClasses();
      lab.classArchive().ifPresent(options::shareClasses);
    } catch (IOException e) {
      say("note: servers start slowly: " + e.getMessage());
    }
  }

  /** Prints a warning now, and again with the results. */
  void warn(String warning) {
    warnings.add(warning);
    err.println("warning: " + warning);
  }

  private void say(String line) {
    if (!options.isSilent()) {
      err.println(line);
    }
  }

  private List<String> summary(Collection<RunResult> results, boolean isSound) {
    List<String> changed = planned.changedParameters();
    boolean isCold = planned.measuresColdJvms();
    NodeNetwork network =
        new NodeNetwork(
            isRemote() ? Nodes.ON_HOSTS : Nodes.LOCAL,
            options.roundTrip(),
            Optional.ofNullable(linkOverhead));
    return TextRenderer.render(
        parse(results).summary(changed, isCold, isSound, network, options.p99Limit()),
        terminal.columns());
  }

  private boolean isRemote() {
    return planned.cells().stream().anyMatch(cell -> cell.topology().isRemote());
  }

  private void show(List<String> summary) {
    if (!options.isSilent()) {
      print(summary);
    }
  }

  private void print(List<String> summary) {
    out.println();
    summary.forEach(out::println);
    // The warnings may have scrolled off the screen, so repeat them beside the results.
    warnings.forEach(warning -> out.println("warning: " + warning));
  }

  private JmhResults parse(Collection<RunResult> results) {
    return new JmhResults(shared.combinations(planned.combinations()), Json.parse(json(results)));
  }

  /** Returns the results in the format that {@code -rf json} writes. */
  static String json(Collection<RunResult> results) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
      ResultFormatFactory.getInstance(ResultFormatType.JSON, stream).writeOut(results);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  /** JMH ignores errors when it writes the result file, so check that the file is not empty. */
  private void requireResultFile(Collection<RunResult> results) throws IOException, StartException {
    Path result = Path.of(resultFile().orElse(""));
    if (!results.isEmpty() && Files.isRegularFile(result) && Files.size(result) == 0) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "nothing was written to " + result + "; is the disk full?",
          null);
    }
  }
}

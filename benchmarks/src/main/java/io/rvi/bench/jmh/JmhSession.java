package io.rvi.bench.jmh;

import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.internal.experiments.jmh.analysis.Combination;
import io.rvi.bench.internal.experiments.jmh.analysis.JmhResults;
import io.rvi.bench.internal.input.Deviation;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.bench.result.Json;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.StartException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs JMH with checked options, and prints what it found. */
final class JmhSession {

  private final PrintStream out;
  private final PrintStream err;
  private final JmhOptions options;
  private final Selection selection;
  private final List<Combination> combinations;
  private final List<String> warnings;

  JmhSession(
      PrintStream out,
      PrintStream err,
      JmhOptions options,
      Selection selection,
      List<String> warnings) {
    this.out = out;
    this.err = err;
    this.options = options;
    this.selection = selection;
    this.warnings = new ArrayList<>(warnings);
    this.combinations =
        selection.entries().stream()
            .flatMap(entry -> Combinations.of(options, entry).stream())
            .toList();
  }

  /** Plain JMH and a summary. */
  void run() throws IOException, RunnerException, StartException, InterruptedException {
    Preflight.connect(options).close();
    Collection<RunResult> results = measure();
    summarize(results);
    requireResultFile(results);
  }

  /** The same with a bundle, whose path is the last line printed. */
  @SuppressWarnings("try") // The bundle measures the hosts of the current fleet.
  void runWithBundle(@Nullable ConfigFile file, String version)
      throws IOException, RunnerException, StartException, InterruptedException {
    JmhPaths.checkSpace(options.output());
    JmhSettings settings = new JmhSettings(options, combinations);
    Deviation.notes(settings.unhonoured()).forEach(this::warn);
    ParitySheet parity = settings.parity();
    if (!parity.differences().isEmpty()) {
      warn(
          "parity: backends differ in "
              + String.join("; ", parity.differences())
              + "; the results are marked "
              + Mark.DEGRADED_PAIR.label());
    }
    JmhBundle bundle;
    try (Fleet unused = Preflight.connect(options)) {
      bundle = new JmhBundle(settings.planned(parity.differences(), work()), parity, file, version);
    }
    options.keepRawFilesIn(bundle.raw());
    Collection<RunResult> results;
    try {
      results = measure();
    } catch (RunnerException | StartException | InterruptedException e) {
      if (bundle.abandon(JmhCommand.cause(e))) {
        err.println("The raw files are kept in an incomplete bundle: " + bundle.directory());
      }
      throw e;
    }
    summarize(results);
    bundle.close(json(results), err::println).lines().forEach(this::say);
    out.println(bundle.directory());
    requireResultFile(results);
  }

  @SuppressWarnings("try") // Progress is printed until it is closed.
  private Collection<RunResult> measure()
      throws RunnerException, StartException, InterruptedException {
    try (JmhProgress unused =
            new JmhProgress(this::say, ExpectedTime.of(options, selection), JmhProgress.PERIOD);
        Lab lab = ExpectedTime.sharesClasses(options, selection) ? Lab.open(work()) : null) {
      if (lab != null) {
        shareClasses(lab);
      }
      return new Runner(options).run();
    }
  }

  /** One archive serves all forks, because making it takes as long as a small trial. */
  private void shareClasses(Lab lab) throws InterruptedException {
    try {
      lab.shareClasses();
      lab.classArchive().ifPresent(options::shareClasses);
    } catch (IOException e) {
      say("note: servers start slowly: " + e.getMessage());
    }
  }

  private void warn(String warning) {
    warnings.add(warning);
    err.println("warning: " + warning);
  }

  private Path work() {
    return Path.of(selection.values(options, "dataDir").iterator().next()).toAbsolutePath();
  }

  private boolean isSilent() {
    return options.verbosity().orElse(VerboseMode.NORMAL) == VerboseMode.SILENT;
  }

  private void say(String line) {
    if (!isSilent()) {
      err.println(line);
    }
  }

  private void summarize(Collection<RunResult> results) {
    if (isSilent()) {
      return;
    }
    SummaryTable.lines(
            results.stream()
                .filter(run -> run.getParams().getParam(Combination.BACKENDS) == null)
                .toList())
        .forEach(out::println);
    new JmhResults(combinations, Json.parse(json(results))).byReplicas().forEach(out::println);
    // Repeat the warnings, because JMH's output has scrolled them off the screen.
    warnings.forEach(warning -> out.println("warning: " + warning));
  }

  /** What {@code -rf json} writes. */
  static String json(Collection<RunResult> results) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
      ResultFormatFactory.getInstance(ResultFormatType.JSON, stream).writeOut(results);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  /** JMH ignores errors when it writes the result file, so check that the file is not empty. */
  private void requireResultFile(Collection<RunResult> results) throws IOException, StartException {
    Path result = Path.of(options.getResult().orElse(""));
    if (!results.isEmpty() && Files.isRegularFile(result) && Files.size(result) == 0) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "nothing was written to " + result + "; is the disk full?",
          null);
    }
  }
}

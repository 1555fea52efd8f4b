package io.rvi.bench.verify;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.VoidAttempt;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A run's attempts that were void before their fault.
 *
 * @param byFile the attempts by the path of their files, without the extension
 */
public record VoidAttempts(Map<String, VoidAttempt> byFile) {
  /** The depth of {@code raw/STEP/fNN/FILE} below {@code raw/}. */
  private static final int DEPTH = 3;

  private static final Pattern FILE =
      Pattern.compile("(.*/" + VoidAttempt.PREFIX + "\\d+)" + Pattern.quote(VoidAttempt.EXTENSION));

  /** Reads the attempts from a run's raw files. */
  public static VoidAttempts of(RunData run) {
    Map<String, VoidAttempt> attempts = new TreeMap<>();
    Path bundle = run.directory();
    if (bundle != null && Rules.of(run.plan()).replacesVoidTrials() && run.hasDirectory("raw")) {
      try (Stream<Path> files = Files.walk(bundle.resolve("raw"), DEPTH)) {
        for (String file : files.map(one -> bundle.relativize(one).toString()).toList()) {
          Matcher name = FILE.matcher(file);
          if (name.matches()) {
            attempts.put(name.group(1), run.read(file, VoidAttempt.class).orElseThrow());
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return new VoidAttempts(attempts);
  }

  /** Returns the attempts that another one followed. */
  public List<VoidAttempt> replaced() {
    return byFile.values().stream().filter(VoidAttempt::replaced).toList();
  }

  /** Checks each stored verdict against its history. */
  public void check(RawCheck check) {
    byFile.forEach(
        (name, attempt) -> {
          if (attempt.audit() != null) {
            check.audit(name + VoidAttempt.HISTORY_EXTENSION, attempt.audit());
          }
        });
  }

  void judge(RunVerdict verdict) {
    for (VoidAttempt attempt : byFile.values()) {
      verdict
          .cell(attempt.experiment(), attempt.cell(), attempt.cell() + ", before its fault")
          .addIf(attempt.isUnsafe(), Severity.UNSAFE, new Warning(Mark.PROMISE_BROKEN));
    }
  }
}

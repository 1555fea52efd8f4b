package io.rvi.bench.trial;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.VoidAttempt;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.history.Checker;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Step;
import io.rvi.bench.remote.Fleet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one trial is replaced after an attempt that was void before its fault, and stores
 * each such attempt. Once a fault has been injected, a trial must not be offered for replacement,
 * because trying again would then select among outcomes.
 */
public final class Replacements {
  /** How often one trial may be replaced. */
  public static final int MAX = 2;

  private final TrialContext context;
  private final Step place;
  private final String experiment;
  private final String cell;
  private final String part;
  private int granted;

  /**
   * Prepares the replacements of one trial.
   *
   * @param place the step whose directory takes the void attempts
   * @param part the trial's event or slowdown; may be empty
   */
  public Replacements(TrialContext context, Step place, String experiment, Cell cell, String part) {
    this.context = context;
    this.place = place;
    this.experiment = experiment;
    this.cell = cell.name();
    this.part = part;
  }

  /**
   * Stores a void attempt on a cluster whose history goes on and is checked later.
   *
   * @return whether to try again
   */
  public boolean replace(String reason) {
    return replace(reason, null);
  }

  /**
   * Stores a void attempt, and checks its history if it has written one. An attempt that broke a
   * guarantee or left a record unreadable is never replaced. The history is moved aside only to
   * make room for a replacement.
   *
   * @return whether to try again
   */
  public boolean replace(String reason, @Nullable Path history) {
    return replaceIf(reason, history, AckAudit::clean);
  }

  /**
   * Like {@link #replace(String, Path)}, for a history in which every replica's disk was read to
   * its end. The checker then counts a missing record as lost, so an unavailable one is on a disk.
   */
  public boolean replaceAfterReadingDisks(String reason, Path history) {
    return replaceIf(reason, history, audit -> audit.violations().isEmpty());
  }

  private boolean replaceIf(String reason, @Nullable Path history, Predicate<AckAudit> isSafe) {
    // The run discards a trial whose nodes it has killed or lost.
    if (ProcessEnd.hasBegun() || context.lab().testbed().fleet().lost().isPresent()) {
      return false;
    }
    try {
      String name = unusedName();
      AckAudit audit = null;
      if (history != null && Files.exists(history)) {
        audit = AckAudit.of(Checker.check(history));
        Files.copy(history, context.raw().file(place, name + VoidAttempt.HISTORY_EXTENSION));
      }
      boolean isReplaced = granted < MAX && (audit == null || isSafe.test(audit));
      VoidAttempt attempt =
          new VoidAttempt(
              VoidAttempt.VERSION, experiment, cell, part, Fleet.redact(reason), isReplaced, audit);
      Files.writeString(
          context.raw().file(place, name + VoidAttempt.EXTENSION), RunFiles.write(attempt));
      if (isReplaced) {
        granted++;
        context.phases().accept("replacing a trial that was void before its fault");
        if (history != null) {
          Files.deleteIfExists(history);
        }
      }
      return isReplaced;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Trials share directories, and a resumed run requires that finished files stay unchanged. */
  private String unusedName() throws IOException {
    for (int number = 1; ; number++) {
      String name = VoidAttempt.PREFIX + number;
      if (!Files.exists(context.raw().file(place, name + VoidAttempt.EXTENSION))) {
        return name;
      }
    }
  }
}

package io.rvi.bench.internal.engine;

import io.rvi.api.Flush;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.experiment.AckAudit;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.internal.analysis.CellWarnings;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.marks.Warning;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.result.Validity;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a finished run is good for. Severities decide; the reasons are only displayed. */
public final class Verdict {
  /** Kinds of problem, gravest first. */
  public enum Severity {
    /** A safety guarantee was violated. */
    UNSAFE,
    /** A measurement failed, so the figures must not be used. */
    INVALID,
    /** A measurement contradicts theory; the bundle stays valid. */
    CONTRADICTED,
    /** The figures need a caveat. */
    DEGRADED
  }

  private final Map<Severity, List<String>> problems = new EnumMap<>(Severity.class);

  /** Judges a run; {@code isDiskInMemory} says that fsync cost nothing. */
  public static Verdict of(RunData run, RunConfig config, boolean isDiskInMemory) {
    Verdict verdict = new Verdict();
    DecisionTable table = run.table();
    verdict.addIf(!run.findings().complete(), Severity.INVALID, "not every step was run");
    verdict.addIf(
        !table.stamp().isEmpty(),
        Severity.DEGRADED,
        table.stamp() + ", preset " + config.preset().label());
    verdict.addIf(
        isDiskInMemory && config.grid().flushes().stream().anyMatch(f -> f != Flush.NONE),
        Severity.DEGRADED,
        "node data lies in memory, where fsync costs nothing");
    Map<String, List<Warning>> warnings = CellWarnings.of(run.plan(), run.findings());
    for (DecisionTable.Row row : table.rows()) {
      for (Warning warning : warnings.getOrDefault(row.cell(), List.of())) {
        String reason = row.cell() + ": " + warning.text();
        switch (warning.mark()) {
          case PROMISE_BROKEN, PROMISE_BROKEN_BY_LOSSES -> verdict.add(Severity.UNSAFE, reason);
          case FAILED, NOT_RUN -> verdict.add(Severity.INVALID, reason);
          default -> verdict.addIf(affectsHeadline(warning.mark(), row), Severity.DEGRADED, reason);
        }
      }
    }
    Experiments.all().forEach(experiment -> experiment.judge(run, verdict));
    return verdict;
  }

  /** Records a problem. */
  public void add(Severity severity, String reason) {
    problems.computeIfAbsent(severity, absent -> new ArrayList<>()).add(reason);
  }

  /** Records a problem if it applies. */
  public void addIf(boolean applies, Severity severity, String reason) {
    if (applies) {
      add(severity, reason);
    }
  }

  /** Records a trial's failure and its audit's violations, where it has them. */
  public void addTrial(String where, @Nullable String failure, @Nullable AckAudit audit) {
    addIf(failure != null, Severity.INVALID, where + "FAILED: " + failure);
    if (audit != null) {
      addIf(!audit.violations().isEmpty(), Severity.UNSAFE, where + "PROMISE BROKEN");
      // A read that timed out shows neither that records are lost nor that they are safe.
      addIf(
          audit.unavailable() > 0,
          Severity.INVALID,
          where
              + "FAILED: "
              + audit.unavailable()
              + " acknowledged records could not be read back");
    }
  }

  /** Records whether the consumers of a load, if it has any, kept up. */
  public void addConsumers(String where, @Nullable LoadFinding load) {
    LoadFinding received = load == null ? null : load.endToEnd();
    addIf(
        received != null && (received.saturated() || received.counts().of(Outcome.TIMED_OUT) > 0),
        Severity.DEGRADED,
        where + "consumers fell behind or missed records");
  }

  /** The gravest problem that fails the run; empty if it passed. */
  public Optional<Severity> failure() {
    return problems.keySet().stream().filter(kind -> kind != Severity.DEGRADED).findFirst();
  }

  /** The validity of the run's bundle. */
  public Validity validity() {
    if (problems.containsKey(Severity.INVALID)) {
      return Validity.INVALID;
    }
    return reasons().isEmpty() ? Validity.VALID : Validity.DEGRADED;
  }

  /** Why the bundle is not valid, gravest first. */
  public List<String> reasons() {
    return problems.entrySet().stream()
        .filter(entry -> entry.getKey() != Severity.CONTRADICTED)
        .flatMap(entry -> entry.getValue().stream())
        .distinct()
        .toList();
  }

  /** Such as {@code DEGRADED: PREVIEW, preset quick}. */
  public String sentence() {
    return validity() + (reasons().isEmpty() ? "" : ": " + String.join("; ", reasons()));
  }

  /** For the terminal: every problem if the run failed, otherwise the first and a count. */
  public List<String> lines() {
    List<String> all = problems.values().stream().flatMap(List::stream).distinct().toList();
    if (all.size() <= 1 && all.equals(reasons())) {
      return List.of(sentence());
    }
    return failure().isEmpty()
        ? List.of(validity() + ": " + all.get(0) + "; and " + (all.size() - 1) + " more")
        : Stream.concat(Stream.of(validity() + ":"), all.stream().map(reason -> "! " + reason))
            .toList();
  }

  /** A mark that is only on a tail percentile stays with it and does not degrade the bundle. */
  private static boolean affectsHeadline(Mark mark, DecisionTable.Row row) {
    return mark == Mark.ONE_JVM
        || row.load().p50().marks().contains(mark)
        || row.load().throughput().marks().contains(mark);
  }
}

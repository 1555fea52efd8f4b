package io.rvi.bench.upgrade;

import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the stored reasons why a bundle is not valid. An example is {@code rate, isr-n3-none-1024:
 * SENDER LATE: in 9 loads}, in which the words in capitals are a mark (a kind of warning).
 */
final class LegacyProblems {
  private static final Pattern FORM =
      Pattern.compile(
          "(.*?)([a-z0-9]+-n\\d+(?:-m\\d+)?-[a-z]+-\\d+)(?:-([a-z-]+))?[^:]*: (?:([a-z-]+): )?([^:]+)");
  private static final List<String> FAILURES =
      List.of("PROMISE BROKEN", "VIOLATED", "FAILED", "NOT RUN");
  private static final List<String> EXPERIMENTS =
      List.of("outage", "rate", "slow", "detection", "deployment");

  private LegacyProblems() {}

  /** Parses each stored reason into a problem. */
  static List<Problem> of(List<String> reasons) {
    return reasons.stream().map(LegacyProblems::of).toList();
  }

  /** Earlier releases let slow consumers cast doubt on the same cell's stalls too. */
  static Problem narrowed(Problem stored) {
    return stored.label().equals("consumers fell behind or missed records")
        ? new Problem(
            stored.severity(),
            stored.scope().underLoad(),
            stored.mark(),
            stored.label(),
            stored.text())
        : stored;
  }

  private static Problem of(String reason) {
    Optional<String> failure = FAILURES.stream().filter(reason::contains).findFirst();
    Severity severity =
        failure
            .map(label -> FAILURES.indexOf(label) < 2 ? Severity.UNSAFE : Severity.INVALID)
            .orElse(Severity.DEGRADED);
    Matcher parts = FORM.matcher(reason);
    if (!parts.lookingAt()) {
      return new Problem(
          severity,
          reason.startsWith("PREVIEW,") ? Problem.Scope.LOADS : Problem.Scope.RUN,
          null,
          reason,
          reason);
    }
    String label = failure.orElse(parts.group(5));
    Mark mark =
        Stream.of(Mark.values()).filter(one -> one.label().equals(label)).findFirst().orElse(null);
    // The location of the problem either starts with an experiment's name or is the name of a
    // durability event. It is empty for the latency experiment.
    String where =
        Objects.toString(parts.group(3), parts.group(1) + Objects.toString(parts.group(4), ""));
    String cell = parts.group(2);
    Problem.Scope scope =
        where.isEmpty()
            ? new Problem.Scope(mark == Mark.ONE_JVM ? "" : "latency", cell, "", false)
            : EXPERIMENTS.stream()
                .filter(where::startsWith)
                .findFirst()
                .map(name -> new Problem.Scope(name, cell, "", false))
                .orElse(new Problem.Scope("", cell, where, false));
    return new Problem(severity, scope, mark, label, reason);
  }
}

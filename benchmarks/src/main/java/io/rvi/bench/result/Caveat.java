package io.rvi.bench.result;

import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a stored reason, such as {@code rate, isr-n3-none-1024: SENDER LATE: in 9 loads}.
 *
 * @param scope starts with the experiment, or is the durability event; empty for the main load
 * @param cell empty if the reason is about the whole run, or has an unknown form
 * @param label the reason without its evidence
 */
record Caveat(String scope, String cell, String label) {
  private static final Pattern FORM =
      Pattern.compile(
          "(.*?)([a-z0-9]+-n\\d+(?:-m\\d+)?-[a-z]+-\\d+)(?:-([a-z-]+))?[^:]*: (?:([a-z-]+): )?([^:]+)");
  private static final List<String> FAILURES =
      List.of("PROMISE BROKEN", "VIOLATED", "FAILED", "NOT RUN");

  static Caveat parse(String reason) {
    Matcher parts = FORM.matcher(reason);
    if (!parts.lookingAt()) {
      return new Caveat("", "", reason);
    }
    return new Caveat(
        Objects.toString(parts.group(3), parts.group(1) + Objects.toString(parts.group(4), "")),
        parts.group(2),
        FAILURES.stream().filter(reason::contains).findFirst().orElse(parts.group(5)));
  }

  /** Whether every citation of the bundle must mention it. */
  boolean isFailure() {
    return FAILURES.contains(label);
  }

  boolean isMark() {
    return Stream.of(Mark.values()).anyMatch(mark -> mark.label().equals(label));
  }
}

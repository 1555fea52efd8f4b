package io.rvi.bench.report;

import io.rvi.api.Flush;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Words a plan's warnings for the reader of the results, who cannot follow their advice. Bundles
 * store a warning as text, so only its reason is taken from there. What a backend ran is taken from
 * the table's designs.
 */
record SkippedWork(List<Design> designs) {
  /** A warning about work that was left out, which may end in advice after a semicolon. */
  private static final Pattern SKIP =
      Pattern.compile("(?<backend>[\\w-]+) skips (?<work>[^;]+?): (?<reason>[^;]+)(; .*)?");

  private static final Pattern MIN_ISR =
      Pattern.compile("min\\.insync\\.replicas: (\\d+) exceeds .*, so (.*)");

  /** Returns the note on a warning, or empty if the table's columns lack nothing. */
  Optional<String> note(String warning) {
    Matcher skip = SKIP.matcher(warning);
    if (!skip.matches()) {
      return Optional.of(warning);
    }
    String backend = skip.group("backend");
    String work = skip.group("work");
    String reason = skip.group("reason");
    if (work.startsWith("flush=")) {
      return ofFlush(backend, !work.equals("flush=none"), reason);
    }
    Matcher minIsr = MIN_ISR.matcher(reason);
    String why =
        minIsr.matches()
            ? " at min ISR " + minIsr.group(1) + ", because " + minIsr.group(2)
            : ": " + reason;
    return Optional.of(backend + " was not run with " + work + why);
  }

  /** A backend that skipped one way to fsync may have run with the other. */
  private Optional<String> ofFlush(String backend, boolean syncs, String reason) {
    List<Design> own = designs.stream().filter(one -> one.backend().equals(backend)).toList();
    if (own.stream().anyMatch(one -> (one.flush() != Flush.NONE) == syncs)) {
      return Optional.empty();
    }
    String how = own.isEmpty() ? "" : syncs ? " with fsync" : " without fsync";
    return Optional.of(backend + " was not run" + how + ", because " + reason);
  }
}

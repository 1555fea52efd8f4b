package io.rvi.bench.cli.jmh;

import io.rvi.bench.run.TimeRange;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A shorter variant of a long JMH command. It gives a quick preview of the same results. */
record QuickerCommand(TypedCommand command, TimeRange expected) {
  private static final Duration LONG = Duration.ofMinutes(15);

  /** The ways to shorten a command, ordered from least to most effect on what is measured. */
  private static final List<ArgumentEdit> SHORTCUTS =
      List.of(
          ArgumentEdit.ofOptions("f|wf", "-f", "1"),
          ArgumentEdit.ofOptions("wi|w"),
          ArgumentEdit.ofOptions("i|r"),
          ArgumentEdit.ofParameter("seconds", "10"),
          ArgumentEdit.ofParameter("topology", "embedded"),
          ArgumentEdit.ofParameter("replicas", "3"));

  /**
   * Returns a quicker variant of the typed command, or empty if the command is already short or no
   * shortcut shortens it.
   */
  static Optional<QuickerCommand> than(TypedCommand typed, TimeRange expected) throws IOException {
    QuickerCommand best = new QuickerCommand(typed, expected);
    for (ArgumentEdit shortcut : SHORTCUTS) {
      if (best.expected.middle().compareTo(LONG) > 0) {
        best = best.shortenedBy(shortcut);
      }
    }
    return Optional.of(best).filter(found -> !found.expected.equals(expected));
  }

  private QuickerCommand shortenedBy(ArgumentEdit shortcut) throws IOException {
    TypedCommand changed = command.with(shortcut);
    return changed
        .range()
        .filter(time -> time.middle().compareTo(expected.middle()) < 0)
        .map(time -> new QuickerCommand(changed, time))
        .orElse(this);
  }
}

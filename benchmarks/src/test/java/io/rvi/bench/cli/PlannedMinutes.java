package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The duration that {@code rvi plan} prints, on fast cores and on slow ones. */
record PlannedMinutes(int fast, int slow) {
  private static final Pattern RANGE = Pattern.compile("takes (?:about|(\\d+) to) (\\d+) min");

  static PlannedMinutes of(String plan) {
    Matcher range = RANGE.matcher(plan);
    assertThat(range.find()).as(plan).isTrue();
    return new PlannedMinutes(
        Integer.parseInt(Objects.requireNonNullElse(range.group(1), range.group(2))),
        Integer.parseInt(range.group(2)));
  }

  double middle() {
    return (fast + slow) / 2.0;
  }
}

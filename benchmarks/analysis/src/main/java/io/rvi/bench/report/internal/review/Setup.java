package io.rvi.bench.report.internal.review;

/**
 * The part of the requirements that decides which designs and figures are shown.
 *
 * @param failures how many crashes or disk losses the clusters are sized for
 * @param roundTripMs 0 for the one that was measured
 * @param fsyncMs likewise
 */
record Setup(Scenario scenario, int failures, double roundTripMs, double fsyncMs) {
  /** Its name in a page's data, which {@code review.js} builds from the controls. */
  String key() {
    return String.join(
        "/",
        scenario.label(),
        Integer.toString(failures),
        Words.plain(roundTripMs),
        Words.plain(fsyncMs));
  }
}

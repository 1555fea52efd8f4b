package io.rvi.bench.internal.stored.meaning;

/** The reasons why a figure must not be cited, most serious first. */
public enum Uncitable {
  INVALID_RUN("invalid run", "the run is invalid"),
  SUPERSEDED(
      "superseded by the run failures", "chance ordered these failures, so cite the run failures"),
  PREVIEW("preview", "fewer than five measurements or two clusters"),
  ONE_JVM("ONE JVM", "all nodes in one JVM"),
  COLD_JVMS("cold JVMs", "measured on cold JVMs"),
  UNVERIFIED_WARM_UP("unverified warm-up", "measured after an unverified warm-up");

  private final String label;
  private final String explanation;

  Uncitable(String label, String explanation) {
    this.label = label;
    this.explanation = explanation;
  }

  /** A short phrase for a citation or a chart. */
  public String label() {
    return label;
  }

  /** A phrase for a footnote. */
  public String explanation() {
    return explanation;
  }
}

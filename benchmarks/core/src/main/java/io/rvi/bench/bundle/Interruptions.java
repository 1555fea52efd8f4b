package io.rvi.bench.bundle;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The contents of {@code env/interruptions.json}, which only a resumed run has. */
public record Interruptions(int version, List<Interruption> interruptions) {
  /** The file's name in {@code env/}. */
  public static final String NAME = "interruptions.json";

  /** The file's path in a bundle. */
  public static final String PATH = "env/" + NAME;

  /**
   * One interruption. Times are ISO 8601, UTC.
   *
   * @param lastProgress when the run last recorded its progress before the interruption
   * @param cause the reason that the incomplete bundle gave for its state
   * @param trialsKept how many trials had finished
   * @param repeated the trial that was started again; null if all had finished
   */
  public record Interruption(
      String lastProgress,
      String resumed,
      String cause,
      int trialsKept,
      @Nullable String repeated) {}
}

package io.rvi.bench.bundle;

import io.rvi.bench.finding.AckAudit;
import org.jspecify.annotations.Nullable;

/**
 * An attempt at a trial that was void before its fault was injected. It is stored as {@code
 * void-N.json} beside the trial's raw files, and no figure includes it.
 *
 * @param part the event or slowdown; empty if the experiment has none
 * @param replaced whether another attempt followed
 * @param audit the verdict on {@code void-N.history}; null if the attempt has no history of its own
 */
public record VoidAttempt(
    int version,
    String experiment,
    String cell,
    String part,
    String reason,
    boolean replaced,
    @Nullable AckAudit audit) {
  /** The format version that this release writes. */
  public static final int VERSION = 1;

  public static final String PREFIX = "void-";
  public static final String EXTENSION = ".json";
  public static final String HISTORY_EXTENSION = ".history";

  /** Whether the attempt lost records or broke another guarantee. */
  public boolean isUnsafe() {
    return audit != null && !audit.violations().isEmpty();
  }
}

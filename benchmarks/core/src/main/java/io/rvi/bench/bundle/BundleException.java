package io.rvi.bench.bundle;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a bundle cannot be written or read. The one-line message names the path and says what
 * to do.
 */
public final class BundleException extends IOException {
  private final boolean damaged;

  /**
   * Creates an exception for a path that cannot be written or read.
   *
   * @param message one line
   */
  public BundleException(String message, @Nullable Throwable cause) {
    this(message, cause, false);
  }

  private BundleException(String message, @Nullable Throwable cause, boolean damaged) {
    super(message, cause);
    this.damaged = damaged;
  }

  /**
   * Creates an exception for a bundle that is modified, truncated or of an unsupported schema
   * version.
   *
   * @param message one line
   */
  public static BundleException damaged(String message, @Nullable Throwable cause) {
    return new BundleException(message, cause, true);
  }

  /** Whether the problem is the bundle's content rather than access to its directory. */
  public boolean isDamaged() {
    return damaged;
  }
}

package io.rvi.spi;

import org.jspecify.annotations.Nullable;

/**
 * A node or client could not start, for a reason that an operator can fix. The one-line message
 * names the port, path, service or key at fault and how to fix it.
 */
public final class StartException extends Exception {
  /** The category of the cause. */
  public enum Kind {
    /** A setting or an argument. */
    CONFIGURATION,
    /** A local resource, such as a port in use, an unusable directory or a full disk. */
    MACHINE,
    /** An external service that does not respond. */
    SERVICE,
    /** Data on disk that is damaged or does not belong to this node. */
    STORAGE
  }

  private final Kind kind;

  /**
   * Creates the exception.
   *
   * @param message one line that describes the problem and how to fix it
   */
  public StartException(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /** The category of the cause. */
  public Kind kind() {
    return kind;
  }
}

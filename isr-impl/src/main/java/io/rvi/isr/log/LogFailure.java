package io.rvi.isr.log;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A log operation failed because of a disk error or invalid data. The one-line message names the
 * file and, if there is one, the offset. After a failed write or flush, the log rejects all
 * operations until it is reopened (R16).
 */
public final class LogFailure extends IOException {
  /** The category of a failure. */
  public enum Kind {
    /** A read, write or flush failed. */
    DISK,
    /** The data on disk is corrupt or missing. */
    DAMAGED,
    /** The files are in the format of a later version of this software. */
    NEWER_FORMAT,
    /** An append was rejected because its batches are invalid or do not continue the log. */
    REFUSED,
    /** The directory belongs to another node or program, or is in use. */
    NOT_OURS
  }

  private final Kind kind;

  /**
   * Creates a failure.
   *
   * @param message one line that names the file and offset and says what to do
   */
  public LogFailure(Kind kind, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}

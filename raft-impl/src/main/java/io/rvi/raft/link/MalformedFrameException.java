package io.rvi.raft.link;

import java.io.IOException;

/**
 * Signals that a frame violates the format or its limits. The receiver of such a frame ends the
 * connection.
 */
public final class MalformedFrameException extends IOException {
  private static final long serialVersionUID = 1;

  public MalformedFrameException(String problem) {
    super(problem);
  }
}

package io.rvi.raft.link.internal.tcp;

import java.io.IOException;

/** A frame breaks the format or its limits, which ends its connection. */
public final class MalformedFrameException extends IOException {
  private static final long serialVersionUID = 1;

  public MalformedFrameException(String problem) {
    super(problem);
  }
}

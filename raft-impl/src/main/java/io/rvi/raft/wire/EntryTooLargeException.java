package io.rvi.raft.wire;

import java.io.IOException;

/** A leader's refusal of a batch that no log entry can hold. Ratis recreates it in the client. */
public final class EntryTooLargeException extends IOException {
  public EntryTooLargeException(String message) {
    super(message);
  }
}

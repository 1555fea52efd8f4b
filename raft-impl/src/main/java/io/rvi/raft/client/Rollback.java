package io.rvi.raft.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;

/**
 * Creates the error that reports a rolled-back cluster. A cluster counts as rolled back if a
 * majority confirms a state that is older than one this client has already seen.
 */
final class Rollback {
  private Rollback() {}

  /**
   * Returns the error for a proven rollback. The evidence must come from a linearizable read that
   * began after the client saw the later state.
   */
  static RequestFailedException provenBy(String evidence) {
    return new RequestFailedException(
        ErrorCode.CLOSED,
        evidence
            + ": the cluster has gone back in time, as after a restore from a backup; close this"
            + " client and open a new one");
  }
}

package io.rvi.raft.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;

/** The error of a client that remembers a later state than a majority of the cluster confirms. */
final class Rollback {
  private Rollback() {}

  /** The evidence must come from a linearizable read that began after the later state was seen. */
  static RequestFailedException provenBy(String evidence) {
    return new RequestFailedException(
        ErrorCode.CLOSED,
        evidence
            + ": the cluster has gone back in time, as after a restore from a backup; close this"
            + " client and open a new one");
  }
}

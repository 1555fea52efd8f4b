package io.rvi.raft.replica;

/** Finds the innermost cause of an exception. Ratis wraps disk errors in its own exceptions. */
public final class RootCause {
  private RootCause() {}

  /** Returns the innermost cause, or the failure itself if it has no cause. */
  public static Throwable of(Throwable failure) {
    Throwable root = failure;
    for (Throwable next = root.getCause(); next != null; next = root.getCause()) {
      root = next;
    }
    return root;
  }
}

package io.rvi.raft.node;

/** Finds the innermost cause of an exception. Ratis wraps disk errors in its own exceptions. */
final class RootCause {
  private RootCause() {}

  static Throwable of(Throwable failure) {
    Throwable root = failure;
    for (Throwable next = root.getCause(); next != null; next = root.getCause()) {
      root = next;
    }
    return root;
  }
}

package io.rvi.bench.trial;

/** Tells whether the process is ending, in which case shutdown hooks are killing the nodes. */
public final class ProcessEnd {
  private ProcessEnd() {}

  /** Whether the JVM has begun to shut down. This becomes true before any shutdown hook runs. */
  public static boolean hasBegun() {
    try {
      Runtime.getRuntime().removeShutdownHook(new Thread(() -> {}));
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }
}

package io.rvi.bench.host;

import io.rvi.bench.os.Signal;
import java.io.IOException;

/** A process that {@link Host#startJvm} started. */
public interface Child extends Remote, AutoCloseable {
  /**
   * Waits for an output line with a prefix, and returns the rest of it.
   *
   * @throws IOException if the process ends or takes too long
   */
  String awaitLine(String prefix) throws IOException;

  /** Returns the CPU time of the process, or zero if the OS does not report it. */
  long cpuTimeNs();

  /** Sends SIGSTOP or SIGCONT, unless the process has ended. */
  void signal(Signal signal);

  /** Kills the process and waits until it is gone. */
  @Override
  void close();
}

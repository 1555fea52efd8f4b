package io.rvi.bench.lab;

import io.rvi.spi.StartException;
import org.jspecify.annotations.Nullable;

/** The one JVM in which all nodes of some clusters run. The first node starts it. */
final class SharedJvm {
  /** The name of the process, and of its files. */
  static final String NAME = "nodes";

  private volatile @Nullable ProcessServer process;

  /** Starts the JVM with one node in it. */
  interface FirstNode {
    ProcessServer start() throws StartException;
  }

  /**
   * Starts a node.
   *
   * @param description what {@link ServerLine#ADD_NODE} needs if the JVM runs already
   */
  synchronized ProcessServer start(FirstNode first, String node, String description)
      throws StartException {
    ProcessServer running = process;
    if (running == null) {
      running = first.start();
      process = running;
    } else {
      GuestLauncher.addNode(running, node, description);
    }
    return running;
  }

  /** Takes no lock, so that it also ends a start that hangs. */
  void kill() {
    ProcessServer running = process;
    if (running != null) {
      running.kill();
    }
  }
}

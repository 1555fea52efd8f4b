package io.rvi.bench.lab.internal.server;

import io.rvi.bench.internal.host.Remote;
import io.rvi.bench.lab.LabException;
import io.rvi.bench.lab.internal.Timeouts;
import io.rvi.spi.NodeStatus;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One started server of a cluster, a node or a ZooKeeper server, whatever it runs in. Safe for use
 * by several threads. Once stopped or killed it never runs again; the cluster starts another.
 */
public interface Server extends Remote {
  /** Whether it runs, paused or not. */
  boolean alive();

  /** How it says it is; within {@link Timeouts#STATUS_WAIT}, also when it does not answer. */
  NodeStatus status();

  /** Stops it in order and waits for it; past {@link Timeouts#STOP_WAIT} it is killed. */
  void stop();

  /** Stops it as SIGKILL does and waits until it is gone. */
  void kill();

  /**
   * Freezes it (SIGSTOP).
   *
   * @throws LabException where it has no process of its own
   */
  void pause();

  /** Thaws it (SIGCONT); nothing when it is not paused. */
  void resume();

  /** Its process on its host, where it has one of its own. */
  OptionalLong pid();

  /**
   * Sends a {@link ServerLine} request to its JVM and returns the text of the response.
   *
   * @return empty if it has no JVM of its own
   * @throws LabException when the JVM does not respond
   */
  default Optional<String> askJvm(String request) {
    return Optional.empty();
  }
}

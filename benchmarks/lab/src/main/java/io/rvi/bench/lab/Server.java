package io.rvi.bench.lab;

import io.rvi.bench.host.Remote;
import io.rvi.bench.os.LabException;
import io.rvi.spi.NodeStatus;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A started server of a cluster, such as a node or a ZooKeeper server, in any topology.
 * Implementations are thread-safe. A stopped or killed instance never runs again; a restart creates
 * a new one.
 */
public interface Server extends Remote {
  /** Whether the server is alive, even if it is paused. */
  boolean alive();

  /**
   * Returns the status within {@link Timeouts#STATUS_WAIT}, even if the server does not respond.
   */
  NodeStatus status();

  /**
   * Stops the server gracefully and waits for it to end. The server is killed if it is still
   * running after {@link Timeouts#STOP_WAIT}.
   */
  void stop();

  /** Stops the server abruptly, as SIGKILL does, and waits until it is gone. */
  void kill();

  /**
   * Pauses the server (SIGSTOP).
   *
   * @throws LabException if it does not run in its own process
   */
  void pause();

  /** Resumes the server (SIGCONT). This has no effect if it is not paused. */
  void resume();

  /** Returns the server's pid on its host, if it runs in its own process. */
  OptionalLong pid();

  /**
   * Sends a {@link ServerLine} request to the server's JVM and returns the text of the response.
   *
   * @return empty if the server has no JVM of its own
   * @throws LabException when the JVM does not respond
   */
  default Optional<String> askJvm(String request) {
    return Optional.empty();
  }
}

package io.rvi.bench.remote;

import java.util.List;
import java.util.Optional;

/**
 * A local program that runs {@link AgentScript} on a host and forwards the script's standard
 * streams.
 */
interface AgentTransport {
  static AgentTransport of(HostSpec host) {
    Pod pod = host.pod();
    return pod == null ? new SshCommand(host) : new PodCommand(pod);
  }

  /** The program's command line. */
  List<String> line();

  /** Returns the command line that a user would type to run a shell command on the host. */
  String typed(String command);

  /** Explains why the script did not start. */
  HostFailure beforeLogin(Ending ending);

  /**
   * Explains why the connection broke, or returns empty if the script or the agent exited on its
   * own.
   */
  Optional<HostFailure> afterLogin(Ending ending);
}

package io.rvi.bench.lab.internal.agent;

import io.rvi.bench.lab.internal.kubernetes.Pod;
import java.util.List;
import java.util.Optional;

/**
 * A local program that runs {@link AgentScript} on a host and forwards the script's standard
 * streams.
 */
interface Transport {
  static Transport of(HostSpec host) {
    Pod pod = host.pod();
    return pod == null ? new SshCommand(host) : new PodCommand(pod);
  }

  /** The program's command line. */
  List<String> line();

  /** Returns the command line that a user would type to run a shell command on the host. */
  String typed(String command);

  /** Explains why the script did not start. */
  Failure beforeLogin(Ending ending);

  /**
   * Explains why the connection broke, or returns empty if the script or the agent exited on its
   * own.
   */
  Optional<Failure> afterLogin(Ending ending);
}

package io.rvi.bench.lab.internal.agent;

import io.rvi.bench.lab.internal.kubernetes.Pod;
import java.util.List;
import java.util.Optional;

/** A local program that runs {@link AgentScript} on a host and carries its standard streams. */
interface Transport {
  static Transport of(HostSpec host) {
    Pod pod = host.pod();
    return pod == null ? new SshCommand(host) : new PodCommand(pod);
  }

  /** The program's command line. */
  List<String> line();

  /** What a user types to run a shell command on the host in the same way. */
  String typed(String command);

  /** Why the script did not start. */
  Failure beforeLogin(Ending ending);

  /** Why the connection broke; empty if the script or the agent ended by itself. */
  Optional<Failure> afterLogin(Ending ending);
}

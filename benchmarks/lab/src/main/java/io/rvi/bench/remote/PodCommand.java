package io.rvi.bench.remote;

import java.util.List;
import java.util.Optional;

/**
 * Reaches a pod through {@code kubectl exec}. kubectl exits with the same code for most failures,
 * so this class asks the Kubernetes API for the cause.
 */
record PodCommand(Pod pod) implements AgentTransport {
  /** A process that was killed by a signal exits with this value plus the signal number. */
  private static final int SIGNALLED = 128;

  @Override
  public List<String> line() {
    return pod.exec(AgentScript.SCRIPT);
  }

  @Override
  public String typed(String command) {
    return AgentScript.typed(pod.exec(command));
  }

  @Override
  public HostFailure beforeLogin(Ending ending) {
    return trouble()
        .orElseGet(
            () ->
                new HostFailure(
                    SetupStage.CONNECTION,
                    "kubectl exec ran no command",
                    ending.lastLines(),
                    "check that the image has sh, and that the API server reaches the pod's node"));
  }

  @Override
  public Optional<HostFailure> afterLogin(Ending ending) {
    return trouble().or(() -> ofKubectl(ending));
  }

  private Optional<HostFailure> trouble() {
    return pod.trouble()
        .map(one -> new HostFailure(SetupStage.CONNECTION, one.cause(), List.of(), one.remedy()));
  }

  /**
   * Explains why kubectl itself ended. Returns empty if kubectl only passed on the exit code of the
   * remote command.
   */
  static Optional<HostFailure> ofKubectl(Ending ending) {
    Integer code = ending.exitCode();
    List<String> said = ending.sinceLogin();
    // Only this message proves that the remote command exited, because kubectl can exit with 0 when
    // its stream is dropped.
    if (said.contains("command terminated with exit code " + code)) {
      return Optional.empty();
    }
    return Optional.of(
        code != null && code > SIGNALLED
            ? new HostFailure(
                SetupStage.CONNECTION,
                "kubectl was killed by signal " + (code - SIGNALLED),
                List.of(),
                "check the memory of the machine or pod in which rvi runs")
            : new HostFailure(
                SetupStage.CONNECTION,
                "kubectl exec broke off or stalled, although the API shows the pod as running",
                said,
                "check its node and the connection to the API server"));
  }
}

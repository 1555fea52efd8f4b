package io.rvi.bench.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the commands for pods without running kubectl. The tests in {@code .ci/kubernetes} run it.
 */
final class PodCommandTest {
  private static final Pod POD =
      new Pod(new Kubectl("my cluster", "rvi"), "rvi-host-0", "1", "n1", "host", 0, "");

  private static final HostSpec HOST =
      new HostSpec("a", new HostSpec.Login("", "", ""), "", "/my work", "java", true)
          .at(new Pods.Found(POD, "10.0.0.5", "east"));

  @Test
  void shouldBlameTheConnectionWhenKubectlEndsWithoutAnError() {
    Ending dropped = new Ending("", AgentScript.LOGGED_IN + "\n", 0);
    assertThat(PodCommand.ofKubectl(dropped).orElseThrow().text())
        .contains("kubectl exec broke off")
        .doesNotContain("memory");
  }

  @Test
  void shouldSendPathsAsInputAndNameThePodAsTheOwnerOfItsFiles() {
    assertThat(AgentTransport.of(HOST).line())
        .endsWith("rvi-host-0", "--", "sh", "-c", AgentScript.SCRIPT);
    assertThat(AgentScript.settings(HOST).lines())
        .containsExactly("java", "/my work", "10.0.0.5", "false", "rvi-host-0");
  }

  @Test
  void shouldQuoteTheCommandThatAUserTypes() {
    assertThat(AgentTransport.of(HOST).typed("java -version"))
        .isEqualTo(
            "kubectl '--context=my cluster' --namespace=rvi exec --stdin --container=host rvi-host-0"
                + " -- sh -c 'java -version'");
  }

  @Test
  void shouldTellAKilledKubectlFromAKilledAgent() {
    String login = AgentScript.LOGGED_IN + "\n";

    assertThat(
            PodCommand.ofKubectl(new Ending("", login + "a warning of the agent", 137))
                .orElseThrow()
                .cause())
        .isEqualTo("kubectl was killed by signal 9");
    assertThat(
            PodCommand.ofKubectl(
                new Ending("", login + "command terminated with exit code 137", 137)))
        .isEmpty();
    assertThat(PodCommand.ofKubectl(new Ending("", login, null)).orElseThrow().cause())
        .contains("stalled");
    assertThat(PodCommand.ofKubectl(new Ending("", login + "error: EOF", 1)).orElseThrow().text())
        .contains("broke off", "(error: EOF)");
  }

  @Test
  void shouldReachAJmhForkWhole() throws IOException {
    assertThat(HostSpec.read(HostSpec.write(List.of(HOST)))).containsExactly(HOST);
  }
}

package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.HostKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Evaluates the shipped network policy as Kubernetes defines it, for each way to run that the guide
 * shows. No policy applies to {@code kubectl exec}, which goes through the kubelet.
 */
final class NetworkPolicyTest {
  private static final String FILE = "network.yaml";
  private static final JsonNode STRANGER = labels(Map.of("app.kubernetes.io/name", "web"));

  private final JsonNode policy = KubernetesManifestsTest.read(FILE).required("spec");
  private final JsonNode host = labelsOf("hosts.yaml");
  private final JsonNode client = labelsOf("client.yaml");

  NetworkPolicyTest() throws IOException {}

  @Test
  void shouldBeAppliedByDefault() throws IOException {
    assertThat(KubernetesManifestsTest.read("kustomization.yaml").required("resources"))
        .map(JsonNode::stringValue)
        .contains(FILE);
  }

  @Test
  void shouldAdmitTheJobAndTheHostsAndNoOtherPod() {
    for (JsonNode target : List.of(host, client)) {
      assertThat(admits(policy, client, target)).isTrue();
      assertThat(admits(policy, host, target)).isTrue();
      assertThat(admits(policy, STRANGER, target)).isFalse();
    }
    assertThat(policy.findValues("ipBlock")).isEmpty();
  }

  @Test
  void shouldProtectThePodsThatRviUsesByDefault() {
    String[] label = HostKeys.KUBE_SELECTOR.defaultText().split("=", 2);

    assertThat(host.path(label[0]).asString("")).isEqualTo(label[1]);
    assertThat(selects(policy.required("podSelector"), host)).isTrue();
  }

  @Test
  void shouldLetTheJobCallTheApiServer() {
    assertThat(policy.required("policyTypes"))
        .map(JsonNode::stringValue)
        .containsExactly("Ingress");
  }

  @ParameterizedTest
  @ValueSource(strings = {"small-cluster.yaml", "small-cluster-client.yaml"})
  void shouldKeepThePodsLabelsInASmallCluster(String patch) throws IOException {
    assertThat(KubernetesManifestsTest.read(patch).findValuesAsString("path"))
        .isNotEmpty()
        .allMatch(path -> path.startsWith("/spec/template/spec/"));
  }

  @Test
  void shouldLeaveAUsersOwnPodsAloneUntilTheyHaveTheGuidesLabel() throws IOException {
    String[] label =
        Page.read(Page.ROOT.resolve("docs/guide/own-machines.md"))
            .code()
            .filter(code -> code.startsWith("app.kubernetes.io/part-of="))
            .findFirst()
            .orElseThrow()
            .split("=", 2);
    JsonNode own = labels(Map.of(label[0], label[1]));

    assertThat(admits(policy, client, STRANGER)).isTrue();
    assertThat(admits(policy, own, own)).isTrue();
    assertThat(admits(policy, own, host)).isTrue();
    assertThat(admits(policy, client, own)).isTrue();
    assertThat(admits(policy, STRANGER, own)).isFalse();
  }

  @Test
  void shouldAdmitOneOutsideMachineOnceItsLineIsUncommented() throws IOException {
    String text = Files.readString(Path.of("kubernetes", FILE)).replace("# - ipBlock", "- ipBlock");
    JsonNode opened = KubernetesManifestsTest.parse(text).required("spec");

    assertThat(opened.at("/ingress/0/from/1/ipBlock/cidr").asString("")).endsWith("/32");
    assertThat(admits(opened, host, host)).isTrue();
    assertThat(admits(opened, STRANGER, host)).isFalse();
  }

  /** Takes the labels of two pods in the policy's namespace. Fails on a field it cannot judge. */
  private static boolean admits(JsonNode policy, JsonNode source, JsonNode target) {
    boolean isAdmitted = !selects(policy.required("podSelector"), target);
    for (JsonNode rule : policy.required("ingress")) {
      assertThat(rule.propertyNames()).containsExactly("from");
      assertThat(rule.required("from")).as("an empty list admits everyone").isNotEmpty();
      for (JsonNode peer : rule.required("from")) {
        assertThat(peer.propertyNames()).singleElement().isIn("podSelector", "ipBlock");
        isAdmitted |= peer.has("podSelector") && selects(peer.required("podSelector"), source);
      }
    }
    return isAdmitted;
  }

  private static boolean selects(JsonNode selector, JsonNode labels) {
    assertThat(selector.propertyNames()).containsExactly("matchLabels");
    return labels.properties().containsAll(selector.required("matchLabels").properties());
  }

  private static JsonNode labelsOf(String file) throws IOException {
    return KubernetesManifestsTest.read(file).requiredAt("/spec/template/metadata/labels");
  }

  private static JsonNode labels(Map<String, String> labels) {
    return JsonMapper.shared().valueToTree(labels);
  }
}

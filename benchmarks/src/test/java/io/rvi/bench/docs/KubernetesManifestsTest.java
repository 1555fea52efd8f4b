package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks the manifests against requirements that are common in real Kubernetes clusters. The
 * single-node cluster of {@code .ci/kubernetes} does not have these requirements.
 */
final class KubernetesManifestsTest {
  @ParameterizedTest
  @ValueSource(strings = {"client.yaml", "hosts.yaml"})
  void shouldOptOutOfEvictionsAndMeshes(String file) throws IOException {
    JsonNode pod = read(file).at("/spec/template/metadata");
    JsonNode annotations = pod.path("annotations");

    assertThat(annotations.path("karpenter.sh/do-not-disrupt").stringValue()).isEqualTo("true");
    assertThat(annotations.path("linkerd.io/inject").stringValue()).isEqualTo("disabled");
    assertThat(pod.path("labels").path("sidecar.istio.io/inject").stringValue()).isEqualTo("false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"client.yaml", "hosts.yaml"})
  void shouldDeclareResourcesForEveryContainerButNoCpuLimit(String file) throws IOException {
    assertThat(read(file).findParents("image"))
        .isNotEmpty()
        .allSatisfy(
            container -> {
              assertThat(container.at("/resources/requests").propertyNames())
                  .contains("cpu", "memory");
              assertThat(container.at("/resources/limits").propertyNames())
                  .containsExactly("memory");
            });
  }

  @ParameterizedTest
  @CsvSource({"hosts.yaml, small-cluster.yaml", "client.yaml, small-cluster-client.yaml"})
  void shouldRelaxOnlyRulesThatThePodsHave(String file, String patch) throws IOException {
    JsonNode pods = read(file);
    assertThat(read(patch).findValuesAsString("path"))
        .isNotEmpty()
        .noneMatch(path -> pods.at(path).isMissingNode());
  }

  /**
   * In {@code zones}, each letter stands for one node and names its zone. The guide requires the
   * layout "aabc" for three hosts, and "aabbcc" for five.
   */
  @ParameterizedTest
  @CsvSource({"3, aabc", "3, aaabc", "3, aabbc", "3, aabbcc", "5, aabbcc"})
  void shouldScheduleEveryPodInAnyOrder(int hosts, String zones) throws IOException {
    List<JsonNode> pods = new ArrayList<>(Collections.nCopies(hosts, template("hosts.yaml")));
    pods.add(template("client.yaml"));

    assertThat(Scheduler.deadEnds(zones, pods)).isEmpty();
  }

  @Test
  void shouldNeedTheClientsAffinityToAvoidADeadEnd() throws IOException {
    JsonNode host = template("hosts.yaml");
    JsonNode client = template("client.yaml");
    ((ObjectNode) client.at("/spec/affinity")).remove("podAffinity");

    assertThat(Scheduler.deadEnds("aabc", List.of(host, host, host, client))).isNotEmpty();
  }

  private static JsonNode template(String file) throws IOException {
    return read(file).at("/spec/template");
  }

  static JsonNode read(String file) throws IOException {
    return parse(Files.readString(Path.of("kubernetes", file)));
  }

  static JsonNode parse(String text) {
    return JsonMapper.shared()
        .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text));
  }
}

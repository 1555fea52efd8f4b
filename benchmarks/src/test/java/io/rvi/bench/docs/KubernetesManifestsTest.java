package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks what common clusters require, but the single node of {@code .ci/kubernetes} does not. */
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

  @Test
  void shouldRelaxOnlyRulesThatTheHostsHave() throws IOException {
    JsonNode hosts = read("hosts.yaml");
    assertThat(read("small-cluster.yaml").findValuesAsString("path"))
        .isNotEmpty()
        .noneMatch(path -> hosts.at(path).isMissingNode());
  }

  private static JsonNode read(String file) throws IOException {
    String text = Files.readString(Path.of("kubernetes", file));
    return JsonMapper.shared()
        .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text));
  }
}

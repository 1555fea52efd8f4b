package io.rvi.bench.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the parsing of Kubernetes API objects. These tests do not run kubectl, but the tests in
 * {@code .ci/kubernetes} do.
 */
final class PodsTest {
  private static final Kubectl KUBECTL = new Kubectl("test", "rvi");

  private static final String RUNNING =
      """
      {"metadata": {"name": "rvi-host-0", "uid": "1"},
       "spec": {"nodeName": "n1", "containers": [
         {"name": "host", "resources": {"limits": {"cpu": "500m"}}}, {"name": "proxy"}]},
       "status": {"phase": "Running", "podIPs": [{"ip": "fd00::5"}, {"ip": "10.0.0.5"}],
         "containerStatuses": [{"name": "host", "restartCount": 1, "state": {"running": {}}}]}}
      """;

  @TempDir private Path account;

  @Test
  void shouldNeverFallBackToTheCurrentContext() throws IOException {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Kubectl.of("", "rvi", account))
        .withMessageContaining("needs both kubeContext and kubeNamespace");

    Files.writeString(account.resolve("namespace"), "own\n");

    assertThat(Kubectl.of("", "", account).command("get"))
        .containsExactly("kubectl", "--kubeconfig=/dev/null", "--namespace=own", "get");
    assertThat(Kubectl.of("-my cluster", "rvi", account).command("get"))
        .containsExactly("kubectl", "--context=-my cluster", "--namespace=rvi", "get");
    assertThatIllegalArgumentException().isThrownBy(() -> Kubectl.of("other", "", account));
  }

  @Test
  void shouldReadTheAddressTheContainerAndTheZoneOfTheNode() {
    assertThat(read(json(RUNNING)))
        .isEqualTo(
            new Pods.Found(
                new Pod(KUBECTL, "rvi-host-0", "1", "n1", "host", 1, "500m"),
                "10.0.0.5",
                "zone-of-n1"));
  }

  @Test
  void shouldPreferThePodsOwnZoneLabel() {
    String labels = "{'topology.kubernetes.io/zone': 'east'}";

    assertThat(read(with("/metadata", "labels", labels)).zone()).isEqualTo("east");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "/status | podIPs | [{'ip': 'fd00::5'}] | has no IPv4 address",
        "/metadata | deletionTimestamp | '2026-01-01T00:00:00Z' | (it is being deleted)",
        "/status/containerStatuses/0 | state | {'waiting': {'reason': 'ErrImagePull', 'message': 'denied'}} | (ErrImagePull: denied)"
      })
  void shouldRefuseAPodThatCannotServe(String parent, String field, String value, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(with(parent, field, value)))
        .withMessageContainingAll("pod rvi-host-0", message);
  }

  @Test
  void shouldSayWhyAPodHasNoNode() {
    JsonNode pending =
        json(
            """
            {'metadata': {'name': 'p'}, 'status': {'phase': 'Pending', 'conditions': [
              {'type': 'PodScheduled', 'reason': 'Unschedulable', 'message': 'Insufficient cpu'}]}}
            """);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(pending))
        .withMessageContaining("(Unschedulable: Insufficient cpu)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "/metadata | uid | '2' | the pod was deleted or evicted",
        "/metadata | deletionTimestamp | '2026-01-01T00:00:00Z' | the pod was deleted",
        "/status | reason | 'Evicted' | its node evicted the pod",
        "/status | conditions | [{'type': 'DisruptionTarget', 'status': 'True', 'reason': 'PreemptionByScheduler'}] | the pod was evicted (PreemptionByScheduler)",
        "/status | containerStatuses | [{'name': 'host', 'restartCount': 2, 'lastState': {'terminated': {'reason': 'OOMKilled'}}}] | the pod's container ended (OOMKilled)"
      })
  void shouldSayWhatHappenedToAPod(String parent, String field, String value, String cause) {
    Pod pod = read(json(RUNNING)).pod();

    assertThat(pod.trouble(with(parent, field, value)).orElseThrow().cause()).startsWith(cause);
  }

  @Test
  void shouldFindTroubleOnlyIfThePodHasChanged() {
    Pod pod = read(json(RUNNING)).pod();

    assertThat(pod.trouble(json(RUNNING))).isEmpty();
    assertThat(pod.trouble(MissingNode.getInstance())).isPresent();
  }

  @Test
  void shouldTakeOtherZonesFirstAndThenOtherNodes() {
    List<Pods.Found> pods =
        List.of(
            found("p0", "n1", "east"),
            found("p1", "n1", "east"),
            found("p2", "n2", "east"),
            found("p3", "n3", "west"),
            found("p4", "n4", "north"));

    assertThat(Pods.spread(pods))
        .extracting(one -> one.pod().name())
        .containsExactly("p0", "p4", "p3", "p2", "p1");
  }

  @ParameterizedTest
  @CsvSource({"abcc, cabc", "abcbc, bcabc", "abcba, abcab", "abccba, abcabc", "abccbac, cabcabc"})
  void shouldTakeTheZonesInTurn(String listed, String taken) {
    List<Pods.Found> pods =
        IntStream.range(0, listed.length())
            .mapToObj(i -> found("p" + i, "n" + i, listed.substring(i, i + 1)))
            .toList();
    assertThat(Pods.spread(pods)).extracting(Pods.Found::zone).containsExactly(taken.split(""));
  }

  private static Pods.Found found(String name, String node, String zone) {
    return new Pods.Found(new Pod(KUBECTL, name, name, node, "host", 0, ""), "10.0.0.1", zone);
  }

  private static Pods.Found read(JsonNode pod) {
    ObjectNode list = JsonMapper.shared().createObjectNode();
    list.putArray("items").add(pod);
    return Pods.read(KUBECTL, list, node -> "zone-of-" + node).get(0);
  }

  private static JsonNode with(String parent, String field, String value) {
    JsonNode pod = json(RUNNING);
    ((ObjectNode) pod.at(parent)).set(field, json(value));
    return pod;
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text.replace('\'', '"'));
  }
}

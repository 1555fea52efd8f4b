package io.rvi.bench.remote;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * One container of one pod, as it was when the pods were listed.
 *
 * @param uid the id that distinguishes the pod from a StatefulSet replacement with the same name
 * @param restarts the container's restart count
 * @param cpuLimit the CPU limit, such as {@code 500m}, or empty if there is none
 */
public record Pod(
    Kubectl kubectl,
    String name,
    String uid,
    String node,
    String container,
    int restarts,
    String cpuLimit) {
  private static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

  /** Why a pod cannot be used, and what to do about it. */
  public record Trouble(String cause, String remedy) {}

  /** Parses a pod from the API, and chooses the same container that kubectl would. */
  static Pod of(Kubectl kubectl, JsonNode pod) {
    String container =
        pod.at("/metadata/annotations")
            .path(DEFAULT_CONTAINER)
            .asString(pod.at("/spec/containers/0/name").asString(""));
    return new Pod(
        kubectl,
        pod.at("/metadata/name").asString(""),
        pod.at("/metadata/uid").asString(""),
        pod.at("/spec/nodeName").asString(""),
        container,
        status(pod, container).path("restartCount").asInt(0),
        named(pod.at("/spec/containers"), container)
            .at("/resources/limits/cpu")
            .asString(pod.at("/spec/resources/limits/cpu").asString("")));
  }

  /** Returns the command line that runs a shell command in the pod, with the caller's input. */
  public List<String> exec(String command) {
    return kubectl.command(
        "exec", "--stdin", "--container=" + container, name, "--", "sh", "-c", command);
  }

  /**
   * Asks the Kubernetes API why a command in this pod has failed. Returns empty if the API shows no
   * reason.
   */
  public Optional<Trouble> trouble() {
    try {
      if (kubectl.denies("get", "pods/" + name)
          || kubectl.denies("create", "pods/" + name, "--subresource=exec")) {
        return Optional.of(
            new Trouble(
                "the permission to run commands in this pod is missing",
                "allow get on pods and create on pods/exec for it in namespace "
                    + kubectl.namespace()));
      }
      return trouble(kubectl.get("pod " + name, "pod", name, "--ignore-not-found"));
    } catch (IllegalArgumentException e) {
      return Optional.of(new Trouble(String.valueOf(e.getMessage()), "check the API server"));
    }
  }

  /**
   * Determines what happened to this pod by comparing it with the current pod of the same name, if
   * there is one.
   */
  Optional<Trouble> trouble(JsonNode now) {
    String wait = "keep drains and autoscalers off its node, and wait until it runs again";
    if (!now.at("/metadata/uid").asString("").equals(uid)) {
      return Optional.of(new Trouble("the pod was deleted or evicted", wait));
    }
    if (now.at("/status/reason").asString("").equals("Evicted")) {
      return Optional.of(
          new Trouble(
              "its node evicted the pod (" + now.at("/status/message").asString("").strip() + ")",
              "request enough of that resource, and wait until it runs again"));
    }
    JsonNode disruption = condition(now, "DisruptionTarget");
    if (disruption.path("status").asString("").equals("True")) {
      return Optional.of(
          new Trouble(
              "the pod was evicted (" + disruption.path("reason").asString("") + ")", wait));
    }
    if (now.path("metadata").has("deletionTimestamp")) {
      return Optional.of(new Trouble("the pod was deleted", wait));
    }
    JsonNode status = status(now, container);
    boolean hasRestarted = status.path("restartCount").asInt(0) > restarts;
    JsonNode end = status.at(hasRestarted ? "/lastState/terminated" : "/state/terminated");
    if (end.isMissingNode() && !hasRestarted) {
      return Optional.empty();
    }
    String reason = end.path("reason").asString("no reason given");
    return Optional.of(
        new Trouble(
            "the pod's container ended (" + reason + ")",
            reason.equals("OOMKilled")
                ? "raise its memory request and limit"
                : "see \"kubectl describe pod " + name + "\""));
  }

  /** Returns Kubernetes' reason why the container is not running, or empty if it is running. */
  Optional<String> whyNotRunning(JsonNode pod) {
    JsonNode state = status(pod, container).path("state");
    if (pod.path("metadata").has("deletionTimestamp")) {
      return Optional.of("it is being deleted");
    }
    if (state.has("running")) {
      return Optional.empty();
    }
    JsonNode detail = node.isEmpty() ? condition(pod, "PodScheduled") : state.path("waiting");
    String reason = detail.path("reason").asString(pod.at("/status/phase").asString("Pending"));
    String message = detail.path("message").asString("").strip();
    return Optional.of(message.isEmpty() ? reason : reason + ": " + message);
  }

  private static JsonNode status(JsonNode pod, String container) {
    return named(pod.at("/status/containerStatuses"), container);
  }

  private static JsonNode named(JsonNode items, String name) {
    return first(items, "name", name);
  }

  private static JsonNode condition(JsonNode pod, String type) {
    return first(pod.at("/status/conditions"), "type", type);
  }

  private static JsonNode first(JsonNode items, String field, String value) {
    return items
        .valueStream()
        .filter(item -> item.path(field).asString("").equals(value))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }
}

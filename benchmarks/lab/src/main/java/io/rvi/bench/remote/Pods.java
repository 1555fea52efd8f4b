package io.rvi.bench.remote;

import io.rvi.bench.os.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** Finds pods, and the nodes and zones in which they run. */
public final class Pods {
  private static final String ZONE = "topology.kubernetes.io/zone";

  private Pods() {}

  /**
   * A running pod.
   *
   * @param zone the availability zone, or empty if it is unknown
   */
  public record Found(Pod pod, String address, String zone) {}

  /**
   * Returns the pods that match a label selector, ordered so that the first ones are spread over as
   * many zones and nodes as possible.
   *
   * @param notes a callback that receives a note if zones cannot be read
   * @throws IllegalArgumentException with the cause and the remedy, unless all pods are running
   */
  public static List<Found> select(Kubectl kubectl, String selector, Consumer<String> notes) {
    String subject = "the pods of namespace " + kubectl.namespace();
    JsonNode list;
    try {
      list = kubectl.get(subject, "pods", "--selector=" + selector);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          kubectl.denies("list", "pods")
              ? "the permission to list " + subject + " is missing; allow list on pods there"
              : e.getMessage() + "; check kubeContext, kubeSelector and the API server",
          e);
    }
    if (list.path("items").isEmpty()) {
      throw new IllegalArgumentException(
          "none of "
              + subject
              + " matches "
              + selector
              + "; apply the manifests in benchmarks/kubernetes, or change kubeSelector");
    }
    Map<String, String> zones = new HashMap<>();
    return spread(
        read(kubectl, list, node -> zones.computeIfAbsent(node, one -> zone(kubectl, one, notes))));
  }

  /**
   * Finds the pod that rvi runs in, if that pod is in this namespace and its name equals the host
   * name. Returns empty if kubectl uses a named context instead of the pod's service account.
   */
  public static Optional<Found> own(Kubectl kubectl) throws IOException {
    Optional<Path> hostName = Linux.file("/proc/sys/kernel/hostname");
    if (!kubectl.context().isEmpty() || hostName.isEmpty()) {
      return Optional.empty();
    }
    String field = "--field-selector=metadata.name=" + Files.readString(hostName.get()).strip();
    try {
      JsonNode list = kubectl.get("rvi's own pod", "pods", field);
      return list.path("items")
          .valueStream()
          .map(item -> found(Pod.of(kubectl, item), item, node -> zone(kubectl, node, note -> {})))
          .findFirst();
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Reads the API's list of pods. */
  static List<Found> read(Kubectl kubectl, JsonNode list, UnaryOperator<String> zoneOfNode) {
    List<Found> all = new ArrayList<>();
    for (JsonNode item : list.path("items")) {
      Pod pod = Pod.of(kubectl, item);
      Optional<String> why = pod.whyNotRunning(item);
      if (why.isPresent()) {
        throw new IllegalArgumentException(
            "pod "
                + pod.name()
                + " is not running ("
                + why.get()
                + "); wait for it, or see \"kubectl describe pod "
                + pod.name()
                + "\"");
      }
      Found found = found(pod, item, zoneOfNode);
      if (found.address().isEmpty()) {
        throw new IllegalArgumentException(
            "pod " + pod.name() + " has no IPv4 address; use an IPv4 or dual-stack cluster");
      }
      all.add(found);
    }
    return all;
  }

  private static Found found(Pod pod, JsonNode item, UnaryOperator<String> zoneOfNode) {
    String address =
        item.at("/status/podIPs")
            .valueStream()
            .map(entry -> entry.path("ip").asString(""))
            .filter(ip -> !ip.contains(":"))
            .findFirst()
            .orElse("");
    // Recent Kubernetes releases copy the node's zone label to the pod, in which case the node need
    // not be read.
    String zone = zone(item);
    return new Found(pod, address, zone.isEmpty() ? zoneOfNode.apply(pod.node()) : zone);
  }

  private static String zone(JsonNode object) {
    return object.at("/metadata/labels").path(ZONE).asString("");
  }

  private static String zone(Kubectl kubectl, String node, Consumer<String> notes) {
    try {
      return zone(kubectl.get("the zone of a node", "node", node));
    } catch (IllegalArgumentException e) {
      if (!kubectl.denies("get", "nodes/" + node)) {
        throw e;
      }
      notes.accept("zones are unknown; allow get on nodes, as zones.yaml of the manifests does");
      return "";
    }
  }

  /**
   * Orders the pods so that the first ones, which a run uses, are spread out. At each step, it
   * picks a pod from the least used zone and, within that zone, from the least used node. The zones
   * rotate in a fixed order, largest first, because rvi assigns hosts to three zones in turn, and
   * therefore assumes that a zone failure takes down the first and the fourth host together.
   */
  static List<Found> spread(List<Found> pods) {
    List<Found> left = new ArrayList<>(pods);
    List<Found> ordered = new ArrayList<>();
    while (!left.isEmpty()) {
      Found next =
          Collections.min(
              left,
              Comparator.<Found>comparingLong(one -> uses(ordered, one, Found::zone))
                  .thenComparingLong(one -> -uses(pods, one, Found::zone))
                  .thenComparing(Found::zone)
                  .thenComparingLong(one -> uses(ordered, one, found -> found.pod().node()))
                  .thenComparing(one -> one.pod().name()));
      left.remove(next);
      ordered.add(next);
    }
    return ordered;
  }

  private static long uses(List<Found> chosen, Found candidate, Function<Found, String> place) {
    return chosen.stream().map(place).filter(place.apply(candidate)::equals).count();
  }
}

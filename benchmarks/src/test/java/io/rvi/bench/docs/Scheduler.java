package io.rvi.bench.docs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Applies Kubernetes' required rules of affinity, anti-affinity and topology spread to pod
 * templates. Each node has room for one pod. Preferred rules are ignored, because other preferences
 * can outweigh them.
 *
 * @param zones one letter for each node, which names its zone
 * @param placed the pod on each node that has one
 */
record Scheduler(String zones, Map<Integer, JsonNode> placed) {
  private static final String REQUIRED = "/requiredDuringSchedulingIgnoredDuringExecution";

  /**
   * Tries every order of the pods and every permitted node, and returns the states that leave a pod
   * pending.
   */
  static Set<String> deadEnds(String zones, List<JsonNode> pods) {
    Set<String> found = new TreeSet<>();
    new Scheduler(zones, Map.of()).explore(pods, found);
    return found;
  }

  private void explore(List<JsonNode> pending, Set<String> deadEnds) {
    boolean isStuck = !pending.isEmpty();
    for (JsonNode pod : pending.stream().distinct().toList()) {
      List<JsonNode> rest = new ArrayList<>(pending);
      rest.remove(pod);
      for (int node = 0; node < zones.length(); node++) {
        if (admits(pod, node)) {
          isStuck = false;
          Map<Integer, JsonNode> next = new HashMap<>(placed);
          next.put(node, pod);
          new Scheduler(zones, next).explore(rest, deadEnds);
        }
      }
    }
    if (isStuck) {
      Map<Integer, String> names = new TreeMap<>();
      placed.forEach((node, pod) -> names.put(node, label(pod, "app.kubernetes.io/name")));
      deadEnds.add(names.toString());
    }
  }

  private boolean admits(JsonNode pod, int node) {
    return !placed.containsKey(node)
        && rules(pod, "podAffinity").stream().allMatch(rule -> neighbours(rule, node) > 0)
        && rules(pod, "podAntiAffinity").stream().allMatch(rule -> neighbours(rule, node) == 0)
        && placed.entrySet().stream()
            .noneMatch(one -> repels(one.getValue(), one.getKey(), pod, node))
        && pod.at("/spec/topologySpreadConstraints")
            .valueStream()
            .filter(rule -> rule.path("whenUnsatisfiable").stringValue().equals("DoNotSchedule"))
            .allMatch(rule -> isSpread(rule, pod, node));
  }

  /**
   * Whether a running pod's anti-affinity keeps a new pod off a node. Such a rule also applies to
   * pods that are scheduled later.
   */
  private boolean repels(JsonNode running, int its, JsonNode pod, int node) {
    return rules(running, "podAntiAffinity").stream()
        .anyMatch(rule -> selects(rule, pod) && domain(rule, its) == domain(rule, node));
  }

  private boolean isSpread(JsonNode rule, JsonNode pod, int node) {
    long domains = nodes().map(one -> domain(rule, one)).distinct().count();
    long fewest =
        domains < rule.path("minDomains").asInt(1)
            ? 0
            : nodes().mapToLong(one -> neighbours(rule, one)).min().orElseThrow();
    return neighbours(rule, node) + (selects(rule, pod) ? 1 : 0) - fewest
        <= rule.path("maxSkew").intValue();
  }

  /** Counts the pods that a rule selects in the domain of a node. */
  private long neighbours(JsonNode rule, int node) {
    return placed.entrySet().stream()
        .filter(one -> selects(rule, one.getValue()))
        .filter(one -> domain(rule, one.getKey()) == domain(rule, node))
        .count();
  }

  private int domain(JsonNode rule, int node) {
    return switch (rule.path("topologyKey").stringValue()) {
      case "kubernetes.io/hostname" -> node;
      case "topology.kubernetes.io/zone" -> zones.charAt(node);
      default -> throw new IllegalArgumentException("unknown topologyKey in " + rule);
    };
  }

  private IntStream nodes() {
    return IntStream.range(0, zones.length());
  }

  private static List<JsonNode> rules(JsonNode pod, String kind) {
    return pod.at("/spec/affinity/" + kind + REQUIRED).valueStream().toList();
  }

  private static boolean selects(JsonNode rule, JsonNode pod) {
    return rule.requiredAt("/labelSelector/matchLabels").properties().stream()
        .allMatch(one -> label(pod, one.getKey()).equals(one.getValue().stringValue()));
  }

  private static String label(JsonNode pod, String key) {
    return pod.at("/metadata/labels").path(key).asString("");
  }
}

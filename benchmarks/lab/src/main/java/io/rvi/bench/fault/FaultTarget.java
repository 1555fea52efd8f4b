package io.rvi.bench.fault;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.Service;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The nodes that a fault targets. Roles are looked up when the fault is injected.
 *
 * @param number the node's id for {@link Role#NODE}, and otherwise the number of nodes
 */
record FaultTarget(Role role, int number) {
  private static final Pattern FORM = Pattern.compile("([a-z]+)(?:\\((\\d{1,3})\\))?");
  private static final Pattern NODE = Pattern.compile("n(\\d{1,3})");

  /** How the nodes are selected. */
  public enum Role {
    /** The node with a given id. */
    NODE,
    /** The leader of the partition. */
    LEADER,
    /** Some running nodes other than the leader. */
    FOLLOWER,
    /** The controller, if the backend has one. */
    CONTROLLER,
    /** Some running nodes. */
    ANY,
    /** All running nodes. */
    ALL
  }

  public FaultTarget {
    if (number < 1) {
      throw new IllegalArgumentException("aim must select at least 1 node, not " + number);
    }
  }

  /**
   * Reads an aim: {@code n2}, {@code leader}, {@code controller}, {@code all}, {@code follower},
   * {@code follower(2)}, {@code any}, {@code any(2)}.
   *
   * @throws IllegalArgumentException if the text is invalid; the message quotes it and says what is
   *     expected
   */
  public static FaultTarget parse(String text) {
    Matcher node = NODE.matcher(text);
    if (node.matches()) {
      return new FaultTarget(Role.NODE, Integer.parseInt(node.group(1)));
    }
    Matcher form = FORM.matcher(text);
    if (form.matches()) {
      for (Role role : Role.values()) {
        boolean counted = role == Role.FOLLOWER || role == Role.ANY;
        boolean named = form.group(1).equals(role.name().toLowerCase(Locale.ROOT));
        if (named && role != Role.NODE && (counted || form.group(2) == null)) {
          return new FaultTarget(role, form.group(2) == null ? 1 : Integer.parseInt(form.group(2)));
        }
      }
    }
    throw new IllegalArgumentException(
        "\""
            + text
            + "\" is not a valid aim; use n1, leader, follower, follower(2), controller, any,"
            + " any(2) or all");
  }

  /**
   * Returns the reason why a cluster cannot provide these targets even when all of its nodes are
   * running, or empty if it can.
   */
  Optional<String> unavailable(ClusterSpec spec) {
    int candidates =
        switch (role) {
          case FOLLOWER -> spec.nodes() - 1;
          case NODE, ANY -> spec.nodes();
          case LEADER, ALL, CONTROLLER -> number;
        };
    if (number > candidates) {
      return Optional.of(this + " is more than a cluster of " + spec.nodes() + " has");
    }
    return role == Role.CONTROLLER
            && !Lab.backend(spec.backend()).services().contains(Service.ZOOKEEPER)
        ? Optional.of("backend " + spec.backend() + " has no controller")
        : Optional.empty();
  }

  /**
   * Selects the current targets.
   *
   * @return at least one node; a node that is selected by its id need not be running
   * @throws io.rvi.bench.os.LabException if there is no such node
   */
  List<NodeId> resolve(FaultContext scene) {
    return switch (role) {
      case NODE -> List.of(new NodeId(number));
      case LEADER -> List.of(scene.leader());
      case CONTROLLER -> List.of(scene.controller());
      case ALL -> scene.pick(scene.running(), scene.running().size());
      case ANY -> scene.pick(scene.running(), number);
      case FOLLOWER -> {
        NodeId leader = scene.leader();
        yield scene.pick(
            scene.running().stream().filter(running -> !running.equals(leader)).toList(), number);
      }
    };
  }

  @Override
  public String toString() {
    if (role == Role.NODE) {
      return "n" + number;
    }
    String name = role.name().toLowerCase(Locale.ROOT);
    return number == 1 ? name : name + "(" + number + ")";
  }
}

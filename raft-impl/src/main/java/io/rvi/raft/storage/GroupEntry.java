package io.rvi.raft.storage;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Names;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * A group's entry in the {@link GroupRegistry}.
 *
 * @param name {@code catalog}, or topic and partition as in {@code orders/0}
 * @param replicas the group's initial voters; a configuration in its Raft log takes precedence
 */
public record GroupEntry(String name, List<NodeId> replicas, State state) {
  public static final String CATALOG = "catalog";

  /** The lifecycle of a group's directory on this node. */
  public enum State {
    /** The directory may or may not exist yet. */
    PLANNED,
    /** The directory was created, so its absence means data loss. */
    CREATED,
    /** The replica was reassigned away, and what remains of its directory must be deleted. */
    LEAVING;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public GroupEntry {
    replicas = List.copyOf(replicas);
  }

  public static GroupEntry catalog(List<NodeId> nodes) {
    return new GroupEntry(CATALOG, nodes, State.PLANNED);
  }

  public static GroupEntry partition(String topic, int partition, List<NodeId> replicas) {
    return new GroupEntry(name(topic, partition), replicas, State.PLANNED);
  }

  /** Parses the output of {@link #line}. */
  static GroupEntry parse(String line) {
    String[] words = line.split(" ", -1);
    if (words.length != 3) {
      throw new IllegalArgumentException("not a group: \"" + line + "\"");
    }
    List<NodeId> replicas =
        Arrays.stream(words[2].split(",", -1))
            .map(word -> new NodeId(Integer.parseInt(word.substring(1))))
            .toList();
    return new GroupEntry(words[1], replicas, State.valueOf(words[0].toUpperCase(Locale.ROOT)));
  }

  public boolean isCatalog() {
    return name.equals(CATALOG);
  }

  /** Returns the group's id, which every node of the cluster derives alike from the names. */
  public RaftGroupId id(String cluster) {
    if (isCatalog()) {
      return Names.catalog(cluster);
    }
    return Names.partition(cluster, topic(), partition());
  }

  public static String name(String topic, int partition) {
    return topic + "/" + partition;
  }

  /** Returns the topic name. Must not be called on the catalog's entry. */
  public String topic() {
    return name.substring(0, name.lastIndexOf('/'));
  }

  /** Returns the partition number. Must not be called on the catalog's entry. */
  public int partition() {
    return Integer.parseInt(name.substring(name.lastIndexOf('/') + 1));
  }

  public boolean created() {
    return state == State.CREATED;
  }

  public GroupEntry as(State next) {
    return new GroupEntry(name, replicas, next);
  }

  /** This entry as a line of the registry file. */
  String line() {
    return state.word()
        + " "
        + name
        + " "
        + replicas.stream().map(NodeId::toString).collect(Collectors.joining(","));
  }
}

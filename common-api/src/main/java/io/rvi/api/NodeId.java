package io.rvi.api;

/**
 * Identifies a node of a cluster. It stays the same across restarts.
 *
 * @param value 1 or more; unique in its cluster
 */
public record NodeId(int value) implements Comparable<NodeId> {
  public NodeId {
    if (value < 1) {
      throw new IllegalArgumentException("a node id must be 1 or more, not " + value);
    }
  }

  @Override
  public int compareTo(NodeId other) {
    return Integer.compare(value, other.value);
  }

  @Override
  public String toString() {
    return "n" + value;
  }
}

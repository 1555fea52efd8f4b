package io.rvi.bench.host;

import io.rvi.api.NodeId;

/**
 * A server or client at one end of a connection.
 *
 * @param name unique within its kind, such as {@code n1}, {@code zk1} or a client's id
 */
public record Party(Kind kind, String name) implements Comparable<Party> {
  /** The kinds of party. */
  public enum Kind {
    /** A node of the backend. */
    NODE,
    /** A ZooKeeper server. */
    ZOOKEEPER,
    /** A client. */
    CLIENT,
    /** A server of the backend that holds only metadata, such as a Kafka controller. */
    COORDINATOR
  }

  /** A node. */
  public static Party node(NodeId id) {
    return new Party(Kind.NODE, id.toString());
  }

  /** A ZooKeeper server, numbered from 1. */
  public static Party zooKeeper(int id) {
    return new Party(Kind.ZOOKEEPER, "zk" + id);
  }

  /** A client. */
  public static Party client(String clientId) {
    return new Party(Kind.CLIENT, clientId);
  }

  @Override
  public int compareTo(Party other) {
    int byKind = kind.compareTo(other.kind);
    return byKind == 0 ? name.compareTo(other.name) : byKind;
  }

  @Override
  public String toString() {
    return name;
  }
}

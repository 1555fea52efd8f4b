package io.rvi.spi.server;

/** One server of a cluster. Nodes and coordinators are numbered separately, from 1. */
public record ServerId(Role role, int number) {
  /** What a server is for. */
  public enum Role {
    /** Holds records. The server's number equals its {@link io.rvi.api.NodeId}. */
    NODE,
    /** Holds only metadata. */
    COORDINATOR
  }

  @Override
  public String toString() {
    return (role == Role.NODE ? "n" : "ctl") + number;
  }
}

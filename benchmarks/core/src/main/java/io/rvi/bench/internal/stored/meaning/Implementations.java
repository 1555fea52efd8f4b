package io.rvi.bench.internal.stored.meaning;

import java.util.regex.Pattern;

/** Shortens what the parity sheet says of a backend's implementation, for display. */
public final class Implementations {
  private static final String UNSTATED = "not stated";

  /** How our Raft described itself while gRPC was its only transport. */
  private static final Pattern BEFORE_TCP = Pattern.compile("^Ratis [\\d.]+, modified by rvi$");

  private Implementations() {}

  /** Such as {@code Ratis 3.3.0, modified by rvi}; empty if the backend states nothing. */
  public static String name(String backend, String statement) {
    String name = BEFORE_TCP.matcher(statement.split(":", 2)[0]).replaceFirst("$0, on gRPC");
    // Avoids "etcd is etcd, ...".
    return name.equals(UNSTATED) ? "" : name.replaceFirst("^" + Pattern.quote(backend + ", "), "");
  }
}

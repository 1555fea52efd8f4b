package io.rvi.bench.internal.stored;

import io.rvi.bench.internal.stored.legacy.LegacyWording;
import java.util.regex.Pattern;

/** Shortens what the parity sheet says of a backend's implementation, for display. */
public final class Implementations {
  private static final String UNSTATED = "not stated";

  private Implementations() {}

  /** Such as {@code Ratis 3.3.0, modified by rvi}; empty if the backend states nothing. */
  public static String name(String backend, String statement) {
    String name = LegacyWording.implementation(statement.split(":", 2)[0]);
    // Avoids "etcd is etcd, ...".
    return name.equals(UNSTATED) ? "" : name.replaceFirst("^" + Pattern.quote(backend + ", "), "");
  }
}

package io.rvi.bench.upgrade;

import io.rvi.bench.figure.MeasuredSystem;
import io.rvi.spi.ParityItem;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a backend's stored description of its implementation, for display. */
final class Implementations {
  private static final String UNSTATED = "not stated";

  /** A description begins with the product and any transport, and gives details after a colon. */
  private static final Pattern TRANSPORT = Pattern.compile(", on (gRPC|framed TCP)(?=:|$)");

  private Implementations() {}

  /** Returns the system that ran under a backend's name, from what the backend stated of itself. */
  public static MeasuredSystem system(String backend, Function<ParityItem, String> parity) {
    String statement = parity.apply(ParityItem.IMPLEMENTATION);
    String stated =
        statement.isEmpty()
            ? LegacyWording.byTransport(parity.apply(ParityItem.TRANSPORT))
            : LegacyWording.implementation(statement.replace(UNSTATED, ""));
    String product = TRANSPORT.matcher(stated.split(":", 2)[0]).replaceFirst("");
    // A JMH command that varies the transport stores both descriptions in one.
    String transport =
        TRANSPORT
            .matcher(stated)
            .results()
            .map(one -> one.group(1))
            .distinct()
            .collect(Collectors.joining(" or "));
    // Drop a leading backend name, so that reports do not say "etcd is etcd, ...".
    return new MeasuredSystem(
        backend, product.replaceFirst("^" + Pattern.quote(backend + ", "), ""), transport);
  }
}

package io.rvi.bench.cli;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the one address on which a remote host's servers and proxies listen. They authenticate
 * nobody, so a public address needs the user's consent, and a wildcard is never used.
 */
final class DataAddress {
  static final String REMEDY =
      "give the host's private address as in hosts=name=10.0.0.5, or as rvi_address";

  private DataAddress() {}

  /**
   * Chooses among addresses, without any lookup or socket.
   *
   * @param written the data address that the user wrote, or empty. Only a literal is consent,
   *     because a name does not show that it resolves to a public address.
   * @param candidates what {@code written} resolves to or, if it is empty, the address that
   *     accepted the SSH connection
   * @throws IllegalArgumentException with the cause and the remedy, if no candidate may be used
   */
  static InetAddress choose(String written, List<InetAddress> candidates) {
    List<InetAddress> usable =
        candidates.stream()
            .filter(address -> address instanceof Inet4Address && !address.isAnyLocalAddress())
            .toList();
    if (usable.isEmpty()) {
      String given = written.isEmpty() ? candidates.get(0).getHostAddress() : written;
      throw new IllegalArgumentException(given + " is not one IPv4 address; " + REMEDY);
    }
    Optional<InetAddress> allowed =
        usable.stream()
            .filter(address -> !isPublic(address) || address.getHostAddress().equals(written))
            .findFirst();
    return allowed.orElseThrow(
        () ->
            new IllegalArgumentException(
                ("%1$s is public, and the servers take no password; %2$s, or write %1$s there"
                        + " if a firewall admits only your own machines")
                    .formatted(usable.get(0).getHostAddress(), REMEDY)));
  }

  private static boolean isPublic(InetAddress ipv4) {
    byte[] bytes = ipv4.getAddress();
    // Clouds and VPNs also use 100.64.0.0/10, which the Internet does not route (RFC 6598).
    boolean isShared = bytes[0] == 100 && (bytes[1] & 0xC0) == 64;
    return !(isShared
        || ipv4.isSiteLocalAddress()
        || ipv4.isLinkLocalAddress()
        || ipv4.isLoopbackAddress());
  }
}

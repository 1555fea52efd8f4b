package io.rvi.bench.lab.internal.agent;

import io.rvi.bench.lab.internal.kubernetes.Pod;
import io.rvi.bench.lab.internal.kubernetes.Pods;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * How to reach and use one host. An empty text leaves a value to the SSH configuration.
 *
 * @param destination {@code [user@]host}, where host may be an alias of the SSH configuration
 * @param address the data address; empty for the one at which the host took the SSH connection
 * @param work an existing or creatable directory, in which rvi uses only {@code rvi-work}
 * @param sudo whether cuts may use nftables
 * @param zone its availability zone; empty if it is unknown
 * @param pod null for a host that is reached over SSH; else the destination is the pod's name
 */
public record HostSpec(
    String destination,
    Login login,
    String address,
    String work,
    String java,
    boolean sudo,
    String zone,
    @Nullable Pod pod) {
  private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9._-]*";

  /**
   * Options of ssh.
   *
   * @param config a file to use in place of the user's SSH configuration
   */
  public record Login(String config, String port, String keyFile) {
    /** Throws {@link IllegalArgumentException} for a port that is none. */
    public Login {
      require(
          port.isEmpty() || (port.matches("[1-9]\\d{0,4}") && Integer.parseInt(port) <= 65_535),
          port,
          "is not a port from 1 to 65535");
    }
  }

  /**
   * Throws {@link IllegalArgumentException}, with a message for the user, for an unusable value.
   */
  public HostSpec {
    // ssh itself passes the destination to a shell if the configuration has a ProxyCommand.
    require(
        destination.matches("(" + NAME + "@)?" + NAME),
        destination,
        "is not an SSH destination; write host or user@host, and put ports and options in the SSH configuration");
    require(
        address.isEmpty() || address.matches(NAME), address, "is not an IPv4 address or host name");
    require(
        zone.isEmpty() || zone.matches(NAME),
        zone,
        "is not the name of a zone; use letters, digits, dots, dashes and underscores");
    // Paths travel as lines, and end up in a class path and in a quoted JVM option.
    for (String path : List.of(work, java)) {
      require(
          path.matches("[^\\p{Cntrl}:\"]+"),
          path,
          "is not a usable path; it must not be empty or contain a colon, quote or line break");
    }
  }

  /** An SSH host in an unknown zone. */
  public HostSpec(
      String destination, Login login, String address, String work, String java, boolean sudo) {
    this(destination, login, address, work, java, sudo, "", null);
  }

  /** A pod; the directory and the Java command are taken from this one. */
  public HostSpec at(Pods.Found found) {
    return new HostSpec(
        found.pod().name(), login, found.address(), work, java, false, found.zone(), found.pod());
  }

  /** Reads {@code destination} or {@code destination=address}; the rest is taken from this one. */
  public HostSpec at(String entry) {
    String[] parts = entry.strip().split("\\s*=\\s*", 2);
    require(parts.length == 1 || !parts[1].isEmpty(), entry, "lacks the address after =");
    return new HostSpec(parts[0], login, parts.length == 2 ? parts[1] : "", work, java, sudo);
  }

  /** Writes a list for a JMH fork, to a file that is deleted when this process ends. */
  public static Path write(List<HostSpec> hosts) {
    try {
      Path file = Files.createTempFile("rvi-hosts", ".json");
      file.toFile().deleteOnExit();
      return Files.writeString(file, JsonMapper.shared().writeValueAsString(hosts));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads what {@link #write} wrote. */
  public static List<HostSpec> read(Path file) throws IOException {
    return List.of(JsonMapper.shared().readValue(Files.readString(file), HostSpec[].class));
  }

  private static void require(boolean holds, String value, String complaint) {
    if (!holds) {
      throw new IllegalArgumentException("\"" + value + "\" " + complaint);
    }
  }
}

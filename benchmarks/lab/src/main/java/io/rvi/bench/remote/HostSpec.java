package io.rvi.bench.remote;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Describes how to reach and use one host. An empty option in {@code login} takes its value from
 * the SSH configuration.
 *
 * @param destination {@code [user@]host}, where host may be an alias in the SSH configuration
 * @param address the address on which the host's servers listen; if empty, the address on which the
 *     host accepted the SSH connection, which must then be private
 * @param work a directory that exists or can be created; rvi uses only {@code rvi-work} inside it
 * @param sudo whether link cuts may use nftables
 * @param zone the host's availability zone, or empty if it is unknown
 * @param pod the pod, whose name is then the destination, or null for an SSH host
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
   * The options for ssh.
   *
   * @param config a file to use instead of the user's SSH configuration
   */
  public record Login(String config, String port, String keyFile) {
    /** Throws {@link IllegalArgumentException} for an invalid port. */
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
    // Restrict the destination's characters, because ssh passes it to a shell if the configuration
    // has a ProxyCommand.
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
    // Restrict the paths' characters, because each path is sent as a line, and ends up in a class
    // path and in a quoted JVM option.
    for (String path : List.of(work, java)) {
      require(
          path.matches("[^\\p{Cntrl}:\"]+"),
          path,
          "is not a usable path; it must not be empty or contain a colon, quote or line break");
    }
  }

  /** Creates the spec of an SSH host in an unknown zone. */
  public HostSpec(
      String destination, Login login, String address, String work, String java, boolean sudo) {
    this(destination, login, address, work, java, sudo, "", null);
  }

  /** Returns the spec of a pod, with this spec's work directory and Java command. */
  public HostSpec at(Pods.Found found) {
    return new HostSpec(
        found.pod().name(), login, found.address(), work, java, false, found.zone(), found.pod());
  }

  /**
   * Parses {@code destination} or {@code destination=address}, and takes the login, work directory,
   * Java command and sudo setting from this spec.
   */
  public HostSpec at(String entry) {
    String[] parts = entry.strip().split("\\s*=\\s*", 2);
    require(parts.length == 1 || !parts[1].isEmpty(), entry, "lacks the address after =");
    return new HostSpec(parts[0], login, parts.length == 2 ? parts[1] : "", work, java, sudo);
  }

  /** Writes the hosts to a file for a JMH fork. The file is deleted when this process exits. */
  public static Path write(List<HostSpec> hosts) {
    try {
      Path file = Files.createTempFile("rvi-hosts", ".json");
      file.toFile().deleteOnExit();
      return Files.writeString(file, JsonMapper.shared().writeValueAsString(hosts));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads a file that was written by {@link #write}. */
  public static List<HostSpec> read(Path file) throws IOException {
    return List.of(JsonMapper.shared().readValue(Files.readString(file), HostSpec[].class));
  }

  private static void require(boolean holds, String value, String complaint) {
    if (!holds) {
      throw new IllegalArgumentException("\"" + value + "\" " + complaint);
    }
  }
}

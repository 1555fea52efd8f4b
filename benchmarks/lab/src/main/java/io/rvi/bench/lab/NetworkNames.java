package io.rvi.bench.lab;

import io.rvi.bench.os.Commands;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.Linux;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Names a run's namespaces, bridges and veth devices. Each name begins with a token derived from
 * the run's directory, so cleanup can find them by name. Cleanup therefore needs no stored list,
 * which a killed harness might not have written.
 */
final class NetworkNames {
  /** Where iproute2 keeps named namespaces. */
  static final Path PLACE = Path.of("/run/netns");

  private static final Path DEVICES = Path.of("/sys/class/net");

  /**
   * The number of digits in a token. It leaves room in a device name of 15 characters for a million
   * clusters.
   */
  private static final int TOKEN_DIGITS = 5;

  private static final int TOKEN_VALUES = 36 * 36 * 36 * 36 * 36;

  /** Matches the name of a node, a ZooKeeper server or a coordinator. */
  private static final String SERVER = "(n|zk|ctl)\\d+";

  private NetworkNames() {}

  /** Returns the token with which all namespace and device names of a run begin. */
  static String token(Path run) {
    CRC32 hash = new CRC32();
    hash.update(run.toString().getBytes(StandardCharsets.UTF_8));
    String digits = Long.toString(hash.getValue() % TOKEN_VALUES, 36);
    return "rv" + "0".repeat(TOKEN_DIGITS - digits.length()) + digits + "x";
  }

  /** Returns the name of a cluster's bridge, with which the names of its namespaces begin. */
  static String bridge(Path run, int cluster) {
    return token(run) + "c" + cluster;
  }

  /**
   * Returns the name of a server's veth device. A device name has at most 15 characters, which is
   * too few for the bridge's name and the server's name together. With the cluster's number in base
   * 36 and the host in two hexadecimal digits, this name fits whenever the bridge's name does.
   *
   * @param host the last octet of the server's address
   */
  static String device(Path run, int cluster, int host) {
    return devicePrefix(run, cluster) + HexFormat.of().toHexDigits((byte) host);
  }

  private static String devicePrefix(Path run, int cluster) {
    return token(run) + Integer.toString(cluster, 36) + "-";
  }

  /** Deletes the devices and namespaces of all clusters of a run. */
  static void deleteRun(Path run) {
    delete(anyBridge(run), anyDevicePrefix(run));
  }

  /** Deletes the devices and namespaces of one cluster. */
  static void deleteCluster(Path run, int cluster) {
    delete(bridge(run, cluster), devicePrefix(run, cluster));
  }

  /** The existing devices and namespaces of a run. */
  static List<String> ofRun(Path run) {
    List<String> all = new ArrayList<>(devices(anyBridge(run), anyDevicePrefix(run)));
    all.addAll(namespaces(anyBridge(run)));
    return all;
  }

  private static String anyBridge(Path run) {
    return token(run) + "c\\d+";
  }

  private static String anyDevicePrefix(Path run) {
    return token(run) + "[0-9a-z]+-";
  }

  /** Also finds the leftovers of releases that named a device after its bridge and its server. */
  private static List<String> devices(String bridge, String devicePrefix) {
    return matching(DEVICES, bridge + "(" + SERVER + ")?|" + devicePrefix + "\\p{XDigit}{2}");
  }

  private static List<String> namespaces(String bridge) {
    return matching(PLACE, bridge + "-" + SERVER);
  }

  /** Both arguments are regular expressions. A plain name has no special character. */
  private static void delete(String bridge, String devicePrefix) {
    Cleanup closing = new Cleanup();
    // Delete the devices first. Deleting a veth device removes its peer at once, whereas a deleted
    // namespace takes a while to disappear.
    for (String device : devices(bridge, devicePrefix)) {
      closing.attempt(() -> Commands.run("ip", "link", "del", device));
    }
    for (String namespace : namespaces(bridge)) {
      closing.attempt(() -> Commands.run("ip", "netns", "del", namespace));
    }
    closing.finish("network of " + bridge);
  }

  private static List<String> matching(Path directory, String pattern) {
    if (Linux.file(directory.toString()).isEmpty()) {
      return List.of();
    }
    Pattern names = Pattern.compile(pattern);
    List<String> found = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (names.matcher(name).matches()) {
          found.add(name);
        }
      }
    } catch (IOException e) {
      throw new LabException("cannot look for network devices in " + directory + ": " + e, e);
    }
    Collections.sort(found);
    return found;
  }
}

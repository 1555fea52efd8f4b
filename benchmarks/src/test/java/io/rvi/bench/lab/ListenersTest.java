package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.LogClient;
import io.rvi.spi.Feature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Asks the kernel what a cluster's processes listen on. Only the address that rvi assigned is
 * allowed, because a wildcard, such as that of an admin server or of JMX, would include a remote
 * host's public address.
 */
@Tag("clusters")
@Tag("reference")
@EnabledOnOs(
    value = OS.LINUX,
    architectures = {"amd64", "aarch64"})
final class ListenersTest {
  /** 127.0.0.1 as a little-endian kernel lists it for an IPv4 or an IPv6 socket, and any port. */
  private static final String LOOPBACK = "(0{16}FFFF0000)?0100007F:\\w{4}";

  /** The states of a listening TCP socket and of an unconnected UDP socket. */
  private static final Map<String, String> LISTENING =
      Map.of("tcp", "0A", "tcp6", "0A", "udp", "07", "udp6", "07");

  @TempDir Path directory;

  /** MySQL is left out, because it does not run on remote hosts. */
  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft", "kafka", "etcd", "zookeeper", "ratis"})
  void shouldListenOnlyOnTheAssignedAddress(String backend) throws Exception {
    assumeTrue(!backend.equals("etcd") || Etcd.isInstalled(), "no etcd in PATH");
    boolean hasProxies = !Lab.backend(backend).missingFeatures().containsKey(Feature.LINK_FAULTS);
    ClusterSpec spec =
        ClusterSpec.of(backend, 3, Topology.PROCESSES)
            .withWiring(hasProxies ? Wiring.PROXIED : Wiring.DIRECT)
            .withSettings(
                Map.of(
                    "flush", backend.equals("kafka") ? "none" : "group", "failureDetection", "3s"))
            .startingOften();
    try (Lab lab = Lab.open(directory)) {
      Cluster cluster = lab.start(spec);
      try (LogClient client = cluster.connect("client", Map.of("request.deadline", "60s"))) {
        client.createTopic("topic", 1, 3).join();
        client.open("topic", 0).append(new byte[1]).join();

        assertThat(listeners()).hasSizeGreaterThanOrEqualTo(3).allMatch(at -> at.matches(LOOPBACK));
      }
    }
  }

  /** Returns the listening addresses of this process and its descendants. */
  private static List<String> listeners() throws IOException {
    Set<String> open = new HashSet<>();
    ProcessHandle self = ProcessHandle.current();
    for (ProcessHandle process : Stream.concat(Stream.of(self), self.descendants()).toList()) {
      open.addAll(descriptors(process));
    }
    List<String> addresses = new ArrayList<>();
    for (Map.Entry<String, String> protocol : LISTENING.entrySet()) {
      Path table = Path.of("/proc/self/net", protocol.getKey());
      for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
        String[] columns = line.strip().split("\\s+", -1);
        if (columns[3].equals(protocol.getValue())
            && open.contains("socket:[" + columns[9] + "]")) {
          addresses.add(columns[1]);
        }
      }
    }
    return addresses;
  }

  private static List<String> descriptors(ProcessHandle process) throws IOException {
    List<String> targets = new ArrayList<>();
    String[] names = Path.of("/proc/" + process.pid() + "/fd").toFile().list();
    for (String name : names == null ? new String[0] : names) {
      try {
        targets.add(
            Files.readSymbolicLink(Path.of("/proc/" + process.pid(), "fd", name)).toString());
      } catch (NoSuchFileException e) {
        // It has been closed since the listing.
      }
    }
    return targets;
  }
}

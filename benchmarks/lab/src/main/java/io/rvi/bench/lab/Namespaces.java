package io.rvi.bench.lab;

import io.rvi.bench.host.Connections;
import io.rvi.bench.host.Party;
import io.rvi.bench.link.CutStyle;
import io.rvi.bench.os.Commands;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.Linux;
import io.rvi.bench.os.Posix;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The network of a cluster with the wiring {@link Wiring#NAMESPACES}. Each server has its own
 * network namespace, and a bridge in the lab's namespace connects them without proxies. A cut is a
 * blackhole rule at the receiver, which the lab verifies by sending its own datagrams.
 *
 * <p>Clients, including the one through which the lab observes the cluster, connect from the
 * bridge's own address, so cuts do not affect them.
 *
 * <p>The names of all namespaces and devices begin with a token derived from the run's directory,
 * so that the leftovers of a killed run can be identified. This class needs Linux, root, iproute2
 * and nsenter.
 */
public final class Namespaces implements Connections, AutoCloseable {
  /**
   * The first octet of the address range that RFC 2544 reserves for benchmarking. The range is
   * divided into 512 networks of 254 hosts.
   */
  private static final String NETWORKS = "198.";

  private static final int NETWORKS_FIRST = 18;
  private static final int NETWORKS_MAX = 512;
  private static final int ATTEMPTS_MAX = 50;

  private static final int NODE_HOST = 10;
  private static final int ZOOKEEPER_HOST = 100;
  private static final int FIRST_PORT = 7_000;
  private static final int PROBE_PORT = 6_999;

  /**
   * The number of datagrams in one probe. A local bridge does not lose this many by chance, so
   * losing all of them proves that the link is cut.
   */
  private static final int PROBES = 3;

  private static final int PROBE_WAIT_MS = 200;

  /** The priority of the rule for local delivery. Rules with a lower number apply before it. */
  private static final String LOCAL_PRIORITY = "100";

  private static final String CUT_PRIORITY = "10";

  private final Path run;
  private final int cluster;
  private final String name;
  private final RandomGenerator random;
  private final Map<Party, Place> places = new TreeMap<>();
  private final Set<Way> cuts = new HashSet<>();

  /** The cumulative number of probe bytes that arrived in each direction. */
  private final Map<Way, Long> passed = new HashMap<>();

  /** The first three octets of every address; empty until the bridge exists. */
  private String network = "";

  private boolean closed;

  /**
   * Creates an empty network for a cluster.
   *
   * @param directory the cluster's directory inside the run directory, named "c" and a number
   */
  Namespaces(Path directory, RandomGenerator random) {
    this.run = Objects.requireNonNull(directory.getParent());
    this.cluster = Integer.parseInt(String.valueOf(directory.getFileName()).substring(1));
    this.name = NetworkNames.bridge(run, cluster);
    this.random = random;
  }

  /** Tries to create a namespace, and returns the reason if this host does not allow it. */
  public static Optional<String> unavailable() {
    if (!Linux.isAvailable()) {
      return Optional.of("network namespaces need Linux");
    }
    for (String command : new String[] {"ip", "nsenter"}) {
      if (!Commands.exists(command)) {
        return Optional.of("the command " + command + " is missing (iproute2 and util-linux)");
      }
    }
    RandomGenerator random = RandomGenerator.getDefault();
    Path nowhere = Path.of("/", "probe-" + random.nextLong(Long.MAX_VALUE), "c0");
    try (Namespaces tried = new Namespaces(nowhere, random)) {
      Endpoint unused = tried.take(Party.zooKeeper(1));
      return Optional.empty();
    } catch (StartException | LabException e) {
      return Optional.of("network namespaces are not allowed here: " + e.getMessage());
    }
  }

  /**
   * Allocates an endpoint in a server's namespace. The first call for a server creates its
   * namespace.
   */
  synchronized Endpoint take(Party party) throws StartException {
    try {
      if (closed) {
        throw new LabException("network " + name + " is being cleared away");
      }
      Place place = places.get(party);
      place = place == null ? make(party) : place;
      places.put(party, place.withNextPort());
      return new Endpoint(place.address(), place.nextPort());
    } catch (LabException e) {
      throw new StartException(StartException.Kind.MACHINE, String.valueOf(e.getMessage()), e);
    }
  }

  private Place make(Party party) {
    if (network.isEmpty()) {
      makeBridge();
    }
    String namespace = name + "-" + party;
    String outside = NetworkNames.device(run, cluster, host(party));
    String address = network + host(party);
    Commands.run("ip", "netns", "add", namespace);
    Commands.run(
        "ip", "link", "add", outside, "type", "veth", "peer", "name", "eth0", "netns", namespace);
    Commands.run("ip", "link", "set", outside, "master", name, "up");
    Commands.run("ip", "-n", namespace, "addr", "add", address + "/24", "dev", "eth0");
    Commands.run("ip", "-n", namespace, "link", "set", "eth0", "up");
    Commands.run("ip", "-n", namespace, "link", "set", "lo", "up");
    // Lower the priority of the rule for local delivery, so that the blackhole rules apply before
    // it.
    Commands.run("ip", "-n", namespace, "rule", "add", "pref", LOCAL_PRIORITY, "lookup", "local");
    Commands.run("ip", "-n", namespace, "rule", "del", "pref", "0", "lookup", "local");
    return new Place(namespace, address, probe(namespace, address), FIRST_PORT);
  }

  private static int host(Party party) {
    String digits = party.name().replaceAll("\\D", "");
    return switch (party.kind()) {
      case NODE -> NODE_HOST + Integer.parseInt(digits);
      case ZOOKEEPER, COORDINATOR -> ZOOKEEPER_HOST + Integer.parseInt(digits);
      case CLIENT -> throw new IllegalArgumentException("clients have no namespace: " + party);
    };
  }

  private void makeBridge() {
    Commands.run("ip", "link", "add", name, "type", "bridge");
    Commands.run("ip", "link", "set", name, "up");
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      int number = random.nextInt(NETWORKS_MAX);
      String candidate = NETWORKS + (NETWORKS_FIRST + number / 256) + "." + number % 256 + ".";
      if (holders(candidate) > 0) {
        continue;
      }
      Commands.run("ip", "addr", "add", candidate + "1/24", "dev", name);
      // If another lab took the same network in the meantime, both labs try a different one.
      if (holders(candidate) == 1) {
        network = candidate;
        return;
      }
      Commands.run("ip", "addr", "del", candidate + "1/24", "dev", name);
    }
    throw new LabException("no free network in 198.18.0.0/15 after " + ATTEMPTS_MAX + " tries");
  }

  private static long holders(String candidate) {
    return Commands.run("ip", "-4", "-o", "addr", "show")
        .lines()
        .filter(line -> line.contains(" " + candidate))
        .count();
  }

  /**
   * Creates the probe socket inside a namespace. A socket stays in the namespace of the thread that
   * created it.
   */
  private static DatagramSocket probe(String namespace, String address) {
    return Posix.inNetwork(
        NetworkNames.PLACE.resolve(namespace),
        () -> {
          DatagramSocket socket = new DatagramSocket(new InetSocketAddress(address, PROBE_PORT));
          socket.setSoTimeout(PROBE_WAIT_MS);
          return socket;
        });
  }

  /** The command prefix that runs the named server in its namespace. */
  synchronized List<String> entering(String server) {
    return places.entrySet().stream()
        .filter(place -> place.getKey().name().equals(server))
        .findFirst()
        .map(place -> NetworkNames.PLACE.resolve(place.getValue().namespace()))
        .map(path -> List.of("nsenter", "--net=" + path))
        .orElseThrow(() -> new LabException("no namespace for " + server));
  }

  @Override
  public synchronized List<Party> parties() {
    return List.copyOf(places.keySet());
  }

  @Override
  public synchronized boolean joined(Party a, Party b) {
    return !a.equals(b) && places.containsKey(a) && places.containsKey(b);
  }

  @Override
  public synchronized void cutOneWay(Party from, Party to) {
    if (cuts.add(new Way(from, to))) {
      rule("add", from, to);
    }
  }

  @Override
  public synchronized void cut(Party a, Party b, CutStyle style) {
    if (style != CutStyle.SILENCE) {
      throw new LabException("a route drops packets and resets nothing; cut by silence instead");
    }
    cutOneWay(a, b);
    cutOneWay(b, a);
  }

  @Override
  public synchronized void heal(Party a, Party b) {
    for (Way way : List.of(new Way(a, b), new Way(b, a))) {
      if (cuts.remove(way)) {
        rule("del", way.from(), way.to());
      }
    }
  }

  private void rule(String verb, Party from, Party to) {
    String source = place(from).address();
    String namespace = place(to).namespace();
    Commands.run(
        "ip", "-n", namespace, "rule", verb, "pref", CUT_PRIORITY, "from", source, "blackhole");
  }

  private Place place(Party party) {
    Place place = places.get(party);
    if (place == null) {
      throw new LabException(party + " has no namespace");
    }
    return place;
  }

  /** Sends probe datagrams and counts those that arrive. */
  @Override
  public synchronized Traffic traffic(Party from, Party to) {
    Place source = place(from);
    Place target = place(to);
    Way way = new Way(from, to);
    try {
      for (int probe = 0; probe < PROBES; probe++) {
        byte[] one = {1};
        source
            .probe()
            .send(
                new DatagramPacket(
                    one, one.length, InetAddress.getByName(target.address()), PROBE_PORT));
      }
      passed.merge(way, received(target.probe(), source.address()), Long::sum);
    } catch (IOException e) {
      throw new LabException("cannot probe from " + from + " to " + to + ": " + e, e);
    }
    return new Traffic(!cuts.contains(way), passed.getOrDefault(way, 0L), 0);
  }

  private static long received(DatagramSocket socket, String source) throws IOException {
    long received = 0;
    DatagramPacket packet = new DatagramPacket(new byte[8], 8);
    while (received < PROBES) {
      try {
        socket.receive(packet);
      } catch (SocketTimeoutException silence) {
        break;
      }
      if (packet.getAddress().getHostAddress().equals(source)) {
        received++;
      }
    }
    return received;
  }

  /** Always true, because the servers have no other route to each other. */
  @Override
  public boolean used() {
    return true;
  }

  /** Deletes the network. All servers must have stopped. */
  @Override
  public synchronized void close() {
    closed = true;
    places.values().forEach(place -> place.probe().close());
    places.clear();
    NetworkNames.deleteCluster(run, cluster);
  }

  /** A party's namespace and address, the lab's probe socket there, and the next free port. */
  private record Place(String namespace, String address, DatagramSocket probe, int nextPort) {
    Place withNextPort() {
      return new Place(namespace, address, probe, nextPort + 1);
    }
  }

  /** One direction between two parties. */
  private record Way(Party from, Party to) {}
}

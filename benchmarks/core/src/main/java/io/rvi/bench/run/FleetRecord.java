package io.rvi.bench.run;

import io.rvi.bench.host.LocalHost;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.remote.Pod;
import io.rvi.bench.remote.Pods;
import io.rvi.bench.remote.RemoteHost;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The description of a run's hosts that is stored in its bundle. Hosts appear under neutral names.
 *
 * @param sharedKernels groups of hosts that are really one machine; a group may include the client
 * @param client where the harness and its clients ran; null in version 1
 */
public record FleetRecord(
    int version,
    List<Machine> machines,
    List<Trip> roundTrips,
    List<List<String>> sharedKernels,
    @Nullable Client client) {
  /** The name of the machine on which the harness runs. */
  public static final String CLIENT = "client";

  private static final int VERSION = 2;

  /**
   * The longest time spent on the round trips of one pair of hosts. It is short because the number
   * of pairs grows with the square of the number of hosts.
   */
  private static final Duration TRIPS_MAX = Duration.ofMillis(600);

  /**
   * The maximum record size for measuring round trips. The echo server has no flow control, so a
   * record must fit into the socket buffers.
   */
  private static final int TRIP_BYTES_MAX = 64 << 10;

  /**
   * One host.
   *
   * @param cuts how links are cut: {@code nftables} or {@code proxy}
   * @param calibration the calibration that was measured on this host
   * @param zone the host's zone; empty if it is unknown; null in version 1
   */
  public record Machine(
      String name,
      String cuts,
      JsonNode environment,
      Calibration calibration,
      @Nullable String zone) {}

  /**
   * The machine of the harness.
   *
   * @param inPod whether the harness runs in a pod in the same namespace as the hosts
   * @param zone the machine's zone; empty if it is unknown
   */
  public record Client(boolean inPod, String zone) {}

  /**
   * The round-trip times of a record over TCP, from the machine {@code from} to the data address of
   * the host {@code to}.
   */
  public record Trip(String from, String to, int bytes, Calibration.Sample times) {
    /** The median round-trip time in microseconds. */
    public double medianUs() {
      return times.quantileUs(0.5);
    }
  }

  /**
   * Measures all hosts and the round trips between them. Only one measurement runs at a time,
   * because hosts may share a disk or a link.
   */
  public static FleetRecord measure(List<RemoteHost> hosts, int recordBytes, Duration each)
      throws IOException {
    List<Machine> machines = new ArrayList<>();
    List<Trip> trips = new ArrayList<>();
    for (RemoteHost host : hosts) {
      Survey survey = host.root(Survey.class);
      machines.add(
          new Machine(
              host.name(),
              host.cuts(),
              survey.describe(),
              survey.calibrate(recordBytes, each),
              host.spec().zone()));
      trips.addAll(
          tripsTo(
              host,
              hosts,
              Math.min(recordBytes, TRIP_BYTES_MAX),
              each.compareTo(TRIPS_MAX) < 0 ? each : TRIPS_MAX));
    }
    return new FleetRecord(
        VERSION, machines, trips, sharedKernels(hosts), client(hosts.get(0).spec().pod()));
  }

  private static Client client(@Nullable Pod host) throws IOException {
    Optional<Pods.Found> own = host == null ? Optional.empty() : Pods.own(host.kubectl());
    return new Client(own.isPresent(), own.map(Pods.Found::zone).orElse(""));
  }

  /**
   * Measures round trips to the target host, first from the client and then from each other host.
   *
   * @throws IOException if a machine cannot reach the target; the message names that machine and
   *     the remedy
   */
  public static List<Trip> tripsTo(
      RemoteHost target, List<RemoteHost> hosts, int bytes, Duration length) throws IOException {
    Map<String, Survey> sources = new LinkedHashMap<>();
    sources.put(CLIENT, new LocalSurvey(new LocalHost().place(Path.of(""))));
    hosts.stream()
        .filter(host -> !host.equals(target))
        .forEach(host -> sources.put(host.name(), host.root(Survey.class)));
    List<Trip> trips = new ArrayList<>();
    for (Map.Entry<String, Survey> source : sources.entrySet()) {
      Endpoint echo = target.root(Survey.class).echo();
      try {
        trips.add(
            new Trip(
                source.getKey(),
                target.name(),
                bytes,
                source.getValue().roundTrips(echo, bytes, length)));
      } catch (IOException e) {
        throw new IOException(
            source.getKey()
                + " cannot reach it at "
                + echo
                + " ("
                + e.getMessage()
                + (target.spec().pod() == null
                    ? "); allow TCP ports from 10000 up between your machines, or give its data address as in hosts=name=10.0.0.5"
                    : "); run rvi in a pod of the cluster, and let network policies such as network.yaml admit TCP from it and between the hosts"),
            e);
      }
    }
    return trips;
  }

  /**
   * Returns the groups of two or more machines that report the same boot id, or that are pods on
   * the same Kubernetes node.
   */
  public static List<List<String>> sharedKernels(List<RemoteHost> hosts) {
    Map<String, List<String>> byKernel = new LinkedHashMap<>();
    byKernel.put(new LocalHost().kernel().id(), new ArrayList<>(List.of(CLIENT)));
    // A sandboxed pod has a boot id of its own, but still competes for its node's CPUs and disks.
    Map<String, String> byNode = new HashMap<>();
    for (RemoteHost host : hosts) {
      String own = host.place().host().kernel().id();
      Pod pod = host.spec().pod();
      String kernel = pod == null ? own : byNode.computeIfAbsent(pod.node(), node -> own);
      byKernel.computeIfAbsent(kernel, id -> new ArrayList<>()).add(host.name());
    }
    return byKernel.values().stream().filter(group -> group.size() > 1).toList();
  }

  /**
   * Returns a copy of the client's calibration that uses the fsync times of the median host and the
   * round-trip times of the median pair of hosts.
   */
  public Calibration calibration(Calibration client) {
    return new Calibration(
        median(machines.stream().map(machine -> machine.calibration().fsync())),
        median(
            roundTrips.stream()
                .filter(trip -> machines.size() == 1 || !trip.from().equals(CLIENT))
                .map(Trip::times)),
        client.hiccup(),
        client.timerGrainNs(),
        client.noise());
  }

  private static Calibration.Sample median(Stream<Calibration.Sample> samples) {
    List<Calibration.Sample> sorted =
        samples.sorted(Comparator.comparingDouble(sample -> sample.quantileUs(0.5))).toList();
    return sorted.get(sorted.size() / 2);
  }

  /**
   * Whether two hosts that represent different zones are known to be in the same real zone. A
   * host's position in the list of hosts determines which zone it represents.
   */
  public boolean sharesZone() {
    return sharesZone(machines.stream().map(one -> Objects.toString(one.zone(), "")).toList());
  }

  /**
   * Whether two hosts that represent different zones have the same real zone. {@code zones} lists
   * each host's real zone, with an empty string if it is unknown.
   */
  public static boolean sharesZone(List<String> zones) {
    return IntStream.range(0, zones.size())
        .filter(i -> !zones.get(i).isEmpty())
        .anyMatch(i -> Layouts.zone(i + 1) != Layouts.zone(zones.indexOf(zones.get(i)) + 1));
  }

  /**
   * Whether any host has a CPU quota. Loads detect throttling only on the client, not on the hosts.
   */
  public boolean hasCpuQuota() {
    return machines.stream().anyMatch(one -> one.environment().path("machine").has("cpuQuota"));
  }

  /** Whether any host keeps its data in memory, where fsync costs nothing. */
  public boolean hasDiskInMemory() {
    return machines.stream()
        .anyMatch(machine -> machine.environment().at("/disk/inMemory").asBoolean(false));
  }
}

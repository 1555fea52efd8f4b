package io.rvi.bench.remote;

import io.rvi.bench.host.Host;
import io.rvi.bench.host.Place;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.PrivateText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;

/** The connections to the remote hosts of a run. */
public final class Fleet implements AutoCloseable {
  /** The fleet of a topology that is not remote. */
  public static final Fleet NONE = new Fleet(List.of(), Map.of());

  /**
   * The hosts of all open fleets, used only to keep their addresses out of bundles. The list is
   * global because any message, on any thread, may contain an address.
   */
  private static final List<RemoteHost> PRIVATE_HOSTS = new CopyOnWriteArrayList<>();

  private final List<RemoteHost> connected;
  private final Map<HostSpec, String> problems;

  private Fleet(List<RemoteHost> connected, Map<HostSpec, String> problems) {
    this.connected = connected;
    this.problems = problems;
  }

  /** Connects to the hosts in parallel. See {@link #problems} for failures. */
  public static Fleet open(List<HostSpec> specs) {
    List<CompletableFuture<RemoteHost>> attempts = new ArrayList<>();
    for (HostSpec spec : specs) {
      String name = name(attempts.size());
      attempts.add(
          CompletableFuture.supplyAsync(
              () -> connect(name, spec), task -> new Thread(task, name + "-connect").start()));
    }
    List<RemoteHost> connected = new ArrayList<>();
    Map<HostSpec, String> problems = new LinkedHashMap<>();
    for (int i = 0; i < specs.size(); i++) {
      try {
        connected.add(attempts.get(i).join());
      } catch (CompletionException e) {
        problems.put(
            specs.get(i), String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
      }
    }
    PRIVATE_HOSTS.addAll(connected);
    return new Fleet(List.copyOf(connected), problems);
  }

  /** Returns the anonymous name of the host at an index in the user's list. */
  public static String name(int index) {
    return "host" + (index + 1);
  }

  /**
   * Returns the index of a coordinator's host. Coordinators (ZooKeeper servers or Kafka
   * controllers) use the hosts after the last node's host, and wrap around to the first host.
   */
  public static int coordinatorHost(int coordinator, int nodes, int hosts) {
    return (nodes + coordinator) % hosts;
  }

  private static RemoteHost connect(String name, HostSpec spec) {
    try {
      return new RemoteHost(name, spec);
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /** Returns where a baseline's nodes run: on the fleet's hosts if there are any, else locally. */
  public List<Place> placesOr(Place local) {
    List<Place> places = hosts().stream().map(RemoteHost::place).toList();
    return places.isEmpty() ? List.of(local) : places;
  }

  /**
   * Prepares an error, log or other text that rvi did not compose for a bundle. It replaces the
   * hosts' directories, addresses and logins with anonymous names, and removes {@link PrivateText}.
   */
  public static String redact(String text) {
    Map<String, String> names = new HashMap<>();
    for (RemoteHost host : PRIVATE_HOSTS) {
      names.put(host.place().directory().toString(), "$WORK");
      names.put(host.workRoot().toString(), "$HOST_WORK/rvi-work");
      names.putIfAbsent(host.place().address(), host.name());
      String destination = host.spec().destination();
      names.putIfAbsent(destination, host.name());
      names.putIfAbsent(destination.substring(destination.indexOf('@') + 1), host.name());
    }
    return PrivateText.redact(text, names);
  }

  /** Returns a host's name in result bundles, or empty for this machine. */
  public static Optional<String> nameOf(Host host) {
    return PRIVATE_HOSTS.stream()
        .filter(remote -> remote.place().host().equals(host))
        .map(RemoteHost::name)
        .findFirst();
  }

  /** The cause and remedy for each host that could not be used. */
  public Map<HostSpec, String> problems() {
    return Collections.unmodifiableMap(problems);
  }

  /** Returns the hosts that connected successfully. */
  public List<RemoteHost> connected() {
    return connected;
  }

  /**
   * Returns all hosts, in the user's order.
   *
   * @throws LabException naming the first host that could not be used
   */
  public List<RemoteHost> hosts() {
    for (Map.Entry<HostSpec, String> problem : problems.entrySet()) {
      throw new LabException("host " + problem.getKey().destination() + ": " + problem.getValue());
    }
    return connected;
  }

  /** The first host whose connection has been lost. */
  public Optional<RemoteHost> lost() {
    return connected.stream().filter(host -> host.loss().isPresent()).findFirst();
  }

  /** Disconnects, and waits for the agents to clean up. */
  @Override
  public void close() {
    PRIVATE_HOSTS.removeAll(connected);
    connected.forEach(RemoteHost::close);
  }
}

package io.rvi.bench.lab.internal.fleet;

import io.rvi.bench.internal.host.Host;
import io.rvi.bench.internal.host.Place;
import io.rvi.bench.lab.LabException;
import io.rvi.bench.lab.internal.agent.HostSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The remote hosts that this process uses. Like the backend path, the fleet is global to the
 * process, because checks, calibration, baselines and labs must all share its connections.
 */
public final class Fleet implements AutoCloseable {
  private static volatile Fleet current = new Fleet(List.of(), Map.of());

  private final List<RemoteHost> connected;
  private final Map<HostSpec, String> problems;

  private Fleet(List<RemoteHost> connected, Map<HostSpec, String> problems) {
    this.connected = connected;
    this.problems = problems;
  }

  /** Replaces the current fleet, connecting in parallel. See {@link #problems} for failures. */
  public static synchronized Fleet open(List<HostSpec> specs) {
    current.close();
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
    current = new Fleet(List.copyOf(connected), problems);
    return current;
  }

  /** Returns the anonymous name of the host at an index in the user's list. */
  public static String name(int index) {
    return "host" + (index + 1);
  }

  /** Returns a coordinator's host index. Coordinators follow the last node and wrap around. */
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

  /** The hosts in use; there are none unless the topology is remote. */
  public static Fleet current() {
    return current;
  }

  /** Returns where a baseline's nodes run: on the fleet's hosts if there are any, else locally. */
  public static List<Place> placesOr(Place local) {
    List<Place> places = current.hosts().stream().map(RemoteHost::place).toList();
    return places.isEmpty() ? List.of(local) : places;
  }

  /** Replaces the hosts' directories and data addresses with anonymous names. */
  public static String redact(String text) {
    Map<String, String> names = new HashMap<>();
    for (RemoteHost host : current.connected) {
      names.put(host.place().directory().toString(), "$WORK");
      names.put(host.workRoot().toString(), "$HOST_WORK/rvi-work");
      names.putIfAbsent(host.place().address(), host.name());
    }
    return redact(text, names);
  }

  /** Returns a host's name in result bundles, or empty for this machine. */
  public static Optional<String> nameOf(Host host) {
    return current.connected.stream()
        .filter(remote -> remote.place().host().equals(host))
        .map(RemoteHost::name)
        .findFirst();
  }

  /**
   * Replaces the longest names first, because a run directory's path contains both its host's root
   * directory and its address.
   */
  static String redact(String text, Map<String, String> names) {
    String redacted = text;
    for (String name :
        names.keySet().stream().sorted(Comparator.comparing(String::length).reversed()).toList()) {
      String start = name.startsWith("/") ? "" : "(?<![\\d.])";
      redacted =
          redacted.replaceAll(
              start + Pattern.quote(name) + "(?!\\d)", Matcher.quoteReplacement(names.get(name)));
    }
    return redacted;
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

  /** Like {@link #lost}, but first waits for each host to answer or for its lease to end. */
  public Optional<RemoteHost> probeLost() {
    for (RemoteHost host : connected) {
      try {
        var unused = host.place().host().kernel();
      } catch (LabException e) {
        break; // The host has recorded its loss.
      }
    }
    return lost();
  }

  /** Disconnects, and waits for the agents to clean up. */
  @Override
  public void close() {
    synchronized (Fleet.class) {
      if (equals(current)) {
        current = new Fleet(List.of(), Map.of());
      }
    }
    connected.forEach(RemoteHost::close);
  }
}

package io.rvi.bench.lab;

import io.rvi.bench.host.Connections;
import io.rvi.bench.host.LocalRelays;
import io.rvi.bench.host.Party;
import io.rvi.bench.host.Place;
import io.rvi.bench.host.Relay;
import io.rvi.bench.host.Relays;
import io.rvi.bench.link.CutStyle;
import io.rvi.bench.link.Direction;
import io.rvi.bench.link.Link;
import io.rvi.bench.link.LinkShape;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The proxies of a cluster with the wiring {@link Wiring#PROXIED}. There is one link for each
 * dialer (the party that opens the connection) and target.
 *
 * <p>Two parties can have two links, because each may dial the other. The traffic <em>from</em> A
 * <em>to</em> B uses both links: the forward direction of the link that A dials, and the backward
 * direction of the link that B dials.
 */
public final class Links implements Connections, AutoCloseable {
  /** The party that represents every client after {@link #shareClientLinks}. */
  static final Party ALL_CLIENTS = Party.client("clients");

  private final long seed;
  private final Placement placement;
  private final Map<Place, Relays> relays = new HashMap<>();
  private final Map<Route, Relay> links = new LinkedHashMap<>();
  private boolean clientsShare;

  Links(long seed, Placement placement) {
    this.seed = seed;
    this.placement = placement;
  }

  /**
   * Makes all clients share the same links. This is needed when a node announces the same address
   * to every client.
   */
  synchronized void shareClientLinks() {
    clientsShare = true;
  }

  private Party owner(Party dialer) {
    return clientsShare && dialer.kind() == Party.Kind.CLIENT ? ALL_CLIENTS : dialer;
  }

  private Stream<Relay> dialed(Party dialer, Party target) {
    Party owner = owner(dialer);
    return links.entrySet().stream()
        .filter(link -> link.getKey().dialer().equals(owner))
        .filter(link -> link.getKey().target().equals(target))
        .map(Map.Entry::getValue);
  }

  /**
   * Returns the proxy address that a dialer must use to reach a target that listens on {@code
   * real}. The first call creates the proxy.
   */
  synchronized Endpoint route(Party dialer, Party target, Endpoint real) throws StartException {
    Route route = new Route(owner(dialer), target, real);
    Relay link = links.get(route);
    if (link == null) {
      // The proxy runs on the target's host, so that traffic crosses the network only once.
      Relays ofHost =
          relays.computeIfAbsent(
              placement.of(target), place -> place.host().relays(seed + relays.size()));
      link = ofHost.open(route.dialer() + " -> " + target, real);
      links.put(route, link);
    }
    return link.listen();
  }

  /** Refuses connections to a party while its process is down. */
  synchronized void targetDown(Party target, boolean down) {
    links.forEach(
        (pair, link) -> {
          if (pair.target().equals(target)) {
            link.targetDown(down);
          }
        });
  }

  @Override
  public synchronized List<Party> parties() {
    TreeSet<Party> all = new TreeSet<>();
    links
        .keySet()
        .forEach(
            pair -> {
              all.add(pair.dialer());
              all.add(pair.target());
            });
    return List.copyOf(all);
  }

  /**
   * Returns the link that the dialer uses to reach the target, or empty if no such link runs on
   * this host.
   */
  public synchronized Optional<Link> link(Party dialer, Party target) {
    return dialed(dialer, target).findFirst().flatMap(LocalRelays::link);
  }

  @Override
  public synchronized boolean joined(Party a, Party b) {
    return !lanes(a, b).isEmpty();
  }

  @Override
  public synchronized void cutOneWay(Party from, Party to) {
    lanes(from, to).forEach(lane -> lane.link().silence(lane.direction()));
  }

  @Override
  public synchronized void cut(Party a, Party b, CutStyle style) {
    if (style == CutStyle.SILENCE) {
      cutOneWay(a, b);
      cutOneWay(b, a);
    } else {
      lanes(a, b).forEach(lane -> lane.link().refuse());
    }
  }

  @Override
  public synchronized void heal(Party a, Party b) {
    lanes(a, b).forEach(lane -> lane.link().heal());
  }

  /** Sets the delay and bandwidth from one party to another. */
  public synchronized void shape(Party from, Party to, LinkShape shape) {
    lanes(from, to).forEach(lane -> lane.link().shape(lane.direction(), shape));
  }

  /** Removes all cuts, delays and bandwidth limits. */
  public synchronized void healAll() {
    for (Relay link : links.values()) {
      for (Direction direction : Direction.values()) {
        link.shape(direction, LinkShape.PLAIN);
      }
      link.heal();
    }
  }

  @Override
  public synchronized Traffic traffic(Party from, Party to) {
    long passed = 0;
    long delayed = 0;
    boolean open = false;
    for (LaneOf lane : lanes(from, to)) {
      Traffic direction = lane.link().traffic(lane.direction());
      passed += direction.passedBytes();
      delayed += direction.delayedBytes();
      open |= direction.open();
    }
    return new Traffic(open, passed, delayed);
  }

  @Override
  public synchronized boolean used() {
    return links.keySet().stream()
        .anyMatch(pair -> traffic(pair.dialer(), pair.target()).passedBytes() > 0);
  }

  private List<LaneOf> lanes(Party from, Party to) {
    return Stream.concat(
            dialed(from, to).map(link -> new LaneOf(link, Direction.FORWARD)),
            dialed(to, from).map(link -> new LaneOf(link, Direction.BACKWARD)))
        .toList();
  }

  @Override
  public void close() {
    Cleanup closing = new Cleanup();
    synchronized (this) {
      relays.values().forEach(ofHost -> closing.attempt(ofHost::close));
    }
    closing.finish("links");
  }

  /** A dialer and the target's port that it connects to. */
  private record Route(Party dialer, Party target, Endpoint port) {}

  /** One direction of a link. */
  private record LaneOf(Relay link, Direction direction) {}
}

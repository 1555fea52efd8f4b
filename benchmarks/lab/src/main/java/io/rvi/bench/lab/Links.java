package io.rvi.bench.lab;

import io.rvi.bench.internal.host.Place;
import io.rvi.bench.internal.host.Relay;
import io.rvi.bench.internal.host.Relays;
import io.rvi.bench.lab.internal.Cleanup;
import io.rvi.bench.lab.internal.Placement;
import io.rvi.bench.lab.internal.host.LocalRelays;
import io.rvi.bench.lab.link.CutStyle;
import io.rvi.bench.lab.link.Direction;
import io.rvi.bench.lab.link.Link;
import io.rvi.bench.lab.link.LinkShape;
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
 * The links of a cluster wired {@link Wiring#PROXIED}, by who dials whom.
 *
 * <p>Two parties may be joined by two links, one that each dials. What is said here of the bytes
 * <em>from</em> one party <em>to</em> another covers both: the forward direction of the link that
 * the one dials, and the backward direction of the link that the other dials.
 */
public final class Links implements Connections, AutoCloseable {
  /** Stands for every client after {@link #shareClientLinks}. */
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

  /** Gives all clients the same links, for nodes that announce one address to all of them. */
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
   * Where a dialer reaches a target, by a link that is made at the first call.
   *
   * @param dialer who dials
   * @param target whom
   * @param real where the target listens
   */
  synchronized Endpoint route(Party dialer, Party target, Endpoint real) throws StartException {
    Route route = new Route(owner(dialer), target, real);
    Relay link = links.get(route);
    if (link == null) {
      // On the target's host, so that the traffic crosses the network once.
      Relays ofHost =
          relays.computeIfAbsent(
              placement.of(target), place -> place.host().relays(seed + relays.size()));
      link = ofHost.open(route.dialer() + " -> " + target, real);
      links.put(route, link);
    }
    return link.listen();
  }

  /** Refuses or takes dialers of a party, as its process is down or up. */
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
   * The link by which one party dials another.
   *
   * @param dialer who dials
   * @param target whom
   * @return empty when it never does, or the link is on another host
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

  /**
   * Changes how bytes are carried from one party to another.
   *
   * @param to the other
   */
  public synchronized void shape(Party from, Party to, LinkShape shape) {
    lanes(from, to).forEach(lane -> lane.link().shape(lane.direction(), shape));
  }

  /** Ends every cut and every shape. */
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

  /** Who dials which port of whom. */
  private record Route(Party dialer, Party target, Endpoint port) {}

  /** One direction of a link. */
  private record LaneOf(Relay link, Direction direction) {}
}

package io.rvi.bench.host;

import io.rvi.bench.link.Direction;
import io.rvi.bench.link.Link;
import io.rvi.bench.link.LinkShape;
import io.rvi.bench.link.LinkState;
import io.rvi.bench.link.Network;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Link proxies in this JVM. A silenced proxy simulates total packet loss by forwarding nothing. If
 * there is a firewall, the firewall also drops the packets of that link.
 */
public final class LocalRelays implements Relays {
  private final Network network;
  private final PortPool ports;
  private final @Nullable Firewall firewall;
  private final List<Local> relays = new CopyOnWriteArrayList<>();

  LocalRelays(long seed, PortPool ports, @Nullable Firewall firewall) {
    this.network = new Network(seed);
    this.ports = ports;
    this.firewall = firewall;
  }

  /** Returns the link behind a relay, or empty if the relay is on another host. */
  public static Optional<Link> link(Relay relay) {
    return relay instanceof Local local ? Optional.of(local.link()) : Optional.empty();
  }

  @Override
  public Relay open(String name, Endpoint target) throws StartException {
    Local relay = new Local(network.link(name, ports.take(), target), firewall);
    relays.add(relay);
    return relay;
  }

  @Override
  public void close() {
    network.close();
    if (firewall != null) {
      relays.forEach(relay -> firewall.allow(relay.listen().port()));
      firewall.reset();
    }
    relays.clear();
  }

  private record Local(Link link, @Nullable Firewall firewall) implements Relay {
    @Override
    public Endpoint listen() {
      return link.listen();
    }

    @Override
    public void shape(Direction direction, LinkShape shape) {
      link.shape(direction, shape);
    }

    /**
     * Silences the proxy immediately and updates the firewall in the background, so that cutting
     * many links does not wait for the nft command.
     */
    @Override
    public void silence(Direction direction) {
      link.silence(direction);
      if (firewall != null) {
        firewall.drop(listen().port(), direction);
      }
    }

    @Override
    public void refuse() {
      link.refuse();
    }

    @Override
    public void heal() {
      if (firewall != null) {
        firewall.allow(listen().port());
      }
      link.heal();
    }

    @Override
    public void targetDown(boolean down) {
      link.targetDown(down);
    }

    @Override
    public Connections.Traffic traffic(Direction direction) {
      if (firewall != null) {
        firewall.awaitApplied();
      }
      LinkState state = link.state();
      LinkState.DirectionState way = state.direction(direction);
      return new Connections.Traffic(
          state.accepting() && !way.silent(), way.passedBytes(), way.delayedBytes());
    }
  }
}

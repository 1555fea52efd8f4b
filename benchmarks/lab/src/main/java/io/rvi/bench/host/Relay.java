package io.rvi.bench.host;

import io.rvi.bench.link.Direction;
import io.rvi.bench.link.LinkShape;
import io.rvi.spi.Endpoint;

/** Controls a {@link io.rvi.bench.link.Link} on any host. That class documents each action. */
public interface Relay extends Remote {
  /** Returns the address on which the proxy accepts connections. */
  Endpoint listen();

  /** Sets the delay and the bandwidth limit of one direction. */
  void shape(Direction direction, LinkShape shape);

  /** Silently blocks all traffic in one direction. */
  void silence(Direction direction);

  /** Resets connections and refuses new ones. */
  void refuse();

  /** Removes all cuts. Delays and bandwidth limits stay in effect. */
  void heal();

  /** Sets whether the target process is down, in which case connections are refused. */
  void targetDown(boolean down);

  /** Returns how much traffic has passed in one direction, and whether that direction is open. */
  Connections.Traffic traffic(Direction direction);
}

package io.rvi.bench.internal.host;

import io.rvi.bench.lab.Connections;
import io.rvi.bench.lab.link.Direction;
import io.rvi.bench.lab.link.LinkShape;
import io.rvi.spi.Endpoint;

/**
 * The controls of a {@link io.rvi.bench.lab.link.Link} on any host; see there for their effects.
 */
public interface Relay extends Remote {
  /** Where the dialer connects. */
  Endpoint listen();

  /** Delays or limits one direction. */
  void shape(Direction direction, LinkShape shape);

  /** Lets nothing pass in one direction. */
  void silence(Direction direction);

  /** Resets connections and refuses new ones. */
  void refuse();

  /** Ends every cut; shapes stay. */
  void heal();

  /** Refuses dialers while the target's process is down. */
  void targetDown(boolean down);

  /** What has passed in one direction, and whether more can. */
  Connections.Traffic traffic(Direction direction);
}

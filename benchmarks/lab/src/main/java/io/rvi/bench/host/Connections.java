package io.rvi.bench.host;

import io.rvi.bench.link.CutStyle;
import io.rvi.bench.os.LabException;
import java.util.List;

/** The connections in a cluster that can be cut, either in link proxies or in a firewall. */
public interface Connections {
  /** All parties (servers and clients) that have a connection. */
  List<Party> parties();

  /** Whether two parties are connected. */
  boolean joined(Party a, Party b);

  /** Silently blocks the traffic in one direction only. */
  void cutOneWay(Party from, Party to);

  /**
   * Cuts two parties off from each other.
   *
   * @throws LabException if this kind of connection does not support the style
   */
  void cut(Party a, Party b, CutStyle style);

  /** Removes every cut between two parties. */
  void heal(Party a, Party b);

  /** The traffic from one party to another. */
  Traffic traffic(Party from, Party to);

  /**
   * Whether any traffic has passed over these connections. If none has, a cut would have no effect.
   */
  boolean used();

  /**
   * The traffic in one direction.
   *
   * @param open whether the direction is open, that is, not cut
   * @param passedBytes the number of bytes observed to pass so far
   * @param delayedBytes how many of those bytes were delayed or throttled
   */
  record Traffic(boolean open, long passedBytes, long delayedBytes) {}
}

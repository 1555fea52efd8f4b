package io.rvi.bench.link;

import java.util.Map;
import java.util.Objects;

/**
 * A snapshot of a link's state.
 *
 * @param accepting whether the link accepts new connections
 * @param connections the number of open connections
 */
public record LinkState(
    boolean accepting, int connections, Map<Direction, DirectionState> directions) {
  public LinkState {
    directions = Map.copyOf(directions);
  }

  /** Returns the state of one direction. */
  public DirectionState direction(Direction direction) {
    return Objects.requireNonNull(directions.get(direction), "both directions are always here");
  }

  /**
   * The state of one direction of a link.
   *
   * @param silent whether bytes are held back by a silent cut
   * @param passedBytes the bytes forwarded since the link was created
   * @param delayedBytes how many of those bytes were queued before they were forwarded
   * @param heldBytes the bytes received but not yet forwarded
   */
  public record DirectionState(
      boolean silent, LinkShape shape, long passedBytes, long delayedBytes, long heldBytes) {}
}

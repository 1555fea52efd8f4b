package io.rvi.isr.protocol;

import java.util.Objects;

/**
 * A partition's state with the version of the znode that stores it.
 *
 * @param version the znode's version, which each write increments. It is 0 or more, so it is never
 *     ZooKeeper's wildcard of -1
 */
public record VersionedState(PartitionState state, int version) {
  public VersionedState {
    Objects.requireNonNull(state, "state");
    if (version < 0) {
      throw new IllegalArgumentException("a version is 0 or more, not " + version);
    }
  }
}

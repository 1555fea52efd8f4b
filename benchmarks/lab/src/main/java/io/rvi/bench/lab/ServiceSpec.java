package io.rvi.bench.lab;

import java.util.Optional;

/**
 * The supporting services of a cluster. Backends that need none ignore this.
 *
 * @param zooKeeperServers servers of the ensemble that the lab starts: 1, 3 or 5
 * @param tickMs ZooKeeper's tick, which is the resolution of session expiry, 10 to 10,000 ms. Any
 *     session timeout of at least one tick is granted
 * @param external the connect string of an existing ensemble to use instead
 */
public record ServiceSpec(int zooKeeperServers, int tickMs, Optional<String> external) {
  /**
   * The default, which is one ZooKeeper server that the lab starts. Its tick is short enough for
   * sub-second sessions to expire on time.
   */
  public static final ServiceSpec DEFAULT = new ServiceSpec(1, 100, Optional.empty());

  public ServiceSpec {
    if (zooKeeperServers != 1 && zooKeeperServers != 3 && zooKeeperServers != 5) {
      throw new IllegalArgumentException(
          "a ZooKeeper ensemble here has 1, 3 or 5 servers, not " + zooKeeperServers);
    }
    if (tickMs < 10 || tickMs > 10_000) {
      throw new IllegalArgumentException("ZooKeeper's tick is 10 to 10000 ms, not " + tickMs);
    }
  }

  /** Returns a copy with 1, 3 or 5 servers. */
  public ServiceSpec withServers(int servers) {
    return new ServiceSpec(servers, tickMs, external);
  }
}

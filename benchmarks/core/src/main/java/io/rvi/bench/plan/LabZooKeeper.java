package io.rvi.bench.plan;

import io.rvi.bench.lab.ServiceSpec;
import io.rvi.spi.SettingType;
import java.util.Map;
import java.util.Optional;

/** The ZooKeeper that the lab starts for a cell. */
public final class LabZooKeeper {
  /** The key of the backend setting that holds ZooKeeper's tickTime. */
  public static final String TICK = "zookeeper.tick";

  private LabZooKeeper() {}

  /**
   * Returns the spec of the lab's ZooKeeper. It uses the same tick time from which the backend
   * derives its session timeout.
   */
  public static ServiceSpec services(Map<String, String> settings) {
    String tick = settings.get(TICK);
    // A tick outside the lab's range occurs only with an external ensemble, which the lab does not
    // start.
    long ms = tick == null ? 0 : SettingType.DURATION.parse(tick).toMillis();
    return isLabTick(ms) ? new ServiceSpec(1, (int) ms, Optional.empty()) : ServiceSpec.DEFAULT;
  }

  /** Whether the lab can run ZooKeeper with this tick. */
  public static boolean isLabTick(long ms) {
    return ms >= 10 && ms <= 10_000;
  }
}

package io.rvi.bench.config.internal;

import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;

/** The latency experiment's key for nodes in the client's JVM, which other work must respect. */
public final class OneJvm {
  public static final Setting<Boolean> KEY =
      Setting.of(
          "latencyInOneJvm",
          SettingType.BOOLEAN,
          "false",
          "Whether the latency experiment runs all nodes in the client's JVM, which warms up sooner but is not citable. Crash trials then send at most 150 appends a second. Only the default run sets it.");

  private OneJvm() {}
}

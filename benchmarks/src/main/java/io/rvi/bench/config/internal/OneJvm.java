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
          "Whether the latency experiment runs all nodes in the client's JVM, which warms up sooner but is not citable. The replica counts then share one crash cluster, and crash trials send at most 150 appends a second. The default run and the preset brief set it.");

  private OneJvm() {}
}

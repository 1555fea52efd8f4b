package io.rvi.bench.config;

import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;

/**
 * Holds the key that makes the latency experiment run its nodes in the client's JVM. Code outside
 * that experiment must respect the key too.
 */
public final class OneJvm {
  public static final Setting<Boolean> KEY =
      Setting.of(
          "latencyInOneJvm",
          SettingType.BOOLEAN,
          "false",
          "Whether the latency experiment runs all nodes in the client's JVM. They warm up sooner"
              + " there, but their times must not be cited. The"
              + " default run and the preset brief turn this on.");

  private OneJvm() {}
}

package io.rvi.isr;

import io.rvi.isr.node.NodeSettings;
import io.rvi.spi.Settings;
import java.util.Map;

/** Node settings as a user's configuration would produce them. */
public final class ResolvedSettings {
  private ResolvedSettings() {}

  /** The settings of a node in a cluster of three. */
  public static NodeSettings of(Map<String, String> given) {
    return IsrSettings.ofNode(Settings.resolve(IsrSettings.all(), given), 3);
  }
}

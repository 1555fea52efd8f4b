package io.rvi.bench.report.internal.review;

import java.util.Locale;

/** Where the replicas run. */
public enum Scenario {
  ONE_SITE("One site"),
  THREE_ZONES("Three zones"),
  DISTANT_SITES("Distant sites");

  /** From this round trip on, replicas count as distant. Zones of one region are closer. */
  public static final double DISTANT_MS = 5;

  private final String title;

  Scenario(String title) {
    this.title = title;
  }

  /** Its name on the command line and in a page's address, such as {@code three-zones}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String title() {
    return title;
  }
}

package io.rvi.bench.remote;

import java.util.Locale;

/** The steps of setting up a host, in order. */
public enum SetupStage {
  CONNECTION,
  LOGIN,
  JAVA,
  WORK_DIRECTORY,
  DATA_ADDRESS,
  FIREWALL;

  /** Returns the name used in messages. */
  String label() {
    return this == JAVA ? "Java" : name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}

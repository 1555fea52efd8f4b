package io.rvi.bench.lab.internal.host;

/** The signals that freeze a process and let it continue. */
public enum Signal {
  STOP,
  CONT
}

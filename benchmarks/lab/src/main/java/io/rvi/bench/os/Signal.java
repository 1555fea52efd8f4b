package io.rvi.bench.os;

/** The signals that freeze a process and let it continue. */
public enum Signal {
  STOP,
  CONT
}

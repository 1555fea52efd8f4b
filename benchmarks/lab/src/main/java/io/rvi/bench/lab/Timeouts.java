package io.rvi.bench.lab;

import java.time.Duration;

/** The lab's timeouts. All are generous, so exceeding one indicates a failure, not slowness. */
final class Timeouts {
  /**
   * The time allowed for a server to report that it is ready. A cold JVM on a heavily loaded host
   * can take a minute.
   */
  public static final Duration READY_WAIT = Duration.ofMinutes(2);

  /** The time allowed for a graceful shutdown, after which the server is killed. */
  public static final Duration STOP_WAIT = Duration.ofSeconds(15);

  /** The time allowed for a killed process to be reaped. */
  public static final Duration KILL_WAIT = Duration.ofSeconds(10);

  /** The time allowed for a busy mount to be released. */
  public static final Duration UNMOUNT_WAIT = Duration.ofSeconds(10);

  /**
   * The time allowed for a live process to respond to a status request. A load asks every second
   * and fails without an answer, so this must outlast the pauses that the load is there to measure.
   */
  public static final Duration STATUS_WAIT = Duration.ofSeconds(30);

  /** The time allowed for one attempt to connect to a server that is starting. */
  public static final Duration CONNECT_WAIT = Duration.ofSeconds(2);

  /**
   * The time allowed for the observer, which is the lab's own client, to describe a topic. The time
   * is short because callers poll.
   */
  public static final Duration OBSERVER_WAIT = Duration.ofSeconds(5);

  private Timeouts() {}
}

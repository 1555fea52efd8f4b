package io.rvi.isr.log;

/** Receives the results of a log's background work, on the log's owner thread. */
public interface LogListener {
  /**
   * Reports that all records below an offset are durable.
   *
   * @param durableOffset never decreases from one call to the next, unless the log was truncated
   */
  void flushed(long durableOffset);

  /** Reports the failure that disabled the log (R16). It is called at most once. */
  void failed(LogFailure failure);
}

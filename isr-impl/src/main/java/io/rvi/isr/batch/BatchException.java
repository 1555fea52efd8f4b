package io.rvi.isr.batch;

/** Thrown when a sequence of bytes is not a valid batch. */
public final class BatchException extends Exception {
  private final BatchFault fault;

  public BatchException(BatchFault fault) {
    super(fault.words(), null, false, false);
    this.fault = fault;
  }

  /** Why the batch is invalid. */
  public BatchFault fault() {
    return fault;
  }
}

package io.rvi.isr.sim;

/** Thrown when an invariant of the protocol does not hold. */
final class InvariantViolation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String invariant;

  InvariantViolation(String invariant, String message) {
    super(invariant + ": " + message);
    this.invariant = invariant;
  }

  /** Wraps an exception that the protocol itself threw on reaching an impossible state. */
  static InvariantViolation of(RuntimeException breach) {
    StackTraceElement[] stack = breach.getStackTrace();
    InvariantViolation violation =
        new InvariantViolation(
            "Breach", breach + (stack.length == 0 ? "" : " at " + stack[0].getClassName()));
    violation.initCause(breach);
    return violation;
  }

  /** The invariant's number and name. */
  String invariant() {
    return invariant;
  }
}

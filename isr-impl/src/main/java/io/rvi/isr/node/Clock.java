package io.rvi.isr.node;

import java.util.concurrent.TimeUnit;

/** The node's source of time. */
interface Clock {
  /** This machine's clocks. */
  Clock SYSTEM =
      new Clock() {
        @Override
        public long monotonicMs() {
          return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public long wallMs() {
          return System.currentTimeMillis();
        }
      };

  /** Monotonic time, unaffected by changes to the wall clock. Used for timeouts and deadlines. */
  long monotonicMs();

  /** Milliseconds since 1970. Used for batch timestamps and retention. */
  long wallMs();
}

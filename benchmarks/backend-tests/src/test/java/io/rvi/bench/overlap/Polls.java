package io.rvi.bench.overlap;

import io.rvi.bench.lab.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Bounded waits that pause between attempts, because each attempt sends requests. */
final class Polls {
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private Polls() {}

  static void until(String what, Waits.Condition condition) throws Exception {
    Waits.until(
        what,
        () -> {
          if (condition.holds()) {
            return true;
          }
          Waits.pace(System.nanoTime() + PAUSE_NS);
          return false;
        });
  }

  static <T> T first(String what, Callable<Optional<T>> attempt) throws Exception {
    List<T> found = new ArrayList<>();
    until(what, () -> attempt.call().map(found::add).orElse(false));
    return found.get(0);
  }
}

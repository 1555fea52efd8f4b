package io.rvi.bench.baseline;

import io.rvi.bench.host.Place;
import io.rvi.bench.host.SimulatedDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Measures a baseline's throughput with a full pipeline. Each payload stands for a batch. */
public final class SaturatedBaseline {
  private SaturatedBaseline() {}

  /**
   * Returns the payloads acknowledged per second. No process is left running, even after a failure.
   *
   * @param underWay the number of payloads in flight, at least 1
   * @param places the locations to which nodes are assigned round-robin, starting with the leader
   */
  public static double perSecond(
      BaselineSpec spec,
      int underWay,
      List<Place> places,
      SimulatedDisk disk,
      Duration warmUp,
      Duration measured)
      throws IOException {
    try (BaselineChain chain = BaselineChain.start(spec, places, disk, RunningBaseline.DIRECT)) {
      CompletableFuture<Void> watchdog =
          chain.killAfter(warmUp.plus(measured).plus(BaselineChain.STALL_MAX));
      Semaphore window = new Semaphore(underWay);
      Thread sender = new Thread(() -> send(chain, window), "floor-sender");
      sender.setDaemon(true);
      sender.start();
      try {
        count(chain, window, warmUp);
        long startNs = System.nanoTime();
        long answered = count(chain, window, measured);
        return answered * 1e9 / (System.nanoTime() - startNs);
      } finally {
        watchdog.complete(null);
        sender.interrupt();
      }
    }
  }

  private static long count(BaselineChain chain, Semaphore window, Duration length)
      throws IOException {
    long endNs = System.nanoTime() + length.toNanos();
    long answered = 0;
    while (System.nanoTime() < endNs) {
      chain.receive();
      window.release();
      answered++;
    }
    return answered;
  }

  private static void send(BaselineChain chain, Semaphore window) {
    try {
      while (true) {
        window.acquire();
        chain.send();
      }
    } catch (InterruptedException | IOException e) {
      // The measurement is over, or the receiving thread detects the failure itself.
    }
  }
}

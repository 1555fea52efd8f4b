package io.rvi.bench.load.floor;

import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.bench.lab.internal.host.LocalHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Measures how many payloads a second a floor passes on when several are always under way: the
 * bytes of a batch, through the same sockets to the same files, without a protocol, without
 * records, and without anybody who waits for a single one.
 */
public final class SaturatedFloor {
  private SaturatedFloor() {}

  /**
   * Measures.
   *
   * @param spec which floor; a payload is a whole batch. All followers are waited for, without
   *     fsync
   * @param underWay payloads under way, 1 or more
   * @param base an existing directory on the file system that the cells' data lies on
   * @param warmUp not counted
   * @param measured counted, above 0
   * @return payloads answered in a second
   * @throws IOException naming what failed; nothing is left running
   */
  public static double perSecond(
      FloorSpec spec, int underWay, Path base, Duration warmUp, Duration measured)
      throws IOException {
    try (FloorChain chain =
        FloorChain.startPipelined(spec, Fleet.placesOr(new LocalHost().place(base)))) {
      CompletableFuture<Void> watchdog =
          chain.killAfter(warmUp.plus(measured).plus(Floor.STALL_MAX));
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

  private static long count(FloorChain chain, Semaphore window, Duration length)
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

  private static void send(FloorChain chain, Semaphore window) {
    try {
      while (true) {
        window.acquire();
        chain.send();
      }
    } catch (InterruptedException | IOException e) {
      // The measurement is over, or its other thread learns of the broken chain by itself.
    }
  }
}

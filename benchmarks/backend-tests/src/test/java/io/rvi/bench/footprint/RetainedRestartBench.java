package io.rvi.bench.footprint;

import io.rvi.api.NodeId;
import io.rvi.bench.history.Payloads;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures the time from restarting a killed node to its first acknowledgement, with retention
 * enabled. It measures once after RECORDS records of 1 KiB, and again after ten times as many.
 *
 * <p>Arguments: {@code DIRECTORY RECORDS RETENTION BACKEND[,key=value]...}, such as {@code
 * restart.tmp 300000 64MiB isr raft}. RECORDS should be enough to exceed the retention limit plus
 * one segment.
 */
final class RetainedRestartBench {
  private static final Payloads RECORDS = new Payloads(1_024, 1);
  private static final int RESTARTS = 5;
  private static final Duration DEADLINE = Duration.ofSeconds(10);

  /**
   * How long to wait for retention. The size limit does not delete records that are younger than
   * twice the request deadline, because deduplication needs them. The limit is enforced by a timer.
   */
  private static final Duration SETTLING = DEADLINE.multipliedBy(2).plusSeconds(3);

  private RetainedRestartBench() {}

  public static void main(String[] args) throws Exception {
    if (args.length < 4) {
      throw new IllegalArgumentException(
          "expected DIRECTORY RECORDS RETENTION BACKEND[,key=value]...");
    }
    long records = Long.parseLong(args[1]);
    Map<String, String> settings = Map.of("request.deadline", DEADLINE.toSeconds() + "s");
    for (String name : List.of(args).subList(3, args.length)) {
      try (Lab lab = Lab.open(Path.of(args[0]))) {
        RetainingCluster under = RetainingCluster.start(lab, name, 1, args[2], settings);
        double few = measure(under, 0, records);
        double many = measure(under, records, 10 * records);
        System.out.printf(
            Locale.ROOT, "%s: ten times the records take %.2f times as long%n", name, many / few);
      }
    }
  }

  /**
   * Fills the log until {@code count} records have been written, and returns the median restart
   * time in seconds.
   */
  private static double measure(RetainingCluster under, long written, long count) throws Exception {
    under.fill(RECORDS, count - written);
    Waits.pace(System.nanoTime() + SETTLING.toNanos());
    long start = under.log().startOffset().get();
    long diskBytes = under.diskBytes();
    NodeId node = under.cluster().nodes().get(0);
    double[] seconds = new double[RESTARTS];
    for (int i = 0; i < RESTARTS; i++) {
      under.cluster().kill(node);
      long startNs = System.nanoTime();
      under.cluster().start(node);
      under.log().append(RECORDS.stamped(i)).get();
      seconds[i] = (System.nanoTime() - startNs) / 1e9;
    }
    Arrays.sort(seconds);
    System.out.printf(
        Locale.ROOT,
        "%s: %,d records written, %,d deleted, %d MiB on disk: restarts in %.2f s (%.2f to %.2f)%n",
        under.name(),
        count,
        start,
        diskBytes >> 20,
        seconds[RESTARTS / 2],
        seconds[0],
        seconds[RESTARTS - 1]);
    return seconds[RESTARTS / 2];
  }
}

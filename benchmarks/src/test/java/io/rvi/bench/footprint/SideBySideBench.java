package io.rvi.bench.footprint;

import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.check.internal.Payloads;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Closed-loop latency and throughput of several warm three-node clusters, in interleaved rounds, as
 * ratios to the last cluster. Records are 1 KiB and the flush class is {@code none}.
 *
 * <p>Arguments: {@code ROUNDS DIRECTORY BACKEND,WARMUP_S[,key=value|,-JvmFlag...]...}.
 */
final class SideBySideBench {
  private static final int NODES = 3;
  private static final int IN_FLIGHT = 2_048;
  private static final Duration WINDOW = Duration.ofSeconds(2);
  private static final Payloads RECORDS = new Payloads(1_024, 1);

  private SideBySideBench() {}

  public static void main(String[] args) throws Exception {
    int rounds = Integer.parseInt(args[0]);
    List<String> names = List.of(args).subList(2, args.length);
    try (Lab lab = Lab.open(Path.of(args[1]))) {
      List<ReplicatedLog> logs = new ArrayList<>();
      for (String name : names) {
        logs.add(warm(lab, name.split(",", -1)));
      }
      double[][] p50 = new double[logs.size()][rounds];
      double[][] p99 = new double[logs.size()][rounds];
      double[][] rate = new double[logs.size()][rounds];
      for (int round = 0; round < rounds; round++) {
        for (int i = 0; i < logs.size(); i++) {
          Histogram latency = load(logs.get(i), 1).service();
          p50[i][round] = latency.getValueAtPercentile(50) / 1e3;
          p99[i][round] = latency.getValueAtPercentile(99) / 1e3;
        }
      }
      for (int round = 0; round < rounds; round++) {
        for (int i = 0; i < logs.size(); i++) {
          rate[i][round] = load(logs.get(i), IN_FLIGHT).committedPerSecond();
          sync();
        }
      }
      print("p50, us", names, p50);
      print("p99, us", names, p99);
      print("records/s", names, rate);
    }
  }

  private static ReplicatedLog warm(Lab lab, String[] words) throws Exception {
    // Long enough that a saturated machine causes no failover.
    Map<String, String> settings = new HashMap<>(Map.of("flush", "none", "failureDetection", "3s"));
    List<String> flags = new ArrayList<>(JvmSpec.DEFAULT.flags());
    for (String word : List.of(words).subList(2, words.length)) {
      if (word.startsWith("-")) {
        flags.add(word);
      } else {
        settings.put(word.split("=", 2)[0], word.split("=", 2)[1]);
      }
    }
    ClusterSpec spec =
        ClusterSpec.of(words[0], NODES, Topology.PROCESSES)
            .withSettings(settings)
            .withJvm(new JvmSpec(JvmSpec.DEFAULT.heapMiB(), flags));
    LogClient client = lab.start(spec).connect("producer", Map.of());
    Topics.create(client, "t", NODES);
    ReplicatedLog log = client.open("t", 0);
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(Integer.parseInt(words[1]));
    for (int window = 0; System.nanoTime() - endNanos < 0; window++) {
      load(log, window % 8 == 3 ? IN_FLIGHT : 1);
    }
    sync();
    return log;
  }

  private static ClosedLoop.Result load(ReplicatedLog log, int inFlight) throws Exception {
    ClosedLoopPlan plan =
        new ClosedLoopPlan(inFlight, Duration.ofMillis(300), WINDOW, Duration.ofSeconds(10));
    return new ClosedLoop(plan, index -> log.append(RECORDS.stamped(index))).saturate();
  }

  /** Write-back left by one cluster would throttle the next. */
  private static void sync() throws Exception {
    new ProcessBuilder("sync").start().waitFor(1, TimeUnit.MINUTES);
  }

  private static void print(String figure, List<String> names, double[][] values) {
    double[] last = values[values.length - 1];
    for (int i = 0; i < values.length; i++) {
      double[] own = values[i].clone();
      double[] ratios = new double[own.length];
      Arrays.setAll(ratios, round -> own[round] / last[round]);
      Arrays.sort(own);
      Arrays.sort(ratios);
      System.out.printf(
          Locale.ROOT,
          "%-10s %9.0f  ratio %.2f (%.2f to %.2f)  %s%n",
          figure,
          own[own.length / 2],
          ratios[own.length / 2],
          ratios[0],
          ratios[own.length - 1],
          names.get(i));
    }
  }
}

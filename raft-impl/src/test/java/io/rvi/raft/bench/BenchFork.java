package io.rvi.raft.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** One fork of one variant: three node processes and a client process, all fresh. */
final class BenchFork {
  private static final int NODES = 3;
  private static final String HEAP = "-Xmx256m";

  /**
   * What a fork measured.
   *
   * @param p50Us median latency
   * @param p99Us 99th percentile of latency
   * @param perSecond appends per second
   * @param cpuUs the CPU time per append of all processes, including the client
   */
  record Result(double p50Us, double p99Us, double perSecond, double cpuUs) {}

  private final Variant variant;
  private final int warmUpS;
  private final int measureS;

  BenchFork(Variant variant, int warmUpS, int measureS) {
    this.variant = variant;
    this.warmUpS = warmUpS;
    this.measureS = measureS;
  }

  Result run() throws IOException {
    try (BenchNodes nodes = new BenchNodes(variant, NODES, HEAP)) {
      nodes.startAll();
      Process client =
          BenchNodes.launch(
              variant, List.of(HEAP), "client", nodes.ports(), "" + warmUpS, "" + measureS);
      try {
        BenchNodes.expect(client, "warm");
        Duration before = cpu(nodes, client);
        String[] words = BenchNodes.expect(client, "result").split(" ", -1);
        double cpuUs =
            cpu(nodes, client).minus(before).toNanos() / 1e3 / Integer.parseInt(words[4]);
        return new Result(
            Double.parseDouble(words[1]),
            Double.parseDouble(words[2]),
            Double.parseDouble(words[3]),
            cpuUs);
      } finally {
        client.destroyForcibly().onExit().join();
      }
    }
  }

  private static Duration cpu(BenchNodes nodes, Process client) {
    return nodes.cpu().plus(client.info().totalCpuDuration().orElse(Duration.ZERO));
  }
}

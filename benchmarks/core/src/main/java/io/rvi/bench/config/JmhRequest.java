package io.rvi.bench.config;

import java.util.List;
import java.util.Set;

/**
 * The benchmarks and options of a JMH command line. They determine how a configuration applies to
 * the command.
 *
 * @param benchmarks the selected benchmarks; empty if they are unknown
 * @param options which of JMH's options {@code -f}, {@code -i}, {@code -r}, {@code -wi} and {@code
 *     -w} are on the command line
 * @param sharesKeys whether a key need only apply to one of the benchmarks. That holds for the
 *     default ones, which answer one question together, and for a command that only lists them
 */
public record JmhRequest(List<Benchmark> benchmarks, Set<String> options, boolean sharesKeys) {

  /**
   * A selected benchmark, with the iteration counts that it declares.
   *
   * @param experiment the name of the corresponding experiment of {@code rvi run}
   * @param isTimed whether its iterations last a fixed time, instead of each being a whole trial or
   *     a single operation
   */
  public record Benchmark(
      String name,
      String experiment,
      Set<String> parameters,
      boolean isTimed,
      int iterations,
      int warmUpIterations) {}
}

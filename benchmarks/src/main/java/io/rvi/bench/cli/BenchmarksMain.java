package io.rvi.bench.cli;

import java.io.IOException;
import java.util.List;

/**
 * The entry point of {@code java -jar benchmarks.jar}, which is {@code rvi jmh} without a bundle.
 */
public final class BenchmarksMain {
  private BenchmarksMain() {}

  /**
   * Runs JMH with the given options; {@code -h} lists them.
   *
   * @throws IOException if JMH cannot read its list of benchmarks
   */
  public static void main(String[] args) throws IOException {
    int code = JmhLauncher.runStandalone(List.of(args));
    if (code != 0) {
      System.exit(code);
    }
  }
}

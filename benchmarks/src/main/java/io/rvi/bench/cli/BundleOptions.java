package io.rvi.bench.cli;

import io.rvi.bench.result.BundleShelf;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Where bundles are looked for. */
final class BundleOptions {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "DIR",
      defaultValue = "results",
      description = "Directory containing the bundles (default: results).")
  private Path root = Path.of("results");

  Path root() {
    return root;
  }

  BundleShelf shelf() {
    return new BundleShelf(root);
  }
}

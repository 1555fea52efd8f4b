package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.config.internal.UserPaths;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleShelf;
import io.rvi.bench.result.NoSuchBundleException;
import io.rvi.bench.result.internal.stored.Integrity;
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

  private final String home;

  BundleOptions(Context context) {
    this.home = UserPaths.home(context.environment());
  }

  Path root() {
    return expand(root);
  }

  BundleShelf shelf() {
    return new BundleShelf(root());
  }

  /** A shell leaves {@code ~} alone in quotes and in {@code --option=~/path}. */
  Path expand(Path typed) {
    return UserPaths.expand(typed, home);
  }

  /** Finds a bundle without checking its files. */
  Bundle find(String name) throws BundleException, NoSuchBundleException {
    return shelf().find(UserPaths.expand(name, home));
  }

  /** Finds a bundle that gives only data which is as it was written. */
  Bundle findIntact(String name) throws BundleException, NoSuchBundleException {
    return Integrity.checked(find(name));
  }
}

package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.config.internal.UserPaths;
import io.rvi.bench.internal.stored.Catalog;
import io.rvi.bench.internal.stored.Integrity;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleShelf;
import io.rvi.bench.result.NoSuchBundleException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that selects the results directory, and the lookup of bundles in it. */
final class BundleOptions {
  /** The launcher sets this to the directory of the bundles that come with rvi. */
  static final String PUBLISHED_PROPERTY = "rvi.published";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "DIR",
      description = "Directory containing the bundles (default: results).")
  private @Nullable Path root;

  private final String home;
  private final Terminal terminal;

  /** A command may name a bundle many times, and checks it once. */
  private final Map<Path, Bundle> intact = new HashMap<>();

  private @Nullable Catalog catalog;

  BundleOptions(Context context) {
    this.home = UserPaths.home(context.environment());
    this.terminal = context.terminal();
  }

  Path root() {
    return root == null ? Path.of("results") : expand(root);
  }

  /** Whether the user named a directory. */
  boolean isRootGiven() {
    return root != null;
  }

  /** The bundles of {@link #root} and the published ones. */
  Catalog catalog() {
    if (catalog == null) {
      String published = System.getProperty(PUBLISHED_PROPERTY, "");
      catalog = new Catalog(root(), published.isEmpty() ? null : Path.of(published), terminal::say);
    }
    return catalog;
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
    return catalog().find(bundleName(name));
  }

  /**
   * Finds a bundle in order to change or check it. A short name could stand for a published bundle
   * where the user meant a damaged one of their own, so none is accepted.
   */
  Bundle findExactly(String name) throws BundleException, NoSuchBundleException {
    return shelf().find(bundleName(name));
  }

  /** Where a command needs a bundle, a figure's id stands for the bundle that holds it. */
  private String bundleName(String typed) {
    String name = UserPaths.expand(typed, home);
    PastedId id = PastedId.parse(name);
    boolean isPath = Files.exists(Path.of(name)) || Files.exists(root().resolve(name));
    if (isPath || id.bundle().isEmpty() || id.figure().isEmpty()) {
      return name;
    }
    terminal.say("note: this command takes the whole bundle " + id.bundle() + ", not one figure");
    return id.bundle();
  }

  /** Finds a bundle and returns a view that rejects files which were modified. */
  Bundle findIntact(String name) throws BundleException, NoSuchBundleException {
    return intact(find(name));
  }

  /** The same for a bundle that is already open. */
  Bundle intact(Bundle bundle) throws BundleException {
    Bundle checked = intact.get(bundle.directory());
    if (checked == null) {
      checked = Integrity.checked(bundle);
      intact.put(bundle.directory(), checked);
    }
    return checked;
  }
}

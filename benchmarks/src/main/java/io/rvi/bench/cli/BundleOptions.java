package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.Integrity;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that selects the results directory, and the lookup of bundles in it. */
final class BundleOptions {
  /**
   * The system property that gives the directory of the bundles shipped with rvi. The launcher sets
   * it.
   */
  static final String PUBLISHED_PROPERTY = "rvi.published";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "DIR",
      description = "Directory containing the bundles (default: results).")
  private @Nullable Path root;

  private final String home;
  private final Terminal terminal;

  /**
   * The bundles that have passed the integrity check, by directory. This cache avoids repeating the
   * check when a command names the same bundle several times.
   */
  private final Map<Path, Bundle> intact = new HashMap<>();

  private @Nullable Catalog catalog;
  private Consumer<String> standIns;

  BundleOptions(Context context) {
    this.home = UserPaths.home(context.environment());
    this.terminal = context.terminal();
    this.standIns = warning -> context.terminal().say("warning: " + warning);
  }

  /**
   * Redirects the warning that a published bundle stands in for the user's own. Output for people
   * must begin with it, so that it is pasted along. By default it goes to standard error, which
   * keeps output for programs parseable.
   */
  void warnOfStandIns(Consumer<String> to) {
    standIns = to;
  }

  Path root() {
    return root == null ? Path.of("results") : expand(root);
  }

  /** Selects a directory, unless the option names one. No bundle may have been looked up yet. */
  void defaultTo(Path directory) {
    if (root == null) {
      root = directory;
    }
  }

  /** Whether the user named a directory. */
  boolean isRootGiven() {
    return root != null;
  }

  /** Returns the catalog, which lists the bundles in {@link #root} and the published bundles. */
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

  /**
   * Expands a leading {@code ~}, which a shell does not do inside quotes or in {@code
   * --option=~/path}.
   */
  Path expand(Path typed) {
    return UserPaths.expand(typed, home);
  }

  /** Finds a bundle without checking its files. */
  Bundle find(String name) throws BundleException, NoSuchBundleException {
    return find(name, standIns);
  }

  /** Like {@link #find(String)}, but lets the caller decide whether to give a warning. */
  Bundle find(String name, Consumer<String> warnings)
      throws BundleException, NoSuchBundleException {
    return catalog().find(bundleName(name), warnings);
  }

  void warnOfStandIn(String warning) {
    standIns.accept(warning);
  }

  /**
   * Finds a bundle that is to be changed or verified. Short names, such as the name of the run's
   * preset, are not accepted: if the user's bundle is damaged, its short name could select a
   * published bundle instead.
   */
  Bundle findExactly(String name) throws BundleException, NoSuchBundleException {
    String bundle = bundleName(name);
    try {
      return shelf().find(bundle);
    } catch (NoSuchBundleException e) {
      throw catalog().explainMissing(bundle).map(NoSuchBundleException::new).orElse(e);
    }
  }

  /**
   * Like {@link #findExactly}, but a digest also finds a published bundle, unless the user named a
   * directory. An archive keeps those apart from the user's own.
   */
  Bundle findToVerify(String name) throws BundleException, NoSuchBundleException {
    return name.startsWith("rvi:") && !isRootGiven() ? find(name) : findExactly(name);
  }

  /**
   * Returns the name of the bundle that an argument refers to. A figure's id refers to the bundle
   * that contains the figure.
   */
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

  /** Finds a bundle and returns a view of it that refuses to read modified files. */
  Bundle findIntact(String name) throws BundleException, NoSuchBundleException {
    return intact(find(name));
  }

  /** Returns a view of an open bundle that refuses to read modified files. */
  Bundle intact(Bundle bundle) throws BundleException {
    Bundle checked = intact.get(bundle.directory());
    if (checked == null) {
      checked = Integrity.checked(bundle);
      intact.put(bundle.directory(), checked);
    }
    return checked;
  }
}

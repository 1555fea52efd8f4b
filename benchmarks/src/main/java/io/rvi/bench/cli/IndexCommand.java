package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleIndex;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Writes the index of a directory of bundles. If the directory contains published bundles, this
 * command also writes their review page and reports.
 */
@Command(description = "Rebuild the index of a results directory, or mark bundles as superseded.")
final class IndexCommand implements Callable<Integer> {
  @Mixin private final BundleOptions options;

  @Option(
      names = "--supersede",
      arity = "1..*",
      paramLabel = "OLD",
      description = "Mark these bundles as superseded. Their files and ids do not change.")
  private List<String> older = List.of();

  @Option(names = "--by", paramLabel = "NEW", description = "The bundle that supersedes them.")
  private @Nullable String successor;

  @Option(
      names = "--reinstate",
      arity = "1..*",
      paramLabel = "OLD",
      description = "Remove the mark from these superseded bundles.")
  private List<String> reinstated = List.of();

  @Option(
      names = "--in-history",
      paramLabel = "COMMIT:DIR",
      description =
          "Record that this directory of this git commit has the superseded bundles. They then"
              + " stay in the index if you remove them.")
  private @Nullable String history;

  private final Context context;

  IndexCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
    options.warnOfStandIns(
        warning -> {
          throw new CliException(ExitCode.USAGE, warning + " Name it by its id to mark it");
        });
  }

  @Override
  public Integer call() throws IOException, NoSuchBundleException {
    if (older.isEmpty() != (successor == null) || (successor != null && !reinstated.isEmpty())) {
      throw new CliException(
          ExitCode.USAGE, "use either --supersede OLD... --by NEW, or --reinstate OLD...");
    }
    if (history != null && !history.matches("[0-9a-f]{7,64}:\\w[\\w./-]*")) {
      throw new CliException(
          ExitCode.USAGE,
          "--in-history takes a commit's hash and a directory in it, such as b09f8915:results");
    }
    if (options.shelf().directories().isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          "no bundles found; create one with \"rvi run\" or choose a directory with -o DIR");
    }
    List<Bundle> bundles = new ArrayList<>();
    for (Path directory : options.shelf().directories()) {
      // Fail if a bundle cannot be opened. Writing the index without that bundle would lose the
      // record that it is superseded.
      bundles.add(Bundle.open(directory));
    }
    BundleIndex index = options.shelf().index();
    try {
      if (successor != null) {
        index.supersede(find(older), options.find(successor));
      } else if (!reinstated.isEmpty()) {
        index.reinstate(find(reinstated));
      } else if (history == null) {
        index.update();
      }
      if (history != null) {
        String[] place = history.replaceFirst("/+$", "").split(":", 2);
        index.keepInHistory(titles(bundles), place[0], place[1]);
      }
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
    }
    ResultsPage.write(options.root());
    bundles.forEach(bundle -> BundleText.warnIfUnusable(bundle, context.terminal()));
    context.terminal().say(bundles.stream().filter(Bundle::isComplete).count() + " bundles listed");
    // Report any bundle that is marked as superseded by a bundle that no longer exists. The mark is
    // kept, because only the user knows which bundle should be the successor instead.
    List<String> problems = index.verify();
    problems.forEach(context.terminal()::complain);
    return problems.isEmpty() ? ExitCode.FINE : ExitCode.VERIFICATION;
  }

  private Map<String, String> titles(List<Bundle> bundles) throws BundleException {
    Map<String, String> titles = new HashMap<>();
    for (Bundle bundle : bundles) {
      titles.put(bundle.id(), options.catalog().describe(bundle.directory()).title());
    }
    return titles;
  }

  private List<Bundle> find(List<String> names) throws BundleException, NoSuchBundleException {
    List<Bundle> bundles = new ArrayList<>();
    for (String name : names) {
      bundles.add(options.find(name));
    }
    return bundles;
  }
}

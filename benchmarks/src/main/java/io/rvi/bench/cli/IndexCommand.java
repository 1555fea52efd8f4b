package io.rvi.bench.cli;

import io.rvi.bench.result.BundleException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Writes the index of a directory of bundles. */
@Command(description = "Rebuild the index of a results directory.")
final class IndexCommand implements Callable<Integer> {
  @Mixin private ShelfOptions options = new ShelfOptions();

  private final Context context;

  IndexCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws BundleException {
    if (options.shelf().directories().isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          "no bundles found; create one with \"rvi run\" or choose a directory with -o DIR");
    }
    options.shelf().index().update();
    context.terminal().say(options.shelf().directories().size() + " bundles listed");
    return ExitCode.FINE;
  }
}

package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleIndex;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.bundle.ResultsLayout;
import io.rvi.bench.report.Renewal;
import io.rvi.bench.report.ReportDocument;
import io.rvi.bench.report.ReportFiles;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints or regenerates a bundle's report. */
@Command(description = "Print or regenerate a bundle's report.")
final class ReportCommand implements Callable<Integer> {
  @Mixin private final BundleOptions options;

  @Parameters(paramLabel = "BUNDLE", description = "A bundle's directory or id, or rvi:<hex>.")
  private String name = "";

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "markdown",
      description = "Output format: markdown or html.")
  private String format = "markdown";

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description =
          "Write all report files, including charts and their CSV data, to this directory.")
  private @Nullable Path to;

  @Option(
      names = "--renew",
      description =
          "Regenerate the bundle's tables, verdicts and report in place. Raw data and"
              + " result ids do not change.")
  private boolean renew;

  private final Context context;

  ReportCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws IOException, NoSuchBundleException {
    if (renew) {
      renew(options.findExactly(name));
      return ExitCode.FINE;
    }
    String printed =
        switch (format) {
          case "markdown" -> ReportFiles.MARKDOWN;
          case "html" -> ReportFiles.HTML;
          case "adr" ->
              throw new CliException(
                  ExitCode.USAGE,
                  "--format must be markdown or html; rvi review writes the summary for a decision");
          default ->
              throw new CliException(
                  ExitCode.USAGE, "--format must be markdown or html, not \"" + format + "\"");
        };
    Bundle bundle = options.findIntact(name);
    Map<String, String> files = ReportFiles.of(bundle);
    BundleText.warnIfUnusable(bundle, context.terminal());
    if (to == null) {
      context.terminal().out().print(files.get(printed));
      if (printed.equals(ReportFiles.MARKDOWN)) {
        // On standard output, the report cannot link to a separate reference file, so print the
        // reference sections after it.
        context.terminal().out().print("\n" + files.get(ReportDocument.REFERENCE));
      }
    } else {
      Path directory = options.expand(to);
      note("replaced in " + directory, OutputFiles.write(directory, files));
      context.terminal().say(files.size() + " files in " + directory);
    }
    return ExitCode.FINE;
  }

  private void renew(Bundle bundle) throws IOException {
    Renewal.of(bundle);
    BundleText.warnIfUnusable(bundle, context.terminal());
    // Report the files that the renewal removed. For example, a file that someone saved in report/
    // during the run is listed in the manifest, but is not regenerated.
    note("removed", bundle.files("").stream().filter(path -> !bundle.has(path)).toList());
    // Also update the index of the bundle's results directory, because a path or a link can name a
    // bundle outside the directory that -o selects.
    for (Path root :
        List.of(options.root(), ResultsLayout.rootOf(bundle.directory().toRealPath()))) {
      BundleIndex index = new BundleIndex(root);
      if (index.exists()) {
        index.refreshUnlessDamaged(context.terminal()::say);
      }
    }
    context.terminal().say("Renewed: " + bundle.directory());
  }

  private void note(String what, List<String> paths) {
    if (!paths.isEmpty()) {
      context.terminal().say("note: " + what + ": " + String.join(", ", paths));
    }
  }
}

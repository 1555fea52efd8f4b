package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.CliException;
import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.report.Renewal;
import io.rvi.bench.report.ReportFiles;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleIndex;
import io.rvi.bench.result.NoSuchBundleException;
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

/** Makes a bundle's report again. */
@Command(description = "Print or regenerate a bundle's report.")
final class ReportCommand implements Callable<Integer> {
  @Mixin private BundleOptions options = new BundleOptions();

  @Parameters(paramLabel = "BUNDLE", description = "A bundle's directory or id, or rvi:<hex>.")
  private String name = "";

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "markdown",
      description = "Output format: markdown, html or adr (a draft decision record).")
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
  }

  @Override
  public Integer call() throws IOException, NoSuchBundleException {
    if (renew) {
      Bundle bundle = options.shelf().find(name);
      Renewal.of(bundle);
      // The bundle may be named by a path or a link outside the directory that -o names.
      for (Path root : List.of(options.root(), bundle.directory().resolve(".."))) {
        BundleIndex index = new BundleIndex(root);
        if (index.exists()) {
          index.update();
        }
      }
      context.terminal().say("Renewed: " + bundle.directory());
      return ExitCode.FINE;
    }
    String printed =
        switch (format) {
          case "markdown" -> ReportFiles.MARKDOWN;
          case "html" -> ReportFiles.HTML;
          case "adr" -> ReportFiles.DECISION_RECORD;
          default ->
              throw new CliException(
                  ExitCode.USAGE, "--format must be markdown, html or adr, not \"" + format + "\"");
        };
    Map<String, String> files = ReportFiles.of(options.shelf().find(name));
    Path directory = to;
    if (directory == null) {
      context.terminal().out().print(files.get(printed));
    } else {
      files.forEach((path, text) -> OutputFiles.write(directory.resolve(path), text));
      context.terminal().say(files.size() + " files in " + directory);
    }
    return ExitCode.FINE;
  }
}

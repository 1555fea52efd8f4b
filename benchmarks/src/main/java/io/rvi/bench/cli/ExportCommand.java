package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.export.Export;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a bundle in another tool's format. */
@Command(
    description = {
      "Export a bundle in another tool's format.",
      "omb (OpenMessaging Benchmark JSON) and hgrm (HdrHistogram percentiles in"
          + " milliseconds) write one file per load and repetition. csv writes all figures"
          + " to one file. omb-strict omits the fields that OMB's Java reader rejects."
    })
final class ExportCommand implements Callable<Integer> {
  @Mixin private final BundleOptions options;

  @Parameters(paramLabel = "BUNDLE", description = "A bundle's directory or id, or rvi:<hex>.")
  private String name = "";

  @Option(
      names = "--format",
      required = true,
      paramLabel = "FORMAT",
      description = "omb-strict, omb, hgrm or csv.")
  private String format = "";

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description = "Output directory. Without it, a single file is printed to standard output.")
  private @Nullable Path to;

  private final Context context;

  ExportCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    Export.Format chosen = format();
    Bundle bundle = options.findIntact(name);
    BundleText.warnIfUnusable(bundle, context.terminal());
    Map<String, String> files = Export.of(bundle, chosen);
    if (files.isEmpty()) {
      throw new CliException(
          ExitCode.RUN_INVALID, "bundle " + bundle.id() + " has no data to export as " + format);
    }
    if (to != null) {
      Path directory = options.expand(to);
      files.keySet().forEach(file -> requireOwn(directory.resolve(file), bundle));
      OutputFiles.write(directory, files);
      files.keySet().forEach(file -> context.terminal().print(directory.resolve(file).toString()));
    } else if (files.size() == 1) {
      context.terminal().out().print(files.values().iterator().next());
    } else {
      throw new CliException(
          ExitCode.USAGE,
          format + " produces " + files.size() + " files; choose a directory with --to DIR");
    }
    if (chosen == Export.Format.OMB) {
      context.terminal().say("note: OMB's Java reader needs --format omb-strict");
    }
    return ExitCode.FINE;
  }

  /**
   * Throws if an existing file was not exported from this bundle. Every exported file names its
   * bundle, so a file that does not name this bundle came from somewhere else.
   */
  private static void requireOwn(Path file, Bundle bundle) {
    String complaint = "exists and was not exported from " + Export.source(bundle);
    try {
      if (!Files.isRegularFile(file)
          || Files.readString(file, StandardCharsets.ISO_8859_1).contains(Export.source(bundle))) {
        return;
      }
    } catch (IOException e) {
      complaint = "exists and cannot be read";
    }
    throw new CliException(
        ExitCode.USAGE,
        file + " " + complaint + "; remove it, or choose another directory with --to");
  }

  private Export.Format format() {
    return Arrays.stream(Export.Format.values())
        .filter(candidate -> candidate.name().replace('_', '-').equalsIgnoreCase(format))
        .findFirst()
        .orElseThrow(
            () ->
                new CliException(
                    ExitCode.USAGE,
                    "--format must be omb-strict, omb, hgrm or csv, not \"" + format + "\""));
  }
}

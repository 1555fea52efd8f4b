package io.rvi.bench.cli;

import io.rvi.bench.analysis.internal.engine.StoredReview;
import io.rvi.bench.cli.internal.CliException;
import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.report.internal.document.TextRenderer;
import io.rvi.bench.report.internal.review.Requirements;
import io.rvi.bench.report.internal.review.Review;
import io.rvi.bench.report.internal.review.Scenario;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.NoSuchBundleException;
import io.rvi.bench.result.Validity;
import io.rvi.bench.result.internal.stored.Catalog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks designs against requirements. */
@Command(
    description = {
      "Say which designs meet your requirements, and write a page for a design review.",
      "It reads bundles and starts no cluster."
    })
final class ReviewCommand implements Callable<Integer> {
  @Mixin private final BundleOptions options;

  @Mixin private final RequirementOptions requirements = new RequirementOptions();

  @Parameters(
      arity = "0..*",
      paramLabel = "BUNDLE",
      description =
          "Directories, ids or names of bundles (default: all current ones, yours and the published).")
  private List<String> names = List.of();

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description = "Write review.html, and review.md with its charts, to this directory.")
  private @Nullable Path to;

  private final Terminal terminal;

  ReviewCommand(Context context) {
    this.terminal = context.terminal();
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    // Bad options are refused before the bundles are read, which takes seconds.
    requirements.read(Requirements.usual(Scenario.ONE_SITE, 0));
    Review review = StoredReview.of(names.isEmpty() ? current() : named());
    if (review.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          "no bundle has a design to review; create one with \"rvi run\" or choose a directory with -o DIR");
    }
    Requirements wanted = requirements.read(review.usual());
    TextRenderer.render(review.verdict(wanted), RunProgress.width(terminal))
        .forEach(terminal::print);
    terminal.say("");
    if (to == null) {
      terminal.say("For the figures, their limits and citations, add --to DIR.");
      return ExitCode.FINE;
    }
    Path directory = options.expand(to);
    List<String> replaced = OutputFiles.write(directory, review.files(wanted));
    if (!replaced.isEmpty()) {
      terminal.say("note: replaced in " + directory + ": " + String.join(", ", replaced));
    }
    terminal.say("Page: " + directory.resolve(Review.HTML));
    terminal.say("For a design document: " + directory.resolve(Review.MARKDOWN));
    return ExitCode.FINE;
  }

  /**
   * A bundle that cannot be opened ends the command, because leaving it out could change the
   * answer.
   */
  private List<Catalog.Entry> current() throws BundleException {
    List<Catalog.Entry> entries = new ArrayList<>();
    for (Path directory : options.catalog().directories()) {
      Catalog.Entry entry = options.catalog().describe(directory);
      if (entry.isPublished() && !entry.bundle().isComplete()) {
        throw BundleException.damaged(
            "published bundle "
                + directory
                + " is incomplete; restore it from your copy of rvi: "
                + entry.bundle().incompleteness(),
            null);
      }
      if (entry.isCurrent()) {
        entries.add(entry);
      } else if (entry.bundle().validity() == Validity.INVALID && !entry.isPublished()) {
        terminal.say("note: left out " + BundleText.line(entry.bundle()));
      }
    }
    entries.sort(Catalog.PREFERRED_FIRST);
    return entries;
  }

  private List<Catalog.Entry> named() throws BundleException, NoSuchBundleException {
    List<Catalog.Entry> entries = new ArrayList<>();
    for (String name : names) {
      Bundle bundle = options.find(name);
      if (bundle.validity() == Validity.INVALID) {
        throw new CliException(
            ExitCode.RUN_INVALID,
            "bundle "
                + bundle.id()
                + " must not be used in a review: "
                + String.join("; ", bundle.reasons()));
      }
      bundle
          .supersededBy()
          .ifPresent(key -> terminal.say("note: " + bundle.id() + " is superseded by " + key));
      if (entries.stream().noneMatch(entry -> entry.bundle().digest().equals(bundle.digest()))) {
        entries.add(options.catalog().describe(bundle.directory()));
      }
    }
    return entries;
  }
}

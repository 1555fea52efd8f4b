package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.LocalPaths;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.predict.Deployment;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.review.Answer;
import io.rvi.bench.review.Requirements;
import io.rvi.bench.review.Review;
import io.rvi.bench.review.StoredReview;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.upgrade.Upgrade;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Sizes a cluster of each protocol for the given requirements. */
@Command(
    description = {
      "Size Raft and ISR for your requirements, and write a page for a design review.",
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
      names = {"-c", "--config"},
      paramLabel = "FILE",
      description = "YAML file with the candidates, load, network, disk and p99, as for a run.")
  private @Nullable Path file;

  @Option(
      names = "--to",
      paramLabel = "DIR",
      description =
          "Write review.html, and review.md with its appendix and charts, to this directory.")
  private @Nullable Path to;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Spec private @Nullable CommandSpec spec;

  private final Context context;
  private final Terminal terminal;

  ReviewCommand(Context context) {
    this.context = context;
    this.terminal = context.terminal();
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws IOException, NoSuchBundleException {
    // Validate the options first, because reading the bundles takes seconds.
    Deployment deployment = deployment();
    String path = file == null ? "" : options.expand(file).toString();
    requirements.read(Requirements.USUAL, deployment, path);
    deployment.value(RunKeys.OUTPUT).map(Path::of).ifPresent(options::defaultTo);
    if (!json) {
      options.warnOfStandIns(terminal::print);
    }
    Review review = read(names.isEmpty() ? current() : named());
    if (review.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          "no bundle has a design to review; create one with \"rvi run\" or choose a directory with -o DIR");
    }
    Requirements wanted = requirements.read(review.usual(), deployment, path);
    Answer answer = review.answer(wanted);
    if (json) {
      terminal.out().print(Json.text(answer.json()));
    } else {
      TextRenderer.render(answer.forTerminal(this::duration), RunProgress.width(terminal))
          .forEach(terminal::print);
    }
    if (to == null) {
      terminal.say(
          "For figures and citations, add --to DIR. Throughput needs a run on your hosts, with -P experiment=rate.");
      return ExitCode.FINE;
    }
    Path directory = options.expand(to);
    List<String> replaced = OutputFiles.write(directory, review.files(wanted, origin()));
    if (!replaced.isEmpty()) {
      terminal.say("note: replaced in " + directory + ": " + String.join(", ", replaced));
    }
    terminal.say("Page: " + directory.resolve(Review.HTML));
    terminal.say("For a design document: " + directory.resolve(Review.MARKDOWN));
    return ExitCode.FINE;
  }

  private Deployment deployment() {
    return file == null
        ? Deployment.UNKNOWN
        : Deployment.read(
            new RunConfigReader(context.backends()),
            new ConfigSources(file, context.environment(), List.of()),
            List.of(),
            note -> terminal.say("note: " + note));
  }

  /** A review holds the figures of every bundle, which become garbage again if it fails. */
  private static Review read(List<Catalog.Entry> entries) throws BundleException {
    try {
      return StoredReview.of(entries);
    } catch (OutOfMemoryError e) {
      throw new CliException(
          ExitCode.MACHINE,
          ("a heap of " + (Runtime.getRuntime().maxMemory() >> 20) + " MiB is too small for ")
              + (entries.size() + " bundles; name the bundles to review, or raise -Xmx"));
    }
  }

  /**
   * Returns the estimated duration of a suggested run. If this installation cannot execute the run,
   * for example because Kafka is missing, returns the reason instead. That is not an error, because
   * the suggestion is still valid.
   */
  private String duration(List<String> settings) {
    try {
      RunConfig config =
          new RunConfigReader(context.backends())
              .read(new ConfigSources(null, Map.of(), settings), null, note -> {});
      return PlanCommand.duration(PlanDraft.plan(config));
    } catch (ConfigException e) {
      return "not possible here: " + e.problems().get(0);
    }
  }

  private Sentence origin() throws IOException {
    List<String> arguments =
        Objects.requireNonNull(spec).root().commandLine().getParseResult().originalArgs();
    return Sentence.of(
            "Written on "
                + LocalDate.now(ZoneOffset.UTC)
                + " by rvi "
                + VersionProvider.version()
                + " with ")
        .code(LocalPaths.redact(ShellCommand.portable(arguments)))
        .say(".");
  }

  /**
   * Returns the bundles that are complete, and neither INVALID nor superseded. Throws if a bundle
   * cannot be opened, because leaving that bundle out could change the answer.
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
        Upgrade.problems(entry.bundle()).stream()
            .filter(problem -> problem.severity() == Severity.UNSAFE)
            .forEach(
                problem -> terminal.say("warning: that run found a violation: " + problem.text()));
      }
    }
    entries.sort(Catalog.PREFERRED_FIRST);
    return entries;
  }

  private List<Catalog.Entry> named() throws BundleException, NoSuchBundleException {
    List<Catalog.Entry> entries = new ArrayList<>();
    for (String name : names) {
      Bundle bundle = options.find(name);
      BundleText.requireUsable(bundle, "used in a review");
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

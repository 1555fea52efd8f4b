package io.rvi.bench.cli;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.compare.BundlePair;
import io.rvi.bench.compare.Judgement;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.UnitScale;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.stats.Comparison;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Puts two bundles side by side. */
@Command(
    description = {
      "Compare the figures of two bundles, or two figures.",
      "Lists the conditions that differ, then the main table as before (A), after (B) and ratio."
          + " Bundles of different backends are compared by counterpart cells."
          + " Latencies and throughputs with five repetitions or forks on each side get a"
          + " confidence interval for B/A and a verdict: faster or slower if the whole interval is"
          + " more than 10 %% from 1, equivalent if it is within 10 %%, otherwise inconclusive."
    })
final class CompareCommand implements Callable<Integer> {
  @Mixin private final BundleOptions options;

  @Parameters(
      index = "0",
      paramLabel = "A",
      description = "A bundle's directory or id, or rvi:<hex>#experiment/cell/metric.")
  private String first = "";

  @Parameters(
      index = "1",
      paramLabel = "B",
      description = "The bundle or figure to compare with A.")
  private String second = "";

  @Option(names = "--all", description = "List every condition that differs and every figure.")
  private boolean all;

  @Option(
      names = "--style",
      paramLabel = "STYLE",
      description = "Print text, which is the default, or markdown.")
  private String style = "text";

  @Option(names = "--json", description = "Print JSON, always with every figure.")
  private boolean json;

  private final Context context;

  CompareCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    boolean isMarkdown = isMarkdown();
    if (!json) {
      options.warnOfStandIns(context.terminal()::print);
    }
    Compared compared = compare(usable(first), usable(second));
    Terminal terminal = context.terminal();
    if (json) {
      terminal.out().print(Json.text(tree(compared)));
      if (compared.match() == Compared.Match.NONE) {
        terminal.say("note: " + ComparisonText.NOTHING_SHARED);
      }
    } else if (isMarkdown) {
      terminal.out().print(new ComparisonText(compared).markdown(all) + "\n");
    } else {
      ComparisonText text = new ComparisonText(compared);
      (all ? text.all() : text.screen(terminal.columns())).forEach(terminal::print);
    }
    return ExitCode.FINE;
  }

  private boolean isMarkdown() {
    boolean isMarkdown = style.equalsIgnoreCase("markdown");
    if (!isMarkdown && !style.equalsIgnoreCase("text")) {
      throw new CliException(
          ExitCode.USAGE, "--style must be text or markdown, not \"" + style + "\"");
    }
    if (isMarkdown && json) {
      throw new CliException(ExitCode.USAGE, "give either --style markdown or --json");
    }
    return isMarkdown;
  }

  private static Compared compare(ResolvedId a, ResolvedId b) throws BundleException {
    CitedFigure one = a.figure();
    CitedFigure other = b.figure();
    if (one == null && other == null) {
      return Compared.bundles(a.bundle(), b.bundle());
    }
    if (one == null || other == null) {
      throw new CliException(ExitCode.USAGE, "name two bundles or two result ids, not one of each");
    }
    String unit = new FigureBasis(a.bundle()).unit(one);
    String otherUnit = new FigureBasis(b.bundle()).unit(other);
    if (UnitScale.factor(otherUnit, unit).isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          (one.id() + " has the unit \"" + unit + "\", but " + other.id() + " has \"" + otherUnit)
              + "\"; name two figures of the same kind");
    }
    return Compared.figures(a.bundle(), one, b.bundle(), other);
  }

  private ResolvedId usable(String name) throws BundleException, NoSuchBundleException {
    ResolvedId found = ResolvedId.of(options, name);
    BundleText.requireUsable(found.bundle(), "compared");
    return found;
  }

  private static ObjectNode tree(Compared compared) {
    ObjectNode root = Json.object();
    ArrayNode differences = root.putArray("differences");
    compared.differences().forEach(one -> differences.add(one.text()));
    root.put("match", compared.match().word());
    add(compared.pair(), compared.rows(), root.putArray("figures"));
    add(compared.pair(), compared.counterparts(), root.putArray("counterparts"));
    return root;
  }

  private static void add(BundlePair pair, List<BundlePair.Row> rows, ArrayNode nodes) {
    for (BundlePair.Row row : rows) {
      ObjectNode node = nodes.addObject().put("id", row.id().toString());
      put(node, "a", row.a());
      put(node, "b", row.b());
      Double ratio = row.ratio();
      if (ratio == null) {
        node.putNull("ratio");
      } else {
        node.put("ratio", ratio);
      }
      if (pair.judge(row) instanceof Judgement.Found found) {
        Comparison verdict = found.comparison();
        node.putObject("comparison")
            .put("low", verdict.ratio().low())
            .put("estimate", verdict.ratio().estimate())
            .put("high", verdict.ratio().high())
            .put("band", verdict.band())
            .put("a12", verdict.a12())
            .put("verdict", ComparisonText.word(found));
      }
    }
  }

  private static void put(ObjectNode node, String name, @Nullable CitedFigure figure) {
    if (figure == null) {
      node.putNull(name);
    } else {
      node.set(name, FigureFiles.json(figure));
    }
  }
}

package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.CliException;
import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.report.BundleComparison;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.Json;
import io.rvi.bench.result.NoSuchBundleException;
import io.rvi.bench.result.Validity;
import io.rvi.bench.stats.Comparison;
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
      "Compare the figures of two bundles.",
      "Lists differing conditions, then the shared figures that changed most."
          + " Latencies with at least 10 repetitions get a"
          + " confidence interval for B/A and a verdict: faster or slower if the whole interval is"
          + " more than 10 %% from 1, equivalent if it is within 10 %%, otherwise inconclusive."
    })
final class CompareCommand implements Callable<Integer> {
  @Mixin private final BundleOptions options;

  @Parameters(index = "0", paramLabel = "A", description = "A bundle's directory or id.")
  private String first = "";

  @Parameters(index = "1", paramLabel = "B", description = "The bundle to compare with A.")
  private String second = "";

  @Option(names = "--all", description = "List every condition that differs and every figure.")
  private boolean all;

  @Option(names = "--json", description = "Print JSON, always with every figure.")
  private boolean json;

  private final Context context;

  CompareCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    Bundle a = usable(first);
    Bundle b = usable(second);
    BundleComparison comparison = BundleComparison.of(a, b);
    if (json) {
      context.terminal().out().print(Json.text(tree(comparison)));
    } else {
      Terminal terminal = context.terminal();
      ComparisonText text = new ComparisonText(a, b, comparison);
      (all ? text.all() : text.screen(terminal.columns())).forEach(terminal::print);
    }
    return ExitCode.FINE;
  }

  private Bundle usable(String name) throws BundleException, NoSuchBundleException {
    Bundle bundle = options.findIntact(name);
    if (bundle.validity() == Validity.INVALID) {
      throw new CliException(
          ExitCode.RUN_INVALID,
          "bundle "
              + bundle.id()
              + " must not be compared: "
              + String.join("; ", bundle.reasons()));
    }
    return bundle;
  }

  private static ObjectNode tree(BundleComparison comparison) {
    ObjectNode root = Json.object();
    ArrayNode differences = root.putArray("differences");
    comparison.differences().forEach(differences::add);
    ArrayNode rows = root.putArray("figures");
    for (BundleComparison.Row row : comparison.rows()) {
      ObjectNode node = rows.addObject().put("id", row.id().toString());
      put(node, "a", row.a());
      put(node, "b", row.b());
      Double ratio = row.ratio();
      if (ratio == null) {
        node.putNull("ratio");
      } else {
        node.put("ratio", ratio);
      }
      Comparison verdict = row.comparison();
      if (verdict != null) {
        node.putObject("comparison")
            .put("low", verdict.ratio().low())
            .put("estimate", verdict.ratio().estimate())
            .put("high", verdict.ratio().high())
            .put("band", verdict.band())
            .put("a12", verdict.a12())
            .put("verdict", ComparisonText.word(verdict));
      }
    }
    return root;
  }

  private static void put(ObjectNode node, String name, @Nullable CitedFigure figure) {
    if (figure == null) {
      node.putNull(name);
    } else {
      node.set(name, figure.json());
    }
  }
}

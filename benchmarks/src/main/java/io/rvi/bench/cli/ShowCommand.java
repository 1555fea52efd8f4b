package io.rvi.bench.cli;

import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.analysis.internal.engine.StoredReport;
import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.report.Provenance;
import io.rvi.bench.report.RunJson;
import io.rvi.bench.report.internal.DecisionView;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.ReportDocument;
import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.TextRenderer;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleShelf;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureBasis;
import io.rvi.bench.result.Json;
import io.rvi.bench.result.NoSuchBundleException;
import io.rvi.bench.result.internal.stored.Integrity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows bundles, or one, or one figure of one. */
@Command(description = "List bundles, or show one bundle or figure.")
final class ShowCommand implements Callable<Integer> {
  private static final int REASONS_MAX = 2;

  @Mixin private final BundleOptions options;

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "A bundle's directory or id, or rvi:<hex>#experiment/cell/metric.")
  private @Nullable String name;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Option(names = "--all", description = "Print every table of the bundle, not only its decision.")
  private boolean all;

  private final Context context;

  ShowCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    if (name == null) {
      return list(options.shelf());
    }
    ResolvedId found = ResolvedId.of(options, name);
    BundleText.warnIfUnusable(found.bundle(), context.terminal());
    CitedFigure figure = found.figure();
    if (figure != null) {
      showFigure(found.bundle(), figure);
    } else {
      showBundle(found.bundle());
    }
    return ExitCode.FINE;
  }

  private int list(BundleShelf shelf) throws BundleException {
    int exitCode = ExitCode.FINE;
    ArrayNode nodes = Json.object().putArray("bundles");
    for (Path directory : shelf.directories()) {
      ObjectNode node = nodes.addObject().put("directory", directory.toString());
      String line;
      try {
        Bundle bundle = Bundle.open(directory);
        Integrity.checkSummary(bundle);
        line = BundleText.summary(bundle);
        BundleText.describe(bundle, node);
      } catch (BundleException e) {
        String state = e.isDamaged() ? "damaged" : "unreadable";
        line = directory.getFileName() + "  " + state + ": " + e.getMessage();
        node.put("damage", e.getMessage());
        // Damage decides the code even if another bundle is only unreadable.
        if (exitCode != ExitCode.VERIFICATION) {
          exitCode = e.isDamaged() ? ExitCode.VERIFICATION : ExitCode.MACHINE;
        }
      }
      if (!json) {
        context.terminal().print(line);
      }
    }
    if (json) {
      context.terminal().out().print(Json.text(nodes));
    } else if (nodes.isEmpty()) {
      context.terminal().say("No bundles yet; \"rvi run\" creates one.");
    }
    return exitCode;
  }

  private void showFigure(Bundle bundle, CitedFigure figure) throws BundleException {
    Provenance provenance = Provenance.of(bundle, figure);
    FigureBasis basis = new FigureBasis(bundle);
    String meaning = StoredReport.meaning(bundle, figure);
    if (json) {
      ObjectNode node = figure.json();
      BundleText.describe(bundle, node.putObject("bundle"));
      node.put("meaning", meaning);
      node.put("sample", basis.sample(figure));
      node.put("derived", provenance.derived());
      ArrayNode files = node.putArray("raw");
      for (String path : provenance.raw()) {
        ObjectNode file = files.addObject().put("path", path);
        bundle.sha256(path).ifPresent(sha256 -> file.put("sha256", sha256));
      }
      context.terminal().out().print(Json.text(node));
      return;
    }
    Terminal terminal = context.terminal();
    terminal.print(figure.id() + ": " + basis.text(figure));
    if (!meaning.isEmpty()) {
      terminal.print(meaning);
    }
    if (figure.low() != null && figure.high() != null) {
      terminal.print("95 % interval: " + figure.shortInterval());
    }
    terminal.print("sample: " + basis.sample(figure));
    List<String> conditions = basis.conditions(figure);
    if (!conditions.isEmpty()) {
      terminal.print("conditions: " + String.join(", ", conditions));
    }
    basis.caveats(figure).forEach(caveat -> terminal.print("caveat: " + caveat));
    if (!figure.note().isEmpty()) {
      terminal.print("note: " + figure.note());
    }
    terminal.print("bundle: " + BundleText.lineWithSuccessor(bundle));
    terminal.print("value in: " + bundle.directory().resolve(provenance.derived()));
    terminal.print("follows from:");
    for (String path : provenance.raw()) {
      terminal.print(
          "  "
              + bundle.directory().resolve(path)
              + bundle
                  .sha256(path)
                  .map(sha256 -> "  sha256 " + sha256.substring(0, 16))
                  .orElse(""));
    }
  }

  private void showBundle(Bundle bundle) throws BundleException {
    if (json) {
      ObjectNode node = Json.object();
      BundleText.describe(bundle, node);
      ArrayNode figures = node.putArray("figures");
      bundle.figures().forEach(figure -> figures.add(figure.json()));
      context.terminal().out().print(Json.text(node));
      return;
    }
    // The tables read raw files, and a damaged one must end the command before it prints anything.
    List<Block> tables =
        bundle.isComplete() && bundle.has(RunJson.TABLE_PATH)
            ? blocks(StoredReport.data(bundle))
            : List.of();
    context.terminal().print(BundleText.summary(bundle));
    List<String> reasons = bundle.reasons();
    int shown = all ? reasons.size() : Math.min(REASONS_MAX, reasons.size());
    reasons.subList(0, shown).forEach(reason -> context.terminal().print("  " + reason));
    if (shown < reasons.size()) {
      context.terminal().print("  and " + (reasons.size() - shown) + " more");
    }
    if (!bundle.conditions().isEmpty()) {
      context.terminal().print("  measured with " + String.join(", ", bundle.conditions()));
    }
    if (!tables.isEmpty()) {
      TextRenderer.render(tables, context.terminal().columns()).forEach(context.terminal()::print);
    }
  }

  private List<Block> blocks(ReportData data) {
    List<Block> blocks = new ArrayList<>(List.of(new Paragraph("")));
    blocks.addAll(new ReportDocument(RunReport.reports(), data).decision());
    if (all) {
      blocks.add(new Paragraph(""));
      blocks.addAll(DecisionView.show(RunReport.reports(), data.table(), data.qualifiers()));
      blocks.addAll(data.tables());
    } else {
      blocks.add(new Paragraph("Add --all for every configuration and table."));
    }
    return blocks;
  }
}

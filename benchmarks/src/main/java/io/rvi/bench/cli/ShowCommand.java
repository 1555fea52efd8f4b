package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.report.FirstScreen;
import io.rvi.bench.report.Provenance;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.report.Summary;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists the bundles, shows one bundle or one figure, or searches the figures. */
@Command(description = "List bundles, show one bundle or figure, or search the figures by words.")
final class ShowCommand implements Callable<Integer> {

  private static final int RAW_FILES_MAX = 3;

  /**
   * The maximum number of search results to show. Each result takes two lines, so this many fit on
   * one screen.
   */
  private static final int MATCHES_MAX = 10;

  @Mixin private final BundleOptions options;

  @Parameters(
      arity = "0..*",
      paramLabel = "ID|WORD",
      description =
          "A bundle's name (such as failures or latest), directory or id; a figure's id, such as"
              + " rvi:<hex>#experiment/cell/metric; or words to search for.")
  private List<String> names = List.of();

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @Option(
      names = "--all",
      description = "Print every table of a bundle, raw file of a figure or match of a search.")
  private boolean all;

  private final Context context;

  ShowCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    if (names.isEmpty()) {
      return list();
    }
    if (!json) {
      options.warnOfStandIns(context.terminal()::print);
    }
    if (names.size() > 1) {
      return search("no figure matches all of these words; try fewer");
    }
    ResolvedId found;
    try {
      found = ResolvedId.of(options, names.get(0));
    } catch (NoSuchBundleException e) {
      // Fall back to a search only if the argument looks like a word or a part of an id.
      if (!names.get(0).matches("\\w[\\w ./=-]*") || Files.exists(Path.of(names.get(0)))) {
        throw e;
      }
      return search(String.valueOf(e.getMessage()));
    }
    BundleText.warnIfUnusable(found.bundle(), context.terminal());
    CitedFigure figure = found.figure();
    if (figure != null) {
      showFigure(found.bundle(), figure);
    } else {
      showBundle(found.bundle());
    }
    return ExitCode.FINE;
  }

  private int list() throws BundleException {
    // With --json, list only the bundles in the selected directory, and not those installed
    // elsewhere with rvi, because a script may regenerate or delete every bundle in the list.
    boolean isOneDirectory = json || options.isRootGiven();
    BundleList list =
        new BundleList(
            options.catalog(),
            isOneDirectory ? options.shelf().directories() : options.catalog().directories());
    if (json) {
      context.terminal().out().print(list.json());
    } else {
      list.print(context.terminal());
    }
    return list.exitCode();
  }

  private int search(String ifNone) throws BundleException, NoSuchBundleException {
    List<FigureSearch.Match> matches = new FigureSearch(names).in(options);
    Optional<String> removed = Optional.empty();
    for (String word : names) {
      removed = removed.isPresent() ? removed : options.catalog().explainMissing(word);
    }
    if (matches.isEmpty()) {
      throw new NoSuchBundleException(removed.orElse(ifNone));
    }
    Terminal terminal = context.terminal();
    removed.ifPresent(text -> terminal.say("note: " + text));
    if (json) {
      ObjectNode root = Json.object();
      ArrayNode nodes = root.putArray("matches");
      for (FigureSearch.Match match : FigureSearch.withLimits(matches)) {
        ObjectNode node = FigureFiles.json(match.figure()).put("resultId", match.id());
        node.put("supersededBy", match.bundle().supersededBy().orElse(null));
        nodes.add(node.put("name", match.name()).put("meaning", match.basis().meaning()));
      }
      terminal.out().print(Json.text(root));
      return ExitCode.FINE;
    }
    int shown = all ? matches.size() : Math.min(MATCHES_MAX, matches.size());
    for (FigureSearch.Match match : FigureSearch.withLimits(matches.subList(0, shown))) {
      String successor =
          match.bundle().supersededBy().map(key -> "; superseded by " + key).orElse("");
      terminal.print(match.id() + "  " + match.text() + successor);
      terminal.print(("  " + match.name() + ": " + match.basis().meaning()).stripTrailing());
    }
    if (shown < matches.size()) {
      terminal.say("and " + (matches.size() - shown) + " more; add a word, or --all");
    }
    return ExitCode.FINE;
  }

  private void showFigure(Bundle bundle, CitedFigure figure) throws BundleException {
    Provenance provenance = Provenance.of(bundle, figure);
    FigureBasis basis = new FigureBasis(bundle);
    String meaning = StoredReport.meaning(bundle, figure);
    if (json) {
      ObjectNode node = FigureFiles.json(figure);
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
      terminal.print(figure.labelledInterval());
    }
    if (!basis.subject(figure).isEmpty()) {
      terminal.print("for: " + basis.subject(figure));
    }
    terminal.print("sample: " + basis.sample(figure));
    List<String> conditions = basis.conditions(figure);
    if (!conditions.isEmpty()) {
      terminal.print("conditions: " + String.join(", ", conditions));
    }
    basis.caveats(figure).forEach(caveat -> terminal.print("caveat: " + caveat));
    basis.correction(figure).ifPresent(terminal::print);
    if (!figure.note().isEmpty()) {
      terminal.print("note: " + figure.note());
    }
    terminal.print("bundle: " + BundleText.lineWithSuccessor(bundle));
    terminal.print("value in: " + bundle.directory().resolve(provenance.derived()));
    showRawFiles(bundle, provenance.raw());
  }

  private void showRawFiles(Bundle bundle, List<String> paths) {
    Terminal terminal = context.terminal();
    if (!all && paths.size() > RAW_FILES_MAX) {
      terminal.print("follows from: " + paths.size() + " raw files; --all lists them with hashes");
      return;
    }
    terminal.print("follows from:");
    for (String path : paths) {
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
      StoredReport.figures(bundle).forEach(figure -> figures.add(FigureFiles.json(figure)));
      context.terminal().out().print(Json.text(node));
      return;
    }
    // Build the tables first. They read raw files, and a damaged file must end the command before
    // it prints anything.
    List<Block> tables =
        bundle.isComplete() && bundle.has(RunFiles.TABLE)
            ? blocks(all ? StoredReport.data(bundle) : StoredReport.summary(bundle))
            : List.of();
    context.terminal().print(BundleText.summary(bundle));
    if (all || tables.isEmpty()) {
      bundle.reasons().forEach(reason -> context.terminal().print("  " + reason));
    }
    if (!bundle.conditions().isEmpty()) {
      context.terminal().print("  measured with " + String.join(", ", bundle.conditions()));
    }
    if (!tables.isEmpty()) {
      TextRenderer.render(tables, context.terminal().columns()).forEach(context.terminal()::print);
    }
  }

  private List<Block> blocks(ReportData data) {
    Summary summary = Summary.of(data);
    FirstScreen first =
        new FirstScreen(Analyses.all(), data, all ? summary.ofEverything() : summary.asAsked());
    List<Block> blocks = new ArrayList<>(List.of(new Paragraph("")));
    blocks.addAll(first.terminal());
    blocks.addAll(first.status());
    if (all) {
      blocks.add(Items.of(data.table().notes()));
      blocks.addAll(data.tables());
    } else {
      String reasons =
          data.meanings().problems().isEmpty() ? "" : ", and for all of the run's problems";
      blocks.add(new Paragraph("Add --all for every row and table" + reasons + "."));
    }
    return blocks;
  }
}

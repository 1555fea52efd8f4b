package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.Citation;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.FirstScreen;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.report.Summary;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints citations. */
@Command(description = "Print a run's main table in Markdown, or the citation of a figure.")
final class CiteCommand implements Callable<Integer> {
  @Mixin private final BundleOptions options;

  @Parameters(
      arity = "1..*",
      paramLabel = "ID",
      description =
          "A bundle's name, directory or id, or rvi:<hex>#experiment/cell/metric. A name may replace"
              + " the digest, which a figure of only one current bundle does not need.")
  private List<String> names = List.of();

  @Option(
      names = "--style",
      paramLabel = "STYLE",
      description = "Print a citation, even of a run: text, bibtex, cff or csl (CSL-JSON).")
  private @Nullable String style;

  @Option(
      names = "--all",
      description =
          "Add the baseline, bytes, uncitable times and every replica count to the table.")
  private boolean isFull;

  @Option(names = "--json", description = "Print JSON, including the figure and its bundle.")
  private boolean json;

  private final Context context;

  CiteCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    Citation.Style chosen = style();
    Set<String> standIns = new LinkedHashSet<>();
    if (!json && chosen == Citation.Style.TEXT) {
      options.warnOfStandIns(standIns::add);
    }
    // Resolve all ids first, so that a wrong id ends the command before it prints anything.
    List<Cited> all = new ArrayList<>();
    Set<Path> verified = new HashSet<>();
    for (String name : names) {
      ResolvedId found = ResolvedId.of(options, name);
      if (verified.add(found.bundle().directory())) {
        verify(found.bundle());
      }
      all.add(new Cited(found, text(found, chosen)));
    }
    standIns.forEach(warning -> context.terminal().print(warning + "\n"));
    context.terminal().out().print(json ? asJson(all) : joined(all, chosen));
    return ExitCode.FINE;
  }

  private record Cited(ResolvedId found, String text) {}

  private void verify(Bundle bundle) throws BundleException {
    List<String> findings = BundleText.verify(bundle, context.terminal());
    if (!findings.isEmpty()) {
      throw new CliException(
          ExitCode.VERIFICATION, "bundle " + bundle.id() + ": " + findings.get(0));
    }
    BundleText.warnIfUnusable(bundle, context.terminal());
  }

  private String text(ResolvedId found, Citation.Style chosen) throws BundleException {
    Citation citation = new Citation(found.bundle());
    CitedFigure figure = found.figure();
    Bundle bundle = found.bundle();
    if (figure == null
        && style == null
        && !json
        && bundle.isComplete()
        && bundle.has(RunFiles.TABLE)) {
      String source =
          "Source: "
              + ConditionsText.join(
                  BundleText.key(bundle), bundle.started().orElse("").replaceFirst("T.*", ""));
      // The warning goes above the table, because a reader may not get as far as the last line.
      String superseded =
          bundle
              .supersededBy()
              .map(key -> "**These figures are superseded by " + key + ".**\n\n")
              .orElse("");
      ReportData data = StoredReport.summary(bundle);
      Summary summary = isFull ? Summary.of(data).ofEverySize() : Summary.of(data).asAsked();
      return superseded
          + new FirstScreen(Analyses.all(), data, summary).quotation(source + ".")
          + "\n";
    }
    if (isFull) {
      throw new CliException(
          ExitCode.USAGE,
          "--all extends a run's table, but this prints a citation; leave out --all");
    }
    return figure == null
        ? citation.of(chosen)
        : citation.of(chosen, figure, StoredReport.meaning(found.bundle(), figure));
  }

  /** Joins the citations into one document in the chosen format. */
  private static String joined(List<Cited> all, Citation.Style chosen) {
    List<String> texts = all.stream().map(Cited::text).toList();
    return switch (chosen) {
      case TEXT -> String.join("", texts);
      case BIBTEX -> String.join("\n", texts);
      case CFF -> String.join("---\n", texts);
      case CSL -> {
        ArrayNode items = Json.object().putArray("items");
        texts.forEach(text -> Json.parse(text).forEach(items::add));
        yield Json.text(items);
      }
    };
  }

  /** Returns a JSON object for one id, or an array of objects for several ids. */
  private String asJson(List<Cited> all) throws BundleException {
    ArrayNode nodes = Json.object().putArray("citations");
    for (Cited one : all) {
      nodes.add(asJson(one.found(), one.text()));
    }
    return Json.text(all.size() == 1 ? nodes.get(0) : nodes);
  }

  private ObjectNode asJson(ResolvedId found, String text) throws BundleException {
    ObjectNode node = Json.object();
    BundleText.describe(found.bundle(), node.putObject("bundle"));
    CitedFigure figure = found.figure();
    if (figure != null) {
      node.set("figure", FigureFiles.json(figure));
    }
    node.put("style", styleName());
    node.put("citation", text);
    return node;
  }

  private String styleName() {
    return style == null ? "text" : style;
  }

  private Citation.Style style() {
    return Arrays.stream(Citation.Style.values())
        .filter(candidate -> candidate.name().equalsIgnoreCase(styleName()))
        .findFirst()
        .orElseThrow(
            () ->
                new CliException(
                    ExitCode.USAGE,
                    "--style must be text, bibtex, cff or csl, not \"" + style + "\""));
  }
}

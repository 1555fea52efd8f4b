package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.Block.Details;
import io.rvi.bench.report.internal.document.Block.Group;
import io.rvi.bench.report.internal.document.Block.Items;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.Block.Style;
import io.rvi.bench.report.internal.document.Document;
import io.rvi.bench.report.internal.document.Form;
import io.rvi.bench.report.internal.document.HtmlRenderer;
import io.rvi.bench.report.internal.document.MarkdownRenderer;
import io.rvi.bench.report.internal.document.Section;
import io.rvi.bench.report.internal.document.Sentence;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Answers requirements from some bundles: as a page, as Markdown or for a terminal. */
public final class Review {
  public static final String HTML = "review.html";
  public static final String MARKDOWN = "review.md";

  private static final String TITLE = "Design review: log replication";
  private static final String CHANGES = "What would change the answer";
  private static final String GAPS = "What to measure next";

  private static final String INTRODUCTION =
      "Should your log wait for a majority (Raft) or for every in-sync replica (ISR, as in Kafka)?"
          + " Set your requirements to see which designs fit.";

  private final Library library;
  private final Charts charts;
  private final Map<Setup, View> views = new HashMap<>();

  /** A review of these sources. Among equally good ones, it prefers the earlier. */
  public Review(List<Source> sources) {
    library = new Library(sources);
    charts = new Charts(library);
  }

  /** Whether the sources ran no design at all. */
  public boolean isEmpty() {
    return library.sources.stream().allMatch(source -> source.cells().isEmpty())
        && ExistingCluster.of(library).isEmpty();
  }

  /** The usual requirements of the first scenario for which the sources have a latency. */
  public Requirements usual() {
    return Stream.concat(
            Stream.of(Scenario.values()).map(scenario -> Requirements.usual(scenario, 0)),
            library.networks.stream()
                .map(one -> Requirements.usual(Scenario.ONE_SITE, one.nominalMs())))
        .filter(
            one ->
                new Evidence(library, one.setup()).latencies(Percentile.P50).source().isPresent())
        .findFirst()
        .orElse(Requirements.usual(Scenario.ONE_SITE, 0));
  }

  /** The page, the Markdown and its charts, by their paths. */
  public Map<String, String> files(Requirements wanted) {
    Map<String, String> files = new LinkedHashMap<>();
    files.put(HTML, HtmlRenderer.render(document(TITLE, List.of(page(wanted)))));
    List<Block> blocks = new ArrayList<>(List.of(new Paragraph(wanted.words())));
    blocks.addAll(blocks(wanted));
    files.put(MARKDOWN, MarkdownRenderer.render(document(TITLE, blocks)));
    view(wanted.setup())
        .charts()
        .forEach(one -> files.put(one.chart().path() + ".svg", one.chart().adaptiveSvg()));
    return files;
  }

  /** The page of a directory of published bundles, which links to their reports. */
  public String index() {
    List<Sentence> reports = new ArrayList<>();
    for (Source source : library.sources) {
      String directory = URLEncoder.encode(source.standing().id(), StandardCharsets.UTF_8);
      reports.add(
          new Sentence()
              .file(source.name(), directory + "/report/report.html")
              .say(", ")
              .code(source.standing().citation())
              .say(": " + source.data().conditions().value("experiment").orElse("")));
    }
    return HtmlRenderer.render(
        document(
            "Raft versus ISR: results",
            List.of(
                new Paragraph(INTRODUCTION),
                page(usual()),
                new Section("reports", "Reports with all figures", new Items(reports)))));
  }

  /** The review as a part of a bundle's report, which has its own charts; empty without figures. */
  public Optional<Form> inReport() {
    Requirements wanted = usual();
    if (new Evidence(library, wanted.setup()).isEmpty()) {
      return Optional.empty();
    }
    List<Block> evidence = evidence(view(wanted.setup()).withoutCharts());
    Block folded =
        new Details(new Section("review-evidence", "The evidence for this answer", evidence));
    return Optional.of(form(wanted, View::withoutCharts, List.of(answer(wanted), folded)));
  }

  /** The verdict alone, for a terminal. */
  public List<Block> verdict(Requirements wanted) {
    View view = view(wanted.setup());
    Verdict verdict = new Verdict(view.designs(), wanted);
    Block blank = new Paragraph("");
    return List.of(
        new Paragraph(wanted.words()),
        blank,
        verdict.headline(),
        view.summary(),
        blank,
        verdict.designs(),
        Section.of(CHANGES + ":", verdict.changes()),
        Section.of(GAPS + ":", verdict.gaps()));
  }

  private Form form(Requirements wanted, UnaryOperator<View> shown, List<Block> blocks) {
    Controls controls = new Controls(library, wanted);
    PageData data = new PageData();
    controls.setups().forEach(setup -> data.add(setup, shown.apply(view(setup))));
    return new Form(controls.fieldsets(), data.text(library.citations()), blocks);
  }

  private Form page(Requirements wanted) {
    return form(wanted, UnaryOperator.identity(), blocks(wanted));
  }

  private View view(Setup setup) {
    return views.computeIfAbsent(setup, absent -> View.of(new Evidence(library, setup), charts));
  }

  private List<Block> blocks(Requirements wanted) {
    return Stream.concat(Stream.of(answer(wanted)), evidence(view(wanted.setup())).stream())
        .toList();
  }

  /** Here and in the evidence, {@code review.js} finds the parts by the classes of their groups. */
  private Block answer(Requirements wanted) {
    View view = view(wanted.setup());
    Verdict verdict = new Verdict(view.designs(), wanted);
    Block changes =
        group("next", new Section("review-changes", CHANGES, group("changes", verdict.changes())));
    return group(
        "answer-box",
        group("outcome", verdict.headline()),
        group("summary", view.summary()),
        group("two", group("designs", verdict.designs()), changes),
        group("next", new Section("review-gaps", GAPS, group("gaps", verdict.gaps()))));
  }

  private static List<Block> evidence(View view) {
    Sentence legend =
        Sentence.of(
                "Letters name runs; compare times only within one."
                    + " Intervals have 95% confidence unless labelled.")
            .label("Click a measured figure to copy its citation.", "");
    return List.of(
        new Section(
            "review-figures",
            "Figures",
            new Paragraph(Style.SOFT, legend),
            group("table", view.table()),
            new Group("charts", List.copyOf(view.charts()))),
        new Section("review-limits", "Limits", group("limits", view.limits())),
        new Section("runs", "Runs", group("runs", view.runs())));
  }

  private static Block group(String layout, Block... blocks) {
    return new Group(layout, List.of(blocks));
  }

  private static Document document(String title, List<Block> blocks) {
    return new Document(title, List.of(), blocks, List.of(), Set.of());
  }
}

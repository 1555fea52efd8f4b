package io.rvi.bench.report;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.Deployments;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Group;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Block.Style;
import io.rvi.bench.render.Chart;
import io.rvi.bench.render.Document;
import io.rvi.bench.render.HtmlRenderer;
import io.rvi.bench.render.MarkdownRenderer;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Assembles the report from its first screen, charts and reference sections. */
public final class ReportDocument {
  public static final String HTML = "report.html";
  public static final String MARKDOWN = "report.md";
  public static final String REFERENCE = "reference.md";

  private final ReportData data;
  private final FirstScreen first;
  private final List<Block.Answer> charts;

  /**
   * Creates the report on a run's data. Each of the {@code reports} may add blocks to the first
   * screen, which is the opening summary. Those blocks appear in the order of the list.
   */
  public ReportDocument(List<Analysis> analyses, ReportData data) {
    this.data = data;
    this.first = new FirstScreen(analyses, data, Summary.of(data));
    this.charts = Charts.of(data);
  }

  /** Returns the contents of all report files, keyed by their paths under {@code report/}. */
  public Map<String, String> files() {
    List<Block> head = firstScreen();
    Appendix appendix = new Appendix(data, first.summary());

    List<Block> page = new ArrayList<>(List.of(contents()));
    page.addAll(answers());
    page.add(appendix.section());

    Map<String, String> files = new LinkedHashMap<>();
    files.put(HTML, HtmlRenderer.render(document(head, page)));
    files.putAll(texts(".."));
    files.putAll(chartFiles());
    return files;
  }

  /**
   * Returns only the Markdown files and their charts, to be written to a directory outside the
   * bundle.
   *
   * @param bundle the address of the bundle's directory, relative to the output directory
   */
  public Map<String, String> markdown(String bundle) {
    Map<String, String> files = texts(bundle);
    files.putAll(chartFiles());
    return files;
  }

  /**
   * Returns the Markdown files by name. The reference sections get their own file, because a
   * Markdown report is read and pasted whole.
   */
  private Map<String, String> texts(String bundle) {
    Appendix appendix = new Appendix(data, first.summary());
    List<Block> text = new ArrayList<>(answers());
    text.add(appendix.links(bundle));
    Map<String, String> files = new LinkedHashMap<>();
    files.put(MARKDOWN, MarkdownRenderer.render(document(firstScreen(), text)));
    files.put(
        REFERENCE,
        MarkdownRenderer.render(document(List.of(), List.of(appendix.withoutFigures()))));
    return files;
  }

  private Map<String, String> chartFiles() {
    Map<String, String> files = new LinkedHashMap<>();
    for (Chart chart : charts.stream().map(Block.Answer::chart).toList()) {
      files.put(chart.path() + ".svg", chart.svg());
      files.put(chart.path() + ".csv", chart.csv());
    }
    return files;
  }

  /**
   * Returns the run's name, which may be empty. If the user chose the experiments, the name lists
   * them. Otherwise it is the name of the preset or, if there is no preset, the list of JMH
   * benchmarks.
   */
  private String name() {
    RecordedSettings settings = data.conditions().settings();
    return settings
        .value("experiment")
        .filter(chosen -> !chosen.isPresets())
        .map(RecordedSettings.Value::text)
        .or(() -> settings.text("preset"))
        .orElseGet(this::benchmarks);
  }

  /** Lists the run's JMH benchmarks. Each JMH metric starts with the name of its benchmark. */
  private String benchmarks() {
    return Sentence.names(
        data.figures().all().stream()
            .map(CitedFigure::id)
            .filter(id -> id.experiment().equals("jmh"))
            .map(id -> id.metric().split("\\.", 2)[0]));
  }

  private Document document(List<Block> head, List<Block> body) {
    String backends = String.join(" vs ", data.backends());
    String title =
        "Log replication"
            + (backends.isEmpty() ? "" : ": " + backends)
            + (name().isEmpty() ? "" : " (" + name() + ")");
    return new Document(title, head, body, data.backends(), data.figures().ids());
  }

  private Block contents() {
    Sentence links = new Sentence();
    charts.forEach(answer -> links.link(answer.question(), answer.chart().id()));
    return new Group(
        "contents", List.of(new Paragraph(Style.SOFT, links.link("Reference", "reference"))));
  }

  private List<Block> answers() {
    List<Block> blocks = new ArrayList<>(List.of(new Group("answers", List.copyOf(charts))));
    if (!data.notes().isEmpty()) {
      blocks.add(
          new Section(
              "skipped",
              "Settings not honoured, skipped work and other limits",
              Items.of(data.notes())));
    }

    return blocks;
  }

  private List<Block> firstScreen() {
    Conditions.Standing standing = data.conditions().standing();

    List<Block> blocks = new ArrayList<>();
    Sentence opening =
        Sentence.of(
            protocols()
                + (first.implementations() + " Run ").stripLeading()
                + standing.id()
                + ", "
                + standing.citation()
                + ".");
    blocks.add(
        new Paragraph(
            Style.SOFT,
            first.implementations().isEmpty() ? opening : opening.link("Differences", "parity")));
    blocks.addAll(first.page());
    return blocks;
  }

  private String protocols() {
    Map<String, List<String>> backends = new LinkedHashMap<>();
    for (Map.Entry<String, Cell.Declaration> entry :
        new TreeMap<>(data.declarations()).entrySet()) {
      String rule =
          switch (entry.getValue().protocol()) {
            case IN_SYNC_SET -> "all in-sync replicas (ISR) acknowledge";
            case MAJORITY -> "a majority acknowledges";
            case UNDECLARED -> "protocol not declared";
          };
      String service = Deployments.service(entry.getValue());
      String text = rule + (service.isEmpty() ? "" : "; needs " + service);
      backends.computeIfAbsent(text, key -> new ArrayList<>()).add(entry.getKey());
    }
    return backends.entrySet().stream()
        .map(one -> String.join(", ", one.getValue()) + ": " + one.getKey() + ". ")
        .collect(Collectors.joining());
  }
}

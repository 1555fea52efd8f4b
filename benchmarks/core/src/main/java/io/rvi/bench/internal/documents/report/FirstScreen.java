package io.rvi.bench.internal.documents.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.documents.Caveats;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.documents.ParityRow;
import io.rvi.bench.internal.documents.ReportData;
import io.rvi.bench.internal.documents.render.Block;
import io.rvi.bench.internal.documents.render.Block.Items;
import io.rvi.bench.internal.documents.render.Block.Paragraph;
import io.rvi.bench.internal.documents.render.Block.Style;
import io.rvi.bench.internal.documents.render.MarkdownRenderer;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.stored.meaning.Basis;
import io.rvi.bench.internal.stored.meaning.Implementations;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Arranges a bundle's summary, status and conditions for a page, a terminal or a quotation. */
public record FirstScreen(List<ExperimentReport> reports, ReportData data, Summary summary) {
  /** The first screen with the usual replica counts. */
  public FirstScreen(List<ExperimentReport> reports, ReportData data) {
    this(reports, data, Summary.of(data));
  }

  /** A page is read from the top, so problems and losses precede a table of any length. */
  List<Block> page() {
    List<Block> blocks = new ArrayList<>(status());
    blocks.add(warnings());
    blocks.addAll(results());
    blocks.add(new Paragraph(Style.SOFT, conditions() + intervals()));
    blocks.add(new Paragraph(Style.SOFT, (summary.caveats() + " " + backends()).strip()));
    return blocks;
  }

  /** A terminal keeps its last lines in view, so the losses follow the table. */
  public List<Block> terminal() {
    List<Block> blocks = new ArrayList<>(results());
    blocks.add(new Paragraph(""));
    blocks.add(new Paragraph((conditions() + " " + backends()).strip()));
    blocks.add(warnings());
    return blocks;
  }

  /** The validity and every problem. */
  public List<Block> status() {
    Caveats caveats = new Caveats(data);
    return List.of(
        caveats.status(), new Block.Group("problems", List.of(Items.of(caveats.problems()))));
  }

  /** The table in Markdown, any losses and problems, and one line that ends with the source. */
  public String quotation(String source) {
    return MarkdownRenderer.fragment(quoted(source));
  }

  List<Block> quoted(String source) {
    Caveats caveats = new Caveats(data);
    List<Block> blocks = new ArrayList<>(results());
    blocks.add(
        Items.of(
            Stream.concat(
                    summary.warnings(countsEveryLoss()).stream().map(Sentence::text),
                    caveats.problems().stream())
                .toList()));
    blocks.add(
        new Paragraph(
            (conditions() + intervals() + " " + backends()).strip()
                + " "
                + implementations()
                + caveats.status().text().text()
                + " "
                + source));
    return blocks;
  }

  private List<Block> results() {
    List<Block> blocks = Stream.concat(summary.table().stream(), extras()).toList();
    // A run whose experiments have no row in the table of metrics shows their own tables.
    return !blocks.isEmpty()
        ? blocks
        : data.tables().stream()
            .flatMap(
                one -> Stream.concat(Stream.of(new Paragraph(one.title())), one.blocks().stream()))
            .toList();
  }

  private Stream<Block> extras() {
    return reports.stream().flatMap(one -> one.summary(data).stream());
  }

  /** A failed trial, an unread log or a fault schedule can hold a loss that no figure counts. */
  private boolean countsEveryLoss() {
    return !new Caveats(data).isGrave()
        && data.meanings().problems().stream().noneMatch(one -> one.mark() == Mark.NOT_READ_BACK)
        && (data.cells().isEmpty() || extras().allMatch(Paragraph.class::isInstance));
  }

  private Block warnings() {
    return new Block.Group("findings", List.of(new Items(summary.warnings(countsEveryLoss()))));
  }

  private boolean shows(Topic... topics) {
    return summary.readings().stream()
        .anyMatch(one -> Stream.of(topics).anyMatch(one.metric().topics::contains));
  }

  private String conditions() {
    ConditionsText text = new ConditionsText(data);
    String rateLoad =
        data.book().all().stream()
                .anyMatch(
                    one ->
                        one.value() != null
                            && data.meanings().basis(one).has(Basis.Trait.UNDER_LOAD))
            ? text.workload()
            : "";
    String load =
        shows(Topic.LATENCY_BY_REPLICAS, Topic.DEPLOYMENT_LATENCY, Topic.ATTACH_LATENCY)
            ? Topic.Setup.LOAD.inWords(text)
            : rateLoad;
    return "Conditions: "
        + ConditionsText.join(
            text.ofRun(),
            text.detection()
                + (shows(Topic.DETECTION)
                    ? " except where stated, " + Topic.Setup.PAUSES.inWords(text)
                    : ""),
            load.isEmpty() ? "" : "load with " + load,
            shows(Topic.DEPLOYMENT_PAUSES) ? text.pauses("deploymentPause") : "",
            data.differences())
        + ".";
  }

  private String intervals() {
    if (summary.readings().stream().anyMatch(one -> Figures.hasInterval(one.figure()))) {
      return " Unlabelled intervals are 95% confidence intervals; below five clusters, those of trials cover only the clusters measured.";
    }
    return summary.readings().stream().anyMatch(one -> one.figure().unit().equals("ms"))
        ? " The times have no intervals, so a difference between them may be chance."
        : "";
  }

  /** What a reader must know before comparing the columns. */
  private String backends() {
    boolean lostOneNode =
        shows(Topic.DEPLOYMENT_ZONE_LOSS)
            && data.cells().stream()
                .anyMatch(cell -> !data.rules().losesWholeZone(cell.replicas()));
    boolean hasLoneCopies =
        shows(Topic.TOLERANCE)
            && summary.readings().stream().anyMatch(one -> one.design().minInSync() == 1);
    String unmatched =
        Sentence.names(
            data.parity().stream().filter(ParityRow::isProductsLimit).map(ParityRow::key));
    String definitions =
        summary.readings().stream()
            .map(one -> one.metric().definition)
            .distinct()
            .collect(Collectors.joining(" "))
            .strip();
    return Stream.of(
            definitions,
            data.services().isEmpty()
                ? ""
                : "Replica counts exclude "
                    + data.services()
                    + ", which stayed up unless stated otherwise.",
            shows(Topic.DEPLOYMENT_ZONE_LOSS)
                ? "A zone loss pauses rvi's own ZooKeeper server in that zone, but no controller or external ZooKeeper."
                : "",
            hasLoneCopies
                ? "At min ISR 1, the last replica accepts writes that have no other copy."
                : "",
            about(Cell.Trait.KEY_VALUE_STORE, "These key-value stores were used as a log: %s."),
            about(
                Cell.Trait.NOTICES_KILLS,
                "A kill closes connections, which %s can notice without a timer."),
            about(
                Cell.Trait.FIXED_DETECTION,
                "The detection time of %s is fixed, so do not compare its stalls."),
            unmatched.isEmpty()
                ? ""
                : "Not every product can match the settings " + unmatched + ".",
            lostOneNode
                ? "Each node had a zone of its own, so a zone loss took only one replica."
                : "")
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private String about(Cell.Trait trait, String sentence) {
    String names = Sentence.names(data.backends().stream().filter(name -> data.has(name, trait)));
    return names.isEmpty() ? "" : sentence.replace("%s", names);
  }

  String implementations() {
    return data.parity().stream()
        .flatMap(row -> row.implementations().entrySet().stream())
        .map(
            one ->
                one.getKey() + " is " + Implementations.name(one.getKey(), one.getValue()) + ". ")
        .collect(Collectors.joining());
  }
}

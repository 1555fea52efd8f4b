package io.rvi.bench.report;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.figure.Claims;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.PlainWords;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Details;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Block.Style;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.Table;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The collapsed reference sections at the end of a report. */
record Appendix(ReportData data, Summary summary) {
  private static final List<String> LIMITS =
      List.of(
          "Crashes survived (W in claims) counts killed replica processes whose disks stay"
              + " intact. Disk losses survived (L) assumes that a record was acknowledged by"
              + " as few replicas as the protocol allows.",
          "Trials without data loss bound its probability; they do not prove that it"
              + " cannot happen.",
          "Each backend is one implementation, so a difference reflects both protocol and code.");

  /** Returns the complete appendix, for the HTML page. */
  Section section() {
    String citing =
        "Cite a figure as "
            + data.conditions().standing().citation()
            + "# followed by its id. The results of single trials are in derived/curves.csv.";
    Table figures = Table.ofFigures("Figures in full precision", data.figures().ofSeveralTrials());
    List<Section> sections = sections();
    sections.add(new Section("ids", "All figures", new Paragraph(citing), figures));
    return new Section(
        "reference", "Reference", sections.stream().<Block>map(Details::new).toList());
  }

  /**
   * Returns the section of links that replaces the appendix in the Markdown report.
   *
   * @param bundle the address of the bundle's directory, relative to the report's directory
   */
  Section links(String bundle) {
    Sentence links =
        Sentence.of(
                "The method, the meaning of each mark, all tables and settings, and the command that repeats the run are in ")
            .file(ReportDocument.REFERENCE, ReportDocument.REFERENCE)
            .say(". The main figures are in the bundle's ")
            .file("figures.csv", bundle + "/" + FigureFiles.CSV_PATH)
            .say(", and the rest in the other CSV files of ")
            .file("derived", bundle + "/derived")
            .say(". Prefix ids with ")
            .code(data.conditions().standing().citation() + "#")
            .say(".");
    return new Section("reference", "Reference", new Paragraph(Style.PLAIN, links));
  }

  /**
   * Returns the appendix for Markdown. Unlike {@link #section}, it omits the table of all figures,
   * because the Markdown report links to them.
   */
  Section withoutFigures() {
    return new Section("reference", "Reference", List.<Block>copyOf(sections()));
  }

  private List<Section> sections() {
    List<Section> sections = new ArrayList<>(List.of(limits()));
    decision().ifPresent(sections::add);
    sections.addAll(data.tables());
    sections.add(conditions());
    if (hasCells()) {
      sections.add(new Section("parity", "Parity of the backends", parity()));
    }
    claims().ifPresent(sections::add);
    sections.add(new Section("repeat", "Repeat, verify and cite", commands()));
    return sections;
  }

  private Section limits() {
    Set<String> warnings = new LinkedHashSet<>(data.conditions().standing().reasons());
    Set<Mark> marks = EnumSet.noneOf(Mark.class);
    data.meanings()
        .problems()
        .forEach(problem -> Optional.ofNullable(problem.mark()).ifPresent(marks::add));
    data.figures().all().forEach(figure -> marks.addAll(figure.marks()));
    for (Row row : data.table().rows()) {
      marks.addAll(data.marks(row));
      row.marks().forEach(mark -> warnings.add(row.cell() + ": " + mark));
    }
    List<String> lines = new ArrayList<>(hasCells() ? LIMITS : List.of());
    lines.add(
        0,
        new ConditionsText(data)
                .placement()
                .map(text -> "Measured on " + text + ".")
                .orElse("All nodes and the client share one host.")
            + " Times and ratios change with the machine, the network and the load.");
    lines.add(
        "Intervals are 95% confidence intervals unless they are labelled otherwise. One from trials on fewer than five clusters covers only the clusters measured. A range is the smallest and the largest observation.");
    lines.addAll(data.table().notes());
    marks.forEach(mark -> lines.add(mark.label() + " means that " + PlainWords.of(mark) + "."));
    lines.add("The bundle as a whole is " + data.conditions().standing().validity() + ".");
    lines.addAll(warnings);
    return new Section("limits", "Method, limits and marks", Items.of(lines));
  }

  /** Whether the decision table has rows. It has none if the run measured existing clusters. */
  private boolean hasCells() {
    return !data.table().rows().isEmpty();
  }

  private Optional<Section> decision() {
    return Optional.of(summary.ofOtherSizes().table())
        .filter(table -> !table.isEmpty())
        .map(table -> new Section("decision", "Other replica counts", table));
  }

  private Section conditions() {
    Columns<ConditionsList.Row> columns = new Columns<>();
    columns.show("condition", ConditionsList.Row::name);
    columns.show("value", ConditionsList.Row::text);
    return new Section(
        "conditions",
        "Machine and settings",
        columns.table("What the figures depend on", ConditionsList.of(data)));
  }

  private Table parity() {
    Columns<ParityRow> columns = new Columns<>();
    columns.show("setting", ParityRow::key);
    columns.show("values", ParityRow::text);
    boolean hasProducts =
        data.backends().stream().anyMatch(name -> data.has(name, Cell.Trait.EXTERNAL));
    columns.show("equal", row -> row.verdict(hasProducts));
    return columns.table("Settings compared across backends", data.parity());
  }

  /** Returns the section with the verdicts on claims, or empty if the run judged no claim. */
  private Optional<Section> claims() {
    List<Claims.Claim> judged =
        data.claims().stream().filter(one -> one.status() != Claims.Status.NOT_RUN).toList();
    if (judged.isEmpty()) {
      return Optional.empty();
    }
    Columns<Claims.Claim> columns = new Columns<>();
    columns.show("id", Claims.Claim::id);
    columns.show("claim", Claims.Claim::claim);
    columns.show("verdict", Claims.Claim::verdict);
    columns.show("expected", Claims.Claim::expected);
    columns.show("seen", Claims.Claim::seen);
    columns.show("trials", claim -> claim.trials() == 0 ? "-" : claim.trials());
    columns.show("data", claim -> String.join(", ", claim.data()));
    boolean hasSingleRefutation =
        data.claims().stream()
            .anyMatch(one -> one.status() == Claims.Status.REFUTED && one.direction() == null);
    String caution =
        ". Where direction and size are not judged separately, a claim can be refuted by the size"
            + " of its effect alone: compare expected with seen.";
    String caption = "The claims that this run judged" + (hasSingleRefutation ? caution : "");
    return Optional.of(new Section("claims", "Claims", columns.table(caption, judged)));
  }

  private Items commands() {
    Conditions.Standing standing = data.conditions().standing();
    String example =
        Stream.concat(
                summary.readings().stream().map(one -> one.figure().id().toString()),
                data.figures().all().stream()
                    .filter(figure -> figure.value() != null)
                    .map(figure -> figure.id().toString()))
            .findFirst()
            .orElse("experiment/cell/metric");
    String id = "'" + standing.citation() + "#" + example + "'";
    Stream<String> commands =
        Stream.of(
            data.conditions().command(),
            "./rvi verify " + standing.id(),
            "./rvi show " + id,
            "./rvi cite " + id + " --style bibtex");
    return new Items(commands.map(command -> new Sentence().code(command)).toList());
  }
}

package io.rvi.bench.internal.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Block.Items;
import io.rvi.bench.internal.document.Block.Paragraph;
import io.rvi.bench.internal.document.Block.Style;
import io.rvi.bench.internal.document.Document;
import io.rvi.bench.internal.document.MarkdownRenderer;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.document.Table;
import io.rvi.bench.report.Conditions;
import java.util.ArrayList;
import java.util.List;

/** A draft decision record under the headings of MADR 4, with the options and figures filled in. */
final class DecisionRecord {
  private static final String FRONT_MATTER =
      "---\nstatus: proposed\ndate:\ndecision-makers:\n---\n\n";
  private static final String TITLE = "Replication of the log: majority or in-sync set";
  private static final String PROBLEM =
      "How is the log replicated, on how many replicas, and with which flush class?";
  private static final List<String> DRIVERS =
      List.of(
          "crashes that writes have to survive by themselves (W):",
          "permanent losses that an acked record has to survive (L):",
          "append latency at our rate and record size (p50, p99):",
          "outage that is tolerable when a leader is lost:",
          "cost: replicas, bytes stored and sent, what else has to run (ZooKeeper):");

  private DecisionRecord() {}

  static String markdown(ReportData data, Columns<Row> columns) {
    Conditions.Standing standing = data.conditions().standing();
    List<Section> options = data.table().rows().stream().map(row -> option(row, columns)).toList();
    Sentence verify = new Sentence().code("./rvi verify " + standing.id());
    Sentence source = new Sentence().say("Figures: bundle " + standing.id() + ", ");
    source.code(standing.citation()).say(", " + standing.summary() + ". ");
    source.say(data.mainConditions("ratePerSecond") + ".");
    List<Section> sections =
        List.of(
            Section.of("Context and Problem Statement", new Paragraph(PROBLEM)),
            Section.of("Decision Drivers", Items.of(DRIVERS)),
            Section.of(
                "Considered Options", Items.of(options.stream().map(Section::title).toList())),
            Section.of(
                "Decision Outcome",
                new Paragraph("Chosen option: , because ."),
                Section.of("Consequences", Items.of(List.of("Good, because", "Bad, because"))),
                Section.of("Confirmation", new Items(List.of(verify)))),
            Section.of("Pros and Cons of the Options", options.toArray(Block[]::new)),
            Section.of(
                "More Information",
                new Paragraph(Style.PLAIN, source),
                Items.of(ReportText.LIMITS)));
    Document document = new Document(TITLE, List.of(), sections, List.of(), data.book().ids());
    return FRONT_MATTER + MarkdownRenderer.render(document);
  }

  private static Section option(Row row, Columns<Row> columns) {
    List<Sentence> items = new ArrayList<>();
    Table table = columns.table("", List.of(row));
    for (int i = 0; i < table.headings().size(); i++) {
      Table.Cell cell = table.rows().get(0).cells().get(i);
      Sentence ids = new Sentence();
      cell.ids().forEach(id -> ids.separate(", ").code("#" + id));
      if (!ids.isEmpty()) {
        items.add(ids.between(table.headings().get(i).title() + ": " + cell.text() + " (", ")"));
      }
    }
    row.marks().forEach(mark -> items.add(new Sentence().say("marked " + mark)));
    return Section.of(CellName.of(row).option(), new Items(items));
  }
}

package io.rvi.bench.internal.documents.report;

import io.rvi.bench.internal.documents.ReportData;
import io.rvi.bench.internal.documents.render.Block;
import io.rvi.bench.internal.documents.render.Block.Paragraph;
import io.rvi.bench.internal.documents.render.Block.Style;
import io.rvi.bench.internal.documents.render.Document;
import io.rvi.bench.internal.documents.render.MarkdownRenderer;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.report.Conditions;
import java.util.List;
import java.util.Set;

/**
 * A draft decision record with the figures filled in. It uses the headings of MADR 4 (Markdown
 * Architectural Decision Records).
 */
final class DecisionRecord {

  private static final String FRONT_MATTER =
      "---\nstatus: proposed\ndate:\ndecision-makers:\n---\n\n";
  private static final String PROBLEM =
      "Which replication protocol, replica count and flush class should the log use?";
  private static final String DRIVERS =
      "Failures to survive: ... Limits on p99 latency and stalls: ... Machines available: ...";

  private DecisionRecord() {}

  static String markdown(ReportData data, List<Block> options) {
    Conditions.Standing standing = data.conditions().standing();
    Sentence source =
        Sentence.of(
                "Times and ratios apply to this setup only. The report defines each row, and has every id. Prefix ids with ")
            .code(standing.citation() + "#")
            .say(" and check the data with ")
            .code("./rvi verify " + standing.id())
            .say(".");
    boolean isAttached = data.cells().isEmpty();
    List<Block> sections =
        List.of(
            Section.of(
                "Context and Problem Statement",
                new Paragraph(isAttached ? "Do these clusters meet our requirements?" : PROBLEM)),
            Section.of("Decision Drivers", new Paragraph(DRIVERS)),
            new Section("considered-options", "Considered Options", options),
            Section.of("Decision Outcome", new Paragraph("Chosen option: ..., because ...")),
            Section.of("More Information", new Paragraph(Style.PLAIN, source)));
    Document document =
        new Document(
            isAttached ? "Assessment of existing clusters" : "Choice of log replication",
            List.of(),
            sections,
            List.of(),
            Set.of());
    return FRONT_MATTER + MarkdownRenderer.render(document);
  }
}

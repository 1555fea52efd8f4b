package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.Block.Conclusion;
import io.rvi.bench.report.internal.document.Block.Group;
import io.rvi.bench.report.internal.document.Block.Items;
import io.rvi.bench.report.internal.document.Block.Matrix;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.Block.Style;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All that a review shows for one setup, apart from the verdict on particular requirements. */
record View(
    List<DesignRules> designs,
    Block summary,
    Matrix table,
    List<Conclusion> charts,
    Block limits,
    Block runs) {

  static View of(Evidence evidence, Charts charts) {
    Runs runs = new Runs();
    List<ExistingCluster> existing = ExistingCluster.of(evidence.library);
    List<DesignRules> rules = new ArrayList<>();
    evidence.designs.forEach(design -> rules.add(DesignRules.of(evidence, design)));
    existing.forEach(cluster -> rules.add(cluster.rules()));
    if (evidence.designs.isEmpty()) {
      Matrix table = ExistingCluster.table(existing, runs);
      Block limit = Items.of(List.of(ExistingCluster.LIMIT));
      Block gist = new Group("gist", List.of(new Paragraph(Style.SOFT, ExistingCluster.LIMIT)));
      return new View(rules, gist, table, List.of(), limit, new Items(runs.lines()));
    }
    Matrix table = FigureTable.of(evidence, runs);
    List<Charts.Drawn> drawn = charts.of(evidence);
    Limits limits = new Limits(evidence, runs);
    Block lines = new Items(limits.lines());
    String findings = Words.sentences(drawn.stream().map(Charts.Drawn::statement));
    List<Block> summary = new ArrayList<>();
    if (!findings.isEmpty()) {
      summary.add(new Paragraph(findings));
    }
    summary.add(new Paragraph(Style.SOFT, limits.foremost()));
    if (!existing.isEmpty()) {
      summary.add(new Paragraph(Style.SOFT, ExistingCluster.LIMIT));
      existing.forEach(cluster -> runs.letter(cluster.source()));
    }
    return new View(
        rules,
        new Group("gist", summary),
        table,
        drawn.stream().map(Charts.Drawn::conclusion).toList(),
        lines,
        new Items(runs.lines()));
  }

  View withoutCharts() {
    return new View(designs, summary, table, List.of(), limits, runs);
  }

  /** The blocks that a page replaces, by the class of their container. */
  Map<String, List<? extends Block>> parts() {
    Map<String, List<? extends Block>> parts = new LinkedHashMap<>();
    parts.put("summary", List.of(summary));
    parts.put("table", List.of(table));
    parts.put("charts", charts);
    parts.put("limits", List.of(limits));
    parts.put("runs", List.of(runs));
    return parts;
  }
}

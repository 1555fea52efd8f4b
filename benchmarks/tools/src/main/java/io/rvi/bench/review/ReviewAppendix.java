package io.rvi.bench.review;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Block.Group;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Block.Style;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The measurements of all designs, whether or not they are recommended.
 *
 * <p>The figures are for the measured cluster size that is nearest to three replicas. Two sets of
 * published Kafka latencies come from runs of their own: those across zones, and those with one
 * request in flight. Such a set gets rows of its own, below those of the run whose setup it
 * repeats.
 */
final class ReviewAppendix {
  private final Library library;
  private final FigureTable figures;
  private final Sentence losses;
  private final String countsNote;
  private final List<Matrix> byCount;

  ReviewAppendix(Library library, Requirements wanted) {
    this.library = library;
    figures = new FigureTable(library, wanted);
    losses = Loss.summary(library.losses);
    ReplicaTable counts = new ReplicaTable(library);
    countsNote = counts.note();
    byCount = counts.tables();
  }

  Block losses() {
    return new Paragraph(Style.PLAIN, losses);
  }

  List<Conclusion> charts() {
    return figures.charts();
  }

  Stream<Sentence> cited() {
    return Stream.of(
            List.of(List.of(losses)),
            byCount.stream().flatMap(one -> one.rows().stream()).toList(),
            figures.table().rows())
        .flatMap(List::stream)
        .flatMap(List::stream);
  }

  List<Block> tables() {
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        Section.of(
            "By replica count",
            new Paragraph(Style.SOFT, countsNote),
            new Group("table", List.copyOf(byCount))));
    if (!figures.designs().isEmpty()) {
      Sentence legend =
          Sentence.of("Times are comparable only within one run.")
              .label(
                  "Intervals have 95% confidence unless labelled. Click a figure to copy its citation.",
                  "");
      blocks.add(
          new Section(
              "review-figures",
              "Figures",
              new Paragraph(Style.SOFT, legend),
              Group.of("table", figures.table()),
              new Group("charts", List.copyOf(charts()))));
    }
    return blocks;
  }

  /** Returns the caveats on the figures, and a description of each backend. */
  List<String> limits() {
    Stream<String> implementations =
        library.products(figures.designs().stream().map(Cell::backend).distinct());
    return Stream.concat(figures.caveats().stream(), implementations).toList();
  }

  static Block runs(List<Source> sources, Function<Source, Sentence> name) {
    List<Sentence> lines = sources.stream().map(one -> describe(one, name.apply(one))).toList();
    return new Section("runs", "Runs", Group.of("runs", new Items(lines)));
  }

  private static String transport(Source source) {
    String transport = source.system(Family.RAFT.key).transport();
    return transport.isEmpty() ? "" : Family.RAFT.title + " on " + transport;
  }

  private static Sentence describe(Source source, Sentence name) {
    return name.say(", ")
        .code(source.key())
        .say(
            ": "
                + ConditionsText.join(
                    source.isPublished() ? "" : "own run",
                    source.validity(),
                    source.hardware(),
                    transport(source),
                    new ConditionsText(source.data()).workload())
                + ".");
  }
}

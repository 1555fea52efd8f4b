package io.rvi.bench.report;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.PlainWords;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what is wrong with the figures of one table, with a sign for each reason. */
final class Footnotes {
  /** If there are more reasons than signs, the last sign stands for all the remaining ones. */
  private static final List<String> CAUTIONS = List.of("*", "‡", "§", "¶", "‖");

  private static final String UNCITABLE = "†";
  private static final String NO_NUMBER = "Left out";

  private final Readings run;
  private final List<CitedFigure> figures;
  private final List<Uncitable> withheld;
  private final Medium medium;
  private final List<String> doubts;

  /** Takes the figures that the table shows, and the reasons for which it leaves out others. */
  Footnotes(Readings run, List<CitedFigure> figures, List<Uncitable> withheld, Medium medium) {
    this.withheld = withheld;
    this.run = run;
    this.figures = figures;
    this.medium = medium;
    this.doubts = figures.stream().flatMap(this::doubts).distinct().toList();
  }

  private Stream<String> doubts(CitedFigure figure) {
    Set<Uncitable> reasons = run.against(figure);
    List<String> stated =
        Stream.of(Mark.values())
            .filter(mark -> reasons.stream().anyMatch(reason -> reason.standsFor(mark)))
            .map(Mark::label)
            .toList();
    return run.doubts(figure).stream()
        .filter(doubt -> !stated.contains(doubt))
        .map(medium == Medium.QUOTATION ? PlainWords::of : PlainWords::withName);
  }

  private String sign(String doubt) {
    return CAUTIONS.get(Math.min(doubts.indexOf(doubt), CAUTIONS.size() - 1));
  }

  /** Returns the signs that follow one of the figures, if any. */
  String signs(CitedFigure figure) {
    List<String> own = doubts(figure).map(this::sign).toList();
    return CAUTIONS.stream().filter(own::contains).collect(Collectors.joining())
        + (run.against(figure).isEmpty() ? "" : UNCITABLE);
  }

  List<Block> blocks() {
    Stream<String> cautions =
        Groups.by(doubts, this::sign).stream()
            .map(alike -> sign(alike.get(0)) + " " + String.join(", or ", alike));
    Stream<String> reasons =
        figures.stream()
            .flatMap(one -> run.against(one).stream())
            .sorted()
            .map(Uncitable::explanation);
    return Stream.of(
            footnote(NO_NUMBER, withheld.stream().sorted().map(Uncitable::explanation)),
            remedy(),
            footnote("Use with caution", cautions),
            footnote(UNCITABLE + " Not citable", reasons))
        .flatMap(Optional::stream)
        .toList();
  }

  /** The remedy is for the user at the terminal, and not for the readers of a pasted table. */
  private Optional<Block> remedy() {
    return medium == Medium.TERMINAL && withheld.contains(Uncitable.CPU_STARVED)
        ? Optional.of(
            new Paragraph(
                "To measure those, use more CPUs or a quieter host, or lower ratePerSecond (rates, in a sweep)."))
        : Optional.empty();
  }

  private static Optional<Block> footnote(String heading, Stream<String> reasons) {
    String text = reasons.distinct().collect(Collectors.joining("; "));
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(new Paragraph(heading + ": " + text + "."));
  }
}

package io.rvi.bench.report;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.render.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The lost records and other failures of a run. Each appears exactly once, either in a cell of the
 * table or in a sentence beside it.
 */
final class Warnings {
  private final Readings run;
  private final List<Reading> tabled;
  private final Medium medium;
  private final List<Reading> all;

  Warnings(Readings run, List<Reading> tabled, Medium medium) {
    this.run = run;
    this.tabled = tabled;
    this.medium = medium;
    this.all =
        Metrics.ALL.stream()
            .filter(metric -> metric.isWarning)
            .flatMap(metric -> run.shown(metric).stream())
            .toList();
  }

  /** Returns the words that follow a value in its cell, such as {@code stayed offline}. */
  List<String> remarks(Reading value) {
    return all.stream()
        .filter(one -> isRemark(one, value))
        .map(one -> one.metric().remark.apply(one))
        .toList();
  }

  private boolean isRemark(Reading warning, Reading value) {
    return medium != Medium.TERMINAL
        && warning.sibling(warning.metric().remarked).filter(value.figure()::equals).isPresent();
  }

  private boolean isInTable(Reading warning) {
    return tabled.stream()
        .anyMatch(
            value ->
                isRemark(warning, value)
                    || (warning.metric().countsLostRecords
                        && value.figure().equals(warning.figure())));
  }

  /** See {@link Summary#warnings(boolean)}. */
  List<Sentence> sentences(boolean isSound) {
    List<Sentence> sentences = new ArrayList<>();
    List<Reading> losses = all.stream().filter(one -> one.metric().countsLostRecords).toList();
    // On a screen, a long table may be out of view.
    if (medium != Medium.QUOTATION && losses.stream().anyMatch(this::isInTable)) {
      sentences.add(Sentence.of("Acknowledged records were lost, as the table shows."));
    }
    sentences.addAll(sentences(metric -> metric.countsLostRecords));
    boolean wasChecked =
        Metrics.ALL.stream()
            .anyMatch(metric -> metric.countsLostRecords && !run.all(metric).isEmpty());
    boolean wasAllRead = all.stream().noneMatch(one -> one.metric().countsUnreadRecords);
    if (losses.isEmpty() && wasAllRead && wasChecked && isSound) {
      String limit =
          tabled.stream().anyMatch(one -> one.metric().kind == Metric.Kind.DISK_LOSSES)
              ? ", but more disk losses than the table counts can lose some"
              : "";
      String power =
          !limit.isEmpty() && leavesOutPowerLosses()
              ? " Power losses were not tested, and can lose records without fsync."
              : "";
      sentences.add(Sentence.of("No acknowledged record was found missing" + limit + "." + power));
    }
    sentences.addAll(sentences(metric -> !metric.countsLostRecords));
    return sentences;
  }

  /** Whether the table could suggest that a design without fsync is as safe as one with it. */
  private boolean leavesOutPowerLosses() {
    return tabled.stream().anyMatch(one -> one.design().flush() == Flush.NONE)
        && !run.hasPowerLosses();
  }

  private List<Sentence> sentences(Predicate<Metric> wanted) {
    List<Reading> listed =
        all.stream().filter(one -> wanted.test(one.metric()) && !isInTable(one)).toList();
    return Groups.by(listed, Reading::name).stream()
        .map(
            alike ->
                Sentence.list(alike.stream().map(this::mention).toList())
                    .between(alike.get(0).name() + ": ", "."))
        .toList();
  }

  private Sentence mention(Reading one) {
    Sentence value = one.metric().showsValues ? one.text().say(" on ") : new Sentence();
    return value.say(one.design().fullName(run.designs()));
  }
}

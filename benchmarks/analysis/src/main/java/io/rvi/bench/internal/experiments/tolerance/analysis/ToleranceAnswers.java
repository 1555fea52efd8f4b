package io.rvi.bench.internal.experiments.tolerance.analysis;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Contrast;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.MetricByBackend.Reading;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import io.rvi.spi.ReplicationProtocol;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Concludes how many replicas a number of failures takes, and charts what each cell survived. */
record ToleranceAnswers(ReportData data, Outline outline) {
  private static final String NAME = ToleranceFigures.NAME;
  private static final String CRASHES = "writes-resume.measured";
  private static final String LOSSES = "permanent-loss.measured";
  private static final String LOSSES_IN_SYNC = "permanent-loss-full.measured";
  private static final String COLOCATED = ColocatedColumns.METRIC + ".measured";
  private static final String RUN = "-P experiment=tolerance";

  void add() {
    warnings();
    MetricByBackend crashes = MetricByBackend.of(data, NAME, CRASHES);
    if (crashes.isEmpty()) {
      outline.unmeasured("Crashes and disk losses tolerated", RUN);
      concludeDisks(MetricByBackend.of(data, NAME, LOSSES));
      return;
    }

    Row first = crashes.rows().get(0);
    List<Row> rows =
        data.table().rows().stream()
            .filter(
                row ->
                    row.flush().equals(first.flush()) && row.recordBytes() == first.recordBytes())
            .toList();
    Sentence finding = survived(crashes);
    if (!concludeReplicas(rows, 2) && !concludeReplicas(rows, 1)) {
      Optional<Contrast> split = Contrast.of(crashes, 1);
      outline.conclude(
          Topic.CRASHES,
          split.map(one -> cause(one, ReplicationProtocol.IN_SYNC_SET)).orElse(Cause.NONE),
          new Sentence().append(finding).append(service(crashes)));
    }
    concludeDisks(crashes.with(NAME, LOSSES));
    chart(rows, finding);

    if (data.backends().stream().anyMatch(data::needsZooKeeper)
        && rows.stream().allMatch(row -> find(row, COLOCATED).isEmpty())) {
      outline.unmeasured(
          "Machine failures tolerated with ZooKeeper co-located",
          RUN + " -P colocatedReplicas=every");
    }
    if (crashes.with(NAME, LOSSES).isEmpty()
        && !data.backends().stream()
            .allMatch(name -> data.has(name, Cell.Trait.NO_OFFLINE_READING))) {
      outline.unmeasured("Disk losses tolerated", RUN);
    }
    if (data.lacksHigherMinIsr()) {
      outline.unmeasured(
          "Failures tolerated with a higher min ISR", RUN + " -P minInSync=1,majority");
    }
  }

  private Optional<CitedFigure> find(Row row, String metric) {
    return data.book().measured(NAME, row.cell(), metric);
  }

  /** Names backends together where they survived equally many crashes. */
  private Sentence survived(MetricByBackend crashes) {
    Sentence words = new Sentence();
    for (double count :
        crashes.all().stream()
            .map(Reading::value)
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList()) {
      MetricByBackend alike = crashes.where(one -> one.value() == count);
      words
          .separate("; ")
          .say(alike.subject("survives", "survive"))
          .show(alike.all().get(0).figure(), Figures.count((int) count, "crash", "crashes"));
    }
    return words.between("With " + crashes.replicas() + ", ", crashes.limits("trial"));
  }

  private void warnings() {
    warn(
        "Crash trials lost acknowledged records in ",
        row ->
            row.faults().lost() > 0
                || find(row, "colocated.lost.measured").map(Figures::value).orElse(0.0) > 0);
    warn("The failures tolerated differ from theory in ", this::contradictsTheory);
    warn(
        "The crashes tolerated are undecided in ",
        row ->
            row.faults().writesResume().undecided()
                || ColocatedColumns.of(data.book(), row).isUndecided());
  }

  private boolean contradictsTheory(Row row) {
    return ColocatedColumns.of(data.book(), row).contradicted().isPresent()
        || Stream.concat(
                Stream.of(row.faults().writesResume(), row.faults().permanentLoss()),
                Stream.ofNullable(row.faults().permanentLossFull()))
            .anyMatch(Tolerance::contradicted);
  }

  private void warn(String opening, Predicate<Row> condition) {
    String cells = Sentence.names(data.table().rows().stream().filter(condition).map(Row::cell));
    if (!cells.isEmpty()) {
      outline.warn(Sentence.of(opening + cells));
    }
  }

  /** A count that differs from theory cannot be put down to the protocol. */
  private Cause cause(Contrast split, ReplicationProtocol expectedHigh) {
    return Stream.concat(split.high().rows().stream(), split.low().rows().stream())
            .anyMatch(this::contradictsTheory)
        ? Cause.UNKNOWN
        : split.cause(expectedHigh);
  }

  /** Compares each backend's smallest cell that survived so many crashes, if all have one. */
  private boolean concludeReplicas(List<Row> rows, int need) {
    Map<String, Reading> smallest = new TreeMap<>();
    for (Row row : rows.stream().sorted(Comparator.comparingInt(Row::replicas)).toList()) {
      find(row, CRASHES)
          .filter(one -> Figures.value(one) >= need)
          .ifPresent(one -> smallest.putIfAbsent(row.backend(), new Reading(row, one)));
    }
    MetricByBackend all = new MetricByBackend(data, List.copyOf(smallest.values()));
    // A cell that survived more, or an undecided one, could hide a smaller cluster that suffices.
    if (!smallest.keySet().containsAll(data.backends())
        || all.all().stream().anyMatch(one -> one.value() > need)
        || all.rows().stream().anyMatch(row -> skipsSmaller(rows, row, need))
        || rows.stream().anyMatch(row -> row.faults().writesResume().undecided())) {
      return false;
    }

    int fewest = all.rows().stream().mapToInt(Row::replicas).min().orElseThrow();
    MetricByBackend few = all.where(one -> one.row().replicas() == fewest);
    MetricByBackend more = all.where(one -> one.row().replicas() > fewest);
    Sentence words =
        Sentence.of(few.subject("survives", "survive"))
            .show(few.all().get(0).figure(), Figures.count(need, "crash", "crashes"))
            .say(" on " + few.replicas());
    for (int replicas :
        more.rows().stream().mapToInt(Row::replicas).distinct().sorted().toArray()) {
      words.say(
          ", where "
              + more.where(one -> one.row().replicas() == replicas).subject("needs", "need")
              + replicas);
    }
    words.append(service(few));
    outline.conclude(
        Topic.CRASHES,
        more.isEmpty() ? Cause.NONE : cause(new Contrast(more, few), ReplicationProtocol.MAJORITY),
        words,
        Sentence.of(all.reservations("trial")));
    return true;
  }

  /** A majority of 2f + 2 replicas survives no more than one of 2f + 1, which may not have run. */
  private static boolean skipsSmaller(List<Row> rows, Row row, int need) {
    return row.replicas() > 2 * need + 1
        && rows.stream()
            .noneMatch(
                one -> one.backend().equals(row.backend()) && one.replicas() == row.replicas() - 1);
  }

  /** What the smaller cluster needs besides its replicas; may be empty. */
  private Sentence service(MetricByBackend cells) {
    String services =
        Sentence.names(
            cells.rows().stream()
                .map(row -> data.service(row.backend()))
                .filter(name -> !name.isEmpty()));
    Sentence words =
        Sentence.of(services.isEmpty() ? "" : ", given other machines for " + services);
    for (Reading one : cells.with(NAME, COLOCATED).all()) {
      words
          .say("; with ZooKeeper on the same machines, " + one.row().backend() + " survives ")
          .show(one.figure(), one.figure().bareText());
    }
    return words;
  }

  private void concludeDisks(MetricByBackend worst) {
    MetricByBackend inSync = worst.with(NAME, LOSSES_IN_SYNC);
    if (worst.isEmpty() || !inSync.rows().equals(worst.rows())) {
      return;
    }

    Optional<Contrast> split = Contrast.of(worst, 1);
    // Equal counts alone would suggest that the designs are equally durable.
    if (split.isEmpty()) {
      concludeRecovery(worst);
    }
    Sentence counts = new Sentence();
    for (int i = 0; i < worst.all().size(); i++) {
      CitedFigure full = inSync.all().get(i).figure();
      CitedFigure least = worst.all().get(i).figure();
      counts
          .separate("; ")
          .say(data.name(worst.rows().get(i)) + " survives ")
          .show(full, full.bareText())
          .say(" in sync and ")
          .show(least, least.bareText())
          .say(" at worst");
    }
    String opening =
        split
            .map(
                one ->
                    one.low().subject("risks", "risk")
                        + "more from disk losses than "
                        + one.high().names()
                        + " once replicas fall behind: with")
            .orElse("Disk losses: with");
    Sentence words = counts.between(opening + " " + worst.replicas() + ", ", "");
    outline.conclude(
        Topic.DISK_LOSS,
        split.map(one -> cause(one, ReplicationProtocol.MAJORITY)).orElse(Cause.NONE),
        words);
    if (split.isPresent()) {
      concludeRecovery(worst);
    }
  }

  /** Says who served again from the last disk, and how many copies each design waits for. */
  private void concludeRecovery(MetricByBackend cells) {
    MetricByBackend tried = cells.with(NAME, DiskRecovery.IN_SYNC.served());
    if (tried.isEmpty()) {
      return;
    }
    MetricByBackend served = tried.where(one -> one.value() > 0);
    MetricByBackend offline = tried.where(one -> one.value() == 0);
    Sentence words =
        Sentence.of(served.isEmpty() ? "" : served.names() + " served every record again");
    if (!offline.isEmpty()) {
      words
          .separate(", but ")
          .say(
              offline.names()
                  + (served.isEmpty() ? " did not serve every record again" : " did not"));
    }
    MetricByBackend losers =
        tried.with(NAME, DiskRecovery.IN_SYNC.lost()).where(one -> one.value() > 0);
    if (!losers.isEmpty()) {
      words.say(", and " + losers.names() + " served a log that lacked acknowledged records");
    }
    Sentence copies = tried.with("cost", CopyCost.AT_ACK).values();
    outline.conclude(
        Topic.DISK_LOSS,
        served.isEmpty() || offline.isEmpty()
            ? Cause.NONE
            : new Contrast(served, offline).cause(ReplicationProtocol.IN_SYNC_SET),
        words
            .between(
                "After all but one of " + tried.replicas() + " lost their disks, ",
                tried.limits("trial"))
            .append(copies.between("; in theory, a healthy cluster acknowledges with ", "")));
  }

  private void chart(List<Row> rows, Sentence finding) {
    BarPlot plot = new BarPlot(data.backends(), "Crashes survived");
    for (Row row : rows.stream().sorted(Comparator.comparingInt(Row::replicas)).toList()) {
      String group = Figures.count(row.replicas(), "replica", "replicas");
      String name = ConditionsText.join(row.backend(), data.minIsr(row));
      find(row, CRASHES).ifPresent(one -> plot.add(group, row.backend(), name, one));
      find(row, COLOCATED)
          .ifPresent(one -> plot.add(group + ", ZooKeeper co-located", row.backend(), name, one));
    }

    String conditions =
        data.services().isEmpty() ? "" : data.services() + " kept running unless co-located";
    outline.answer(
        Topic.CRASHES,
        "How many crashes does a cluster survive?",
        new ConditionsText(data)
            .chart(NAME, finding, "Crashes after which writes resumed", plot, "trial", conditions));
  }
}

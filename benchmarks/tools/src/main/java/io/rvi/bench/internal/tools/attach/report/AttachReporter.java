package io.rvi.bench.internal.tools.attach.report;

import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.LoadFinding;
import io.rvi.bench.experiment.RatePlan;
import io.rvi.bench.internal.documents.Columns;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.figures.description.DescribedFigure;
import io.rvi.bench.internal.judgements.RawCheck;
import io.rvi.bench.internal.tools.attach.report.AttachPlan.Fact;
import io.rvi.bench.internal.tools.attach.report.TargetFindings.Rung;
import io.rvi.bench.result.FigureId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reports the configuration of existing clusters, and what was measured on them. */
final class AttachReporter implements ExperimentReport {
  static final String LOST = "records.lost";
  static final String UNREAD = "records.unread";
  static final String INTACT = "records.intact";

  private static final String SOURCES =
      "Reported: the cluster said so. Declared: your files say so, or leave the client's default.";

  private static Columns<Measured> records() {
    Columns<Measured> c = new Columns<>(Measured::prefix);
    c.show("cluster", Measured::name);
    c.show("read back", one -> one.records(LoadFinding.Records::intact))
        .cite(INTACT, "records")
        .means("The acknowledged records of all loads that were read back intact.");
    c.show("lost", one -> one.records(LoadFinding.Records::lost))
        .cite(LOST, "records")
        .means("The acknowledged records of all loads that were missing or different.");
    c.show("removed by retention", one -> one.records(LoadFinding.Records::expired)).number();
    c.show("unreadable", one -> one.records(LoadFinding.Records::unread))
        .cite(UNREAD, "records")
        .means("The acknowledged records of all loads that could be neither read nor shown lost.");
    return c;
  }

  @Override
  public List<DescribedFigure> headlineFigures(RunData run) {
    List<Measured> targets = Measured.of(run);
    return Stream.of(
            new LatencyTables(targets).figures(),
            new SweepTables(targets).figures(),
            new StallTables(targets).headlineFigures(),
            records()
                .described(
                    targets, one -> one.trials(one.found().records().size()).load(any -> "")))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<DescribedFigure> figures(RunData run) {
    return new StallTables(Measured.of(run)).partitionFigures();
  }

  @Override
  public List<Section> tables(RunData run) {
    List<Measured> targets = Measured.of(run);
    if (targets.isEmpty()) {
      return List.of();
    }
    List<Section> sections = new ArrayList<>(List.of(facts(targets)));
    sections.addAll(new LatencyTables(targets).sections());
    sections.addAll(new SweepTables(targets).sections());
    sections.addAll(new StallTables(targets).sections());
    sections.add(records().section("Records", "All acknowledged records", targets, List.of()));
    sections.addAll(new StallTables(targets).supportingSections());
    return sections;
  }

  /** Every target has the same facts, in the same order. */
  private static Section facts(List<Measured> targets) {
    List<Fact> first = targets.get(0).target().facts();
    Columns<Integer> c = new Columns<>();
    c.show("fact", i -> first.get(i).name());
    targets.forEach(one -> c.show(one.name(), i -> words(one.target().facts().get(i))));
    List<Integer> rows = IntStream.range(0, first.size()).boxed().toList();
    String trips =
        Sentence.names(
            targets.stream()
                .map(
                    one ->
                        Figure.of(one.target().requestNs() / 1e6, "ms", 1).text()
                            + " on "
                            + one.name()));
    return c.section(
        "Clusters",
        "What is known of each cluster",
        rows,
        List.of(SOURCES, "From a cold client, a metadata request took " + trips + "."));
  }

  private static String words(Fact fact) {
    String source = fact.source().name().toLowerCase(Locale.ROOT);
    return fact.value().isEmpty() ? source : fact.value() + " (" + source + ")";
  }

  @Override
  public void check(RunData run, RawCheck check) {
    long leadInNs = run.plan().shape().warmUp().toNanos();
    for (Measured one : Measured.of(run)) {
      List<LoadFinding> loads = one.found().loads();
      for (int fork = 0; fork < loads.size(); fork++) {
        check.load(one.raw(fork, TargetFindings.LOAD), loads.get(fork), leadInNs);
        check.endToEnd(one.raw(fork, TargetFindings.LOAD), loads.get(fork), leadInNs);
      }
      for (Rung rung : one.found().sweep()) {
        RatePlan sweep = Objects.requireNonNull(one.plan().sweep());
        LoadFinding load = rung.load();
        if (load != null) {
          check.load(one.raw(0, Rung.file(rung.rate())), load, sweep.uncounted().toNanos());
        }
      }
    }
  }

  @Override
  public List<String> sources(FigureId id) {
    return id.experiment().equals(AttachAnalysis.NAME)
        ? List.of("raw/" + Pattern.quote(id.cell()) + "/.*")
        : List.of();
  }
}

package io.rvi.bench.report.internal.review;

import static io.rvi.bench.report.internal.review.Judgement.fails;
import static io.rvi.bench.report.internal.review.Judgement.meets;
import static io.rvi.bench.report.internal.review.Judgement.undecided;

import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.document.Block.Matrix;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Judgement.Change;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A cluster that the reader runs, as one bundle of {@code rvi attach} measured it. */
record ExistingCluster(Library library, Source source, String name) {
  static final String LIMIT =
      "An existing cluster is judged as it is deployed, whatever the scenario, and only under the load and the fault that you gave it.";

  private static final String LOST = "records.lost";
  private static final String P99 = "append.p99";
  private static final int TRIALS_MIN = 3;

  /** Each name once, from the preferred source that has it. */
  static List<ExistingCluster> of(Library library) {
    Map<String, ExistingCluster> byName = new LinkedHashMap<>();
    for (Source source : library.sources) {
      source
          .data()
          .book()
          .matching(source.experiment(Subject.EXISTING_CLUSTERS), LOST)
          .map(figure -> new ExistingCluster(library, source, figure.id().cell()))
          .forEach(one -> byName.putIfAbsent(one.name, one));
    }
    return List.copyOf(byName.values());
  }

  /** The figures of some clusters. */
  static Matrix table(List<ExistingCluster> clusters, Runs runs) {
    return new Matrix(
        "Existing clusters",
        Stream.of("Cluster", "Median", "p99", "Longest stall", "Lost", "Run")
            .map(Sentence::of)
            .toList(),
        clusters.stream()
            .map(
                one ->
                    List.of(
                        Sentence.of(one.name),
                        one.cell(one.figure("append.p50")),
                        one.cell(one.figure(P99)),
                        one.cell(one.stall()),
                        one.cell(one.figure(LOST)),
                        Sentence.of(runs.letter(one.source))))
            .toList());
  }

  private Sentence cell(Optional<CitedFigure> figure) {
    return figure.map(this::cite).orElseGet(() -> Sentence.of("not measured"));
  }

  private Sentence cite(CitedFigure figure) {
    return library.cite(source, figure, figure.shortText());
  }

  private Optional<CitedFigure> figure(String metric) {
    return source
        .data()
        .book()
        .measured(source.experiment(Subject.EXISTING_CLUSTERS), name, metric);
  }

  private Optional<CitedFigure> stall() {
    return figure("fault.stall.max").or(() -> figure("watch.stall.max"));
  }

  DesignRules rules() {
    Map<Need, Rule> rules = new EnumMap<>(Need.class);
    rules.put(Need.ZONE, unknown("the loss of a zone"));
    rules.put(Need.CRASHES, crashes());
    rules.put(Need.DISKS, unknown("disk losses"));
    rules.put(Need.POWER, unknown("a power loss"));
    rules.put(
        Need.STALL,
        stall()
            .map(this::stallLimit)
            .orElseGet(() -> TimeRules.missing("No stall of it was measured.", withFault())));
    rules.put(
        Need.P99,
        figure(P99)
            .map(this::p99Limit)
            .orElseGet(() -> TimeRules.missing("Its p99 was not measured.", again("the p99", ""))));
    Judgement standing =
        figure(LOST)
            .filter(lost -> Figures.value(lost) > 0)
            .map(lost -> fails(cite(lost).between("It lost ", " that it had acknowledged.")))
            .orElse(Judgement.SILENT);
    return new DesignRules(name + " (your cluster)", standing, rules);
  }

  private static Rule unknown(String failure) {
    return new Rule(Judgement.SILENT)
        .from(1, undecided(Sentence.of("rvi cannot tell whether it survives " + failure + ".")));
  }

  private Rule crashes() {
    Judgement untried =
        undecided(Sentence.of("No full run showed it writing with that many brokers down."))
            .or(withFault());
    Rule rule = new Rule(Judgement.SILENT).from(1, untried);
    figure("fault.replicas-lost")
        .filter(count -> Figures.value(count) > 0 && doubts(count).isEmpty())
        .ifPresent(
            count ->
                rule.from(
                        1,
                        meets(
                            library
                                .cite(
                                    source,
                                    count,
                                    Figures.count(
                                        (int) Figures.value(count), "replica", "replicas"))
                                .between(
                                    "It kept writing while your fault removed ",
                                    ", which this review takes for a crash.")))
                    .from(Figures.value(count) + 1, untried));
    return rule;
  }

  private List<String> doubts(CitedFigure figure) {
    List<String> doubts = new ArrayList<>(figure.marks().stream().map(Mark::label).toList());
    doubts.addAll(source.data().meanings().caveats(figure));
    return doubts;
  }

  private Rule p99Limit(CitedFigure p99) {
    List<String> doubts = doubts(p99);
    if (!Figures.hasInterval(p99)) {
      doubts.add("no interval");
    }
    boolean isPooled = source.data().book().pooling(List.of(p99)).isPresent();
    Sentence statement =
        library
            .cite(source, p99, Figures.withInterval(p99))
            .between("Its measured p99 of ", " at " + source.data().meanings().basis(p99).load());
    return limit(
        new TimeRules.Time(
            source, p99, "p99", statement, doubts, isPooled ? List.of("is pooled") : List.of()),
        again("the p99", ""));
  }

  /** Too few trials cannot admit a limit, but a stall that was seen rules out every lower one. */
  private Rule stallLimit(CitedFigure stall) {
    List<String> doubts = doubts(stall);
    boolean isSound = doubts.isEmpty();
    if (stall.forks() < TRIALS_MIN) {
      doubts.add("only " + Words.trials(stall.forks()));
    }
    Sentence statement = cite(stall).between("Its longest measured stall of ", "");
    Rule rule =
        limit(
            new TimeRules.Time(source, stall, "stall", statement, doubts, List.of()),
            again("the stalls", " -P outageTrials=" + TRIALS_MIN));
    return isSound
        ? rule.below(Figures.value(stall), fails(statement.between("", " is over the limit.")))
        : rule;
  }

  private static Rule limit(TimeRules.Time time, Change remedy) {
    return TimeRules.limit(time, remedy, remedy, new Sentence());
  }

  private static Change again(String what, String options) {
    return new Change(
        Change.Kind.RUN,
        "To measure " + what + " of ",
        " in full, run:",
        "./rvi attach targets.yaml" + options);
  }

  private static Change withFault() {
    return new Change(
        Change.Kind.RUN,
        "To crash brokers of ",
        ", give a fault that stops them and a heal that starts them, and run:",
        "./rvi attach targets.yaml");
  }
}

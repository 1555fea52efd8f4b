package io.rvi.bench.figure;

import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which figures of a run may be cited. Every table, chart, citation and review asks this
 * rule, for runs and for JMH benchmarks alike. A count needs only one trial. A time needs five
 * measurements on at least two clusters, warm JVMs of their own, spare CPU time, and all replicas.
 */
public record CitingRule(Meanings meanings, Rules rules, Qualifiers qualifiers, boolean isInvalid) {

  /** The minimum number of repetitions, forks or trials for a time to be citable. */
  public static final int MEASUREMENTS_MIN = 5;

  /**
   * The minimum number of clusters for a time to be citable. Trials on the same cluster share
   * random conditions, such as the placement of the leader and of threads.
   */
  public static final int CLUSTERS_MIN = 2;

  /** The units of times, and of the rates and ratios that follow from them. */
  private static final Set<String> TIMES = Set.of("ns", "us", "ms", "s", "records/s", "ops/s", "x");

  /** How a figure was measured, for a table that is printed before or without a bundle. */
  public record Setup(boolean isInvalid, boolean isPreview, boolean isInOneJvm, boolean isCold) {
    public static Setup validAndWarm(boolean isPreview, boolean isInOneJvm) {
      return new Setup(false, isPreview, isInOneJvm, false);
    }
  }

  /** Judges a figure of a bundle. */
  public Citing judge(CitedFigure figure) {
    Basis basis = meanings.basis(figure);
    boolean isSpeed = figure.value() != null && basis.has(Basis.Trait.SPEED);
    // Early bundles, and figures without marks of their own, have the marks as problems.
    Set<Mark> marks = EnumSet.noneOf(Mark.class);
    marks.addAll(figure.marks());
    meanings.problems().stream()
        .filter(problem -> problem.concerns(basis))
        .flatMap(problem -> Stream.ofNullable(problem.mark()))
        .forEach(marks::add);
    boolean isInOneJvm =
        basis.conditions().contains(Basis.ONE_JVM)
            || marks.contains(Mark.ONE_JVM)
            || qualifiers.marksOf(figure.id().cell()).contains(Mark.ONE_JVM);
    boolean hasColdJvms = qualifiers.coldJvms();
    Set<Uncitable> reasons =
        reasons(
            figure,
            marks,
            new Setup(isInvalid, isPreview(figure, basis), isInOneJvm, isSpeed && hasColdJvms));
    if (isSpeed && !hasColdJvms && !rules.marksFigures()) {
      reasons.add(Uncitable.UNVERIFIED_WARM_UP);
    }
    if (isSuperseded(basis.subject())) {
      reasons.add(Uncitable.SUPERSEDED);
    }
    return citing(
        figure.marks(), reasons, meanings.caveats(figure, one -> !isStated(one, reasons)));
  }

  /**
   * Whether a figure comes from a method that later runs replaced. A follower's power loss once
   * raced with the leader's crash, so chance decided what was lost.
   */
  private boolean isSuperseded(Basis.Subject subject) {
    return !rules.ordersFailures()
        && subject.part().equals(DurabilityEvent.ACKER_WITH_LAGGARDS.label());
  }

  /** Judges a figure that is in no bundle. */
  public static Citing judge(CitedFigure figure, Setup setup) {
    return citing(figure.marks(), reasons(figure, figure.marks(), setup), List.of());
  }

  /** Judges a time of which only the marks are known. */
  public static Citing judgeTime(List<Mark> marks) {
    Set<Uncitable> reasons = EnumSet.allOf(Uncitable.class);
    reasons.removeIf(reason -> marks.stream().noneMatch(reason::standsFor));
    return citing(marks, reasons, List.of());
  }

  private static Set<Uncitable> reasons(CitedFigure figure, Collection<Mark> marks, Setup setup) {
    boolean isTime = isTime(figure);
    // A count is never withheld, because it may be one of lost records. A marked percentage is a
    // share of a time. A sweep's sustained rate is never marked as starved, because the sweep looks
    // for the rate at which the CPUs run out.
    boolean followsTimes = isTime || (figure.value() != null && figure.unit().equals("%"));
    Set<Uncitable> reasons = EnumSet.noneOf(Uncitable.class);
    for (Uncitable reason : Uncitable.values()) {
      boolean applies =
          switch (reason) {
            case INVALID_RUN -> setup.isInvalid();
            case REPLICA_DROPPED, CPU_STARVED ->
                followsTimes && marks.stream().anyMatch(reason::standsFor);
            case PREVIEW -> isTime && setup.isPreview();
            case ONE_JVM -> isTime && setup.isInOneJvm();
            case COLD_JVMS -> setup.isCold();
            // Only bundles of earlier rules have these.
            case SUPERSEDED, UNVERIFIED_WARM_UP -> false;
          };
      if (applies) {
        reasons.add(reason);
      }
    }
    return reasons;
  }

  private static boolean isStated(Problem problem, Set<Uncitable> reasons) {
    return reasons.stream().anyMatch(reason -> reason.standsFor(problem.mark()))
        || (reasons.contains(Uncitable.PREVIEW) && Problem.onlyPreview(List.of(problem)));
  }

  private static Citing citing(List<Mark> marks, Set<Uncitable> reasons, List<String> caveats) {
    List<String> stated = reasons.stream().map(Uncitable::label).toList();
    return new Citing(
        Collections.unmodifiableSet(reasons),
        marks.stream()
            .filter(mark -> reasons.stream().noneMatch(reason -> reason.standsFor(mark)))
            .toList(),
        caveats.stream().filter(caveat -> !stated.contains(caveat)).toList());
  }

  /** Whether a sample is large enough to cite a time, and to give it an interval. */
  public static boolean isEnough(long measurements, long clusters) {
    return measurements >= MEASUREMENTS_MIN && clusters >= CLUSTERS_MIN;
  }

  /**
   * The fewest clusters that are {@linkplain #isEnough enough} if each has so many measurements.
   */
  public static int clustersNeeded(int measurementsEach) {
    int each = Math.max(1, measurementsEach);
    return Math.max(CLUSTERS_MIN, (MEASUREMENTS_MIN + each - 1) / each);
  }

  /** Whether a figure is a time, a rate or a ratio of those, as opposed to a count. */
  public static boolean isTime(CitedFigure figure) {
    return figure.value() != null && TIMES.contains(figure.unit());
  }

  /**
   * Whether a figure is a time with too small a sample. Measurements of an existing cluster are
   * exempt, because they can never cover more than that one cluster.
   */
  private static boolean isPreview(CitedFigure figure, Basis basis) {
    Sample sample = basis.sample();
    if (sample == null || !isTime(figure) || figure.id().experiment().equals("attach")) {
      return false;
    }
    // A baseline has no cluster, but each of its repetitions starts afresh, so count each one as a
    // separate cluster.
    return !isEnough(sample.size(), sample.clusters() == 0 ? sample.size() : sample.clusters());
  }
}

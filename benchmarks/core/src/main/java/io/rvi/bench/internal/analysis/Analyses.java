package io.rvi.bench.internal.analysis;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Prediction;
import io.rvi.bench.internal.figures.CellFilter;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.RunVerdict;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Function;

/**
 * The registered analyses. Their order determines the seeds of the steps, so register new analyses
 * last.
 */
public final class Analyses {
  private static final List<Registration> REGISTERED =
      ServiceLoader.load(Registration.class, Registration.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  private static final List<ExperimentAnalysis> ALL =
      REGISTERED.stream().map(Registration::analysis).toList();

  private Analyses() {}

  /** All analyses, in registration order. */
  public static List<ExperimentAnalysis> all() {
    return ALL;
  }

  /** Concatenates the lists that {@code part} returns for each analysis, in registration order. */
  public static <T> List<T> collect(Function<ExperimentAnalysis, List<T>> part) {
    return ALL.stream().map(part).flatMap(List::stream).toList();
  }

  /** The registrations of one type, in order. */
  public static <T extends Registration> List<T> registered(Class<T> type) {
    return REGISTERED.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** The name of the experiment that measures each subject of a design review. */
  public static Map<Subject, String> bySubject() {
    Map<Subject, String> names = new EnumMap<>(Subject.class);
    // The ids of JMH scores start with the command name "jmh", not with the name of an experiment.
    names.put(Subject.JMH, "jmh");
    ALL.forEach(one -> one.subject().ifPresent(subject -> names.putIfAbsent(subject, one.name())));
    return names;
  }

  /** What theory expects of the backends that declare a protocol. */
  public static List<Prediction> predictions(Plan plan) {
    Plan declared = CellFilter.plan(plan, Cell::declaresProtocol);
    return collect(experiment -> experiment.predictions(declared));
  }

  /**
   * Judges a run. {@code isFsyncFree} means that the run used fsync on an in-memory disk, where it
   * costs nothing.
   */
  public static RunVerdict judge(RunData run, String preset, boolean isFsyncFree) {
    RunVerdict verdict = RunVerdict.of(run, preset, isFsyncFree);
    all().forEach(experiment -> experiment.judge(run, verdict));
    return verdict;
  }
}

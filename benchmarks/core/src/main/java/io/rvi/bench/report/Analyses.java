package io.rvi.bench.report;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.verify.RunVerdict;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Function;

/** The analyses and experiments that {@code META-INF/services} lists. */
public final class Analyses {
  private static final List<Analysis> ALL =
      ServiceLoader.load(Analysis.class, Analysis.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  private Analyses() {}

  /** All analyses, in registration order. */
  public static List<Analysis> all() {
    return ALL;
  }

  /** Concatenates the lists that {@code part} returns for each analysis, in registration order. */
  public static <T> List<T> collect(Function<Analysis, List<T>> part) {
    return ALL.stream().map(part).flatMap(List::stream).toList();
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

package io.rvi.bench.run;

import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.report.Analyses;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The registered analyses that are experiments. Their order determines the seeds of the steps. */
public final class Experiments {
  private static final List<Experiment> ALL =
      Analyses.all().stream()
          .filter(Experiment.class::isInstance)
          .map(Experiment.class::cast)
          .toList();

  /**
   * The configuration key that selects experiments. Its default is the first two selectable
   * experiments.
   */
  public static final Setting<List<String>> KEY = key();

  private Experiments() {}

  /** All experiments, in registration order. */
  public static List<Experiment> all() {
    return ALL;
  }

  /**
   * Concatenates the lists that {@code part} returns for each experiment, in registration order.
   */
  public static <T> List<T> collect(Function<Experiment, List<T>> part) {
    return ALL.stream().map(part).flatMap(List::stream).toList();
  }

  /** The experiments that a value of {@link #KEY} selects, in registration order. */
  static List<Experiment> named(List<String> names) {
    return ALL.stream().filter(one -> names.contains(one.name())).toList();
  }

  /** All keys of a run in display order: the shared keys first, then those of each experiment. */
  public static List<Setting<?>> runKeys() {
    return Stream.of(RunKeys.shared(), List.<Setting<?>>of(KEY), collect(Experiment::keys))
        .flatMap(List::stream)
        .toList();
  }

  private static Setting<List<String>> key() {
    List<Experiment> offered = ALL.stream().filter(Experiment::isSelectable).toList();
    List<String> names = offered.stream().map(Experiment::name).toList();
    SettingType<String> name =
        new SettingType<>(
            "one of " + String.join(", ", names),
            text ->
                names.stream()
                    .filter(text::equalsIgnoreCase)
                    .findAny()
                    .orElseThrow(IllegalArgumentException::new),
            text -> text);
    return new Setting<>(
        "experiment",
        KeyChecks.listOf(name),
        String.join(", ", names.subList(0, 2)),
        offered.stream()
            .map(one -> one.name() + " (" + one.summary() + ")")
            .collect(Collectors.joining(", ", "Experiments to run: ", ".")),
        KeyChecks::validateList);
  }

  /** The experiment that planned a trial. */
  public static Experiment of(Trial trial) {
    return all().stream()
        .filter(one -> one.name().equals(trial.experiment()))
        .findFirst()
        .orElseThrow();
  }
}

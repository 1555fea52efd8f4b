package io.rvi.bench.analysis;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The data that a run recorded.
 *
 * @param plan the plan as a bundle gives it, which is without its steps
 * @param directory the directory of the run's bundle; null if only the plan and findings are known
 * @param checking the bundle that checks each file against its manifest before the file is read;
 *     null if files are not checked
 * @param cache the results of {@link #derived}
 */
public record RunData(
    Plan plan,
    Findings findings,
    @Nullable Path directory,
    @Nullable Bundle checking,
    Map<Class<?>, Object> cache) {
  /** Creates the data of a run with an empty cache. It is not thread-safe. */
  public RunData(Plan plan, Findings findings, @Nullable Path directory) {
    this(plan, findings, directory, null, new HashMap<>());
  }

  /**
   * Returns the run data of an existing bundle. See {@link #refusal} for how files that fail the
   * bundle's check are reported.
   */
  public static RunData of(Plan plan, Findings findings, Bundle bundle) {
    return new RunData(plan, findings, bundle.directory(), bundle, new HashMap<>());
  }

  /**
   * Returns a part of this run that uses the same files. If the part is the whole run, returns this
   * object, which keeps its cached results.
   */
  public RunData part(Plan ownPlan, Findings ownFindings) {
    return ownPlan.equals(plan) && ownFindings.equals(findings)
        ? this
        : new RunData(ownPlan, ownFindings, directory, checking, new HashMap<>());
  }

  /** Unwraps the exception that {@link #path} throws if a file fails the bundle's check. */
  public static BundleException refusal(UncheckedIOException e) {
    return e.getCause() instanceof BundleException refused
        ? refused
        : new BundleException(String.valueOf(e.getMessage()), e);
  }

  /**
   * Returns a value that is derived from the plan and findings. The value is cached, because
   * bootstrap intervals are slow to compute.
   */
  public <T> T derived(Class<T> type, BiFunction<Plan, Findings, T> derivation) {
    return type.cast(cache.computeIfAbsent(type, key -> derivation.apply(plan, findings)));
  }

  /** Like {@link #derived}, for the rows of a table. */
  public <T> List<T> rows(Class<T> type, BiFunction<Plan, Findings, List<T>> derivation) {
    List<?> rows =
        (List<?>) cache.computeIfAbsent(type.arrayType(), key -> derivation.apply(plan, findings));
    return rows.stream().map(type::cast).toList();
  }

  /** The decision table. */
  public DecisionTable table() {
    return derived(DecisionTable.class, DecisionTables::of);
  }

  /** Whether the bundle has a file, such as {@code config/faults.json}. */
  public boolean has(String file) {
    return directory != null && Files.exists(path(file));
  }

  /** Whether the bundle contains a directory at this path. */
  public boolean hasDirectory(String path) {
    return directory != null && Files.isDirectory(directory.resolve(path));
  }

  /**
   * Returns the path of a bundle file that is about to be read. If files are checked, this checks
   * the file first.
   */
  public Path path(String file) {
    if (checking != null) {
      try {
        checking.checkBeforeReading(file);
      } catch (BundleException e) {
        throw new UncheckedIOException(e);
      }
    }
    return Objects.requireNonNull(directory).resolve(file);
  }

  /** Reads a JSON file of the bundle, or returns empty if the file is absent. */
  public <T> Optional<T> read(String file, Class<T> type) {
    try {
      return has(file)
          ? Optional.of(RunFiles.read(Files.readString(path(file)), type))
          : Optional.empty();
    } catch (IOException e) {
      throw new IllegalArgumentException(file + ": cannot be read: " + e.getMessage(), e);
    }
  }

  /** The run's configuration; without keys if the run has no bundle. */
  public RecordedSettings settings() {
    return RecordedSettings.of(json(RecordedSettings.PATH));
  }

  /** Reads a JSON file of the bundle, or returns an empty object if the file is absent. */
  public JsonNode json(String file) {
    return read(file, JsonNode.class).orElseGet(Json::object);
  }

  /**
   * Returns the values that an experiment's trials stored with {@code TrialContext.store}, in plan
   * order.
   */
  public <T> List<T> stored(String experiment, Class<T> type) {
    return plan.extras().stream()
        .filter(trial -> trial.experiment().equals(experiment))
        .map(trial -> "raw/" + place(trial.cell().name(), trial.fork()) + experiment + ".json")
        .flatMap(file -> read(file, type).stream())
        .toList();
  }

  /**
   * Returns the directory for one repetition of a step, relative to {@code raw/} and with a
   * trailing slash.
   */
  public static String place(String step, int fork) {
    return String.format(Locale.ROOT, "%s/f%02d/", step, fork);
  }
}

package io.rvi.bench.config;

import io.rvi.api.Flush;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the key {@code deployments}, which limits each backend to the flush classes that it would
 * use in production.
 */
public final class FlushChoices {
  /** The choice of every flush class for every backend. */
  public static final String EVERY = "every";

  /** The choice of the designs that people deploy: a majority protocol runs only with fsync. */
  public static final String RECOMMENDED = "recommended";

  /**
   * The key {@code deployments}. The experiment {@code deployment} declares and validates it, and
   * other experiments read it too.
   */
  public static final Setting<List<String>> KEY =
      new Setting<>(
          "deployments",
          KeyChecks.listOf(KeyChecks.grammar("a design")),
          RECOMMENDED,
          "Which of the flush classes each backend runs: a list such as raft/group, kafka/none, or every,"
              + " or recommended, which gives Raft and other majority protocols only the classes with fsync."
              + " If you set flush, the default is every. A rate sweep runs a backend that is not listed only in the first class,"
              + " and the experiments slow and detection run only that class.",
          KeyChecks::validateList);

  private FlushChoices() {}

  /**
   * Rejects a choice that is not of the form {@code backend/flush}, such as {@code raft/group}. It
   * also rejects a choice by the user if the run does not include that combination of backend and
   * flush class.
   */
  public static void check(RunConfig config) {
    List<String> labels = config.grid().points().stream().map(FlushChoices::label).toList();
    for (String choice : choices(config)) {
      // A preset's choices are not checked, so that -P backend and -P flush can narrow the run.
      Optional<String> complaint = complaint(choice, labels);
      if (complaint.isPresent() && config.origin(KEY).isUsers()) {
        throw config.refusal(KEY, complaint.get());
      }
    }
  }

  /** Says what is wrong with a choice, given the run's designs in the form {@code raft/group}. */
  public static Optional<String> complaint(String choice, Collection<String> designs) {
    if (choice.equals(EVERY) || choice.equals(RECOMMENDED) || designs.contains(choice)) {
      return Optional.empty();
    }
    List<String> flushes = Stream.of(Flush.values()).map(FlushChoices::label).toList();
    String[] parts = choice.split("/", -1);
    return Optional.of(
        "\""
            + choice
            + "\" is not "
            + (parts.length == 2 && flushes.contains(parts[1])
                ? "in this run; add it to backend and flush, or drop it"
                : "backend/flush with a class among " + flushes));
  }

  /** Returns the points of a run's grid that the key selects. */
  public static List<Grid.Point> among(RunConfig config, List<Grid.Point> points) {
    List<String> choices = new ArrayList<>(choices(config));
    if (!config.origin(KEY).isUsers()) {
      choices.remove(RECOMMENDED);
    }
    boolean hasFlush = config.origin(CommonSettings.FLUSH).isUsers();
    return among(completed(choices, hasFlush), points, config::settingsOf);
  }

  /** Adds {@link #RECOMMENDED} for the unlisted backends, unless the user has set {@code flush}. */
  public static List<String> completed(List<String> choices, boolean hasFlush) {
    return hasFlush || choices.contains(EVERY)
        ? choices
        : Stream.concat(choices.stream(), Stream.of(RECOMMENDED)).distinct().toList();
  }

  /** Returns the points that remain if only the designs that the user wrote out count. */
  public static List<Grid.Point> amongUsers(RunConfig config, List<Grid.Point> points) {
    return config.origin(KEY).isUsers()
        ? among(choices(config), points, config::settingsOf)
        : points;
  }

  /**
   * Returns the points that the choices select. A backend without a chosen point keeps all of its
   * points, or its recommended ones if the choices include {@link #RECOMMENDED}.
   */
  public static List<Grid.Point> among(
      List<String> choices, List<Grid.Point> points, Function<String, Settings> settings) {
    List<Grid.Point> listed = narrow(points, point -> choices.contains(label(point)));
    return choices.contains(RECOMMENDED)
        ? narrow(
            listed,
            point ->
                choices.contains(label(point))
                    || isRecommended(point, settings.apply(point.backend())))
        : listed;
  }

  /** A majority protocol assumes that a node remembers what it acknowledged, so it needs fsync. */
  private static boolean isRecommended(Grid.Point point, Settings settings) {
    BackendSupport support = BackendSupport.of(point.backend());
    return point.flush() != Flush.NONE
        || support.lacks(Flush.GROUP).isPresent()
        || support.backend().protocol(settings) != ReplicationProtocol.MAJORITY;
  }

  private static List<Grid.Point> narrow(List<Grid.Point> points, Predicate<Grid.Point> isChosen) {
    Set<String> narrowed =
        points.stream().filter(isChosen).map(Grid.Point::backend).collect(Collectors.toSet());
    return points.stream()
        .filter(point -> isChosen.test(point) || !narrowed.contains(point.backend()))
        .toList();
  }

  /**
   * Returns the flush classes that the user chose for a backend and that are part of the run. If
   * there are none, returns only the run's first flush class that the backend has.
   */
  public static List<Flush> orFirst(RunConfig config, String backend) {
    // Ignore a preset's choices, which are meant only for that preset's own experiments.
    List<String> choices = config.origin(KEY).isUsers() ? choices(config) : List.of();
    List<Flush> chosen =
        config.grid().flushes().stream()
            .filter(flush -> choices.contains(backend + "/" + label(flush)))
            .toList();
    return chosen.isEmpty() ? List.of(first(config, backend)) : chosen;
  }

  /** Returns the run's first flush class that a backend has, or the very first if it has none. */
  private static Flush first(RunConfig config, String backend) {
    return BackendSupport.of(backend).among(config.grid().flushes()).stream()
        .findFirst()
        .orElse(config.grid().mainFlush());
  }

  private static List<String> choices(RunConfig config) {
    return config.value(KEY).stream().map(text -> text.strip().toLowerCase(Locale.ROOT)).toList();
  }

  private static String label(Flush flush) {
    return flush.name().toLowerCase(Locale.ROOT);
  }

  private static String label(Grid.Point point) {
    return point.backend() + "/" + label(point.flush());
  }
}

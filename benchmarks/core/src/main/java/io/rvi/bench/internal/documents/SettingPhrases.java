package io.rvi.bench.internal.documents;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.documents.Phrasebook.Phrase;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.stored.RecordedSettings;
import io.rvi.bench.internal.stored.RecordedSettings.Value;
import io.rvi.bench.lab.Lab;
import io.rvi.common.ProductParts;
import io.rvi.spi.LogBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Puts a run's settings into words. A key that is listed neither here nor in the {@code Phrasebook}
 * appears as {@code key=value} whenever it was set. This ensures that new keys and backend-specific
 * keys are always mentioned.
 */
public final class SettingPhrases {
  /**
   * The keys that select what is measured and how often. They need no phrase, because the table's
   * rows, columns and sample sizes show them.
   */
  private static final Set<String> IN_TABLE =
      Set.of(
          "backend",
          "replicas",
          "flush",
          "flushReplicas",
          "experiment",
          "repetitions",
          "latencyReplicas",
          "latencyRepetitions",
          "highRatePerSecond",
          "crashes",
          "minInSync",
          "colocatedReplicas",
          "outageTrials",
          "outageTrialsElsewhere",
          "outageReplicas",
          "outageFlush",
          "outageEvents",
          "outageEventsElsewhere",
          "outageMinorEvents",
          "slowDelays",
          "slowPause",
          "slowReplicas",
          "slowMatchedWindows",
          "rateReplicas",
          "rates",
          "rateSteps",
          "rateTime",
          "rateLatencyMax",
          "durabilityTrials",
          "durabilityReplicas",
          "durabilityFlush",
          "durabilityEvents",
          "detectionTimes",
          "detectionPauses",
          "detectionKills",
          "deployments",
          "deploymentTrials",
          "roundTrips",
          "distanceFollower",
          "distanceMatchedWindows");

  /**
   * The keys that need no phrase because the run's conditions already state their effective value.
   * That value can differ from the configured one.
   */
  private static final Set<String> AS_IN_EFFECT =
      Set.of(
          "recordBytes",
          "ratePerSecond",
          "outageRatePerSecond",
          "partitions",
          "producers",
          "consumers",
          "topology",
          "latencyInOneJvm",
          "fsyncDelay",
          "failureDetection",
          "allow");

  /**
   * The keys that do not affect the figures themselves. The key {@code preset} only sets other
   * keys, and {@code jmh} adds a separate result. The remaining three are paths, and the run's
   * conditions describe the disk and the backends instead of their paths.
   */
  private static final Set<String> WITHOUT_EFFECT =
      Set.of("preset", "jmh", "backendPath", "output", "work");

  /**
   * The prefix of JMH's parameters and options. They need no phrase, because the notes of a JMH
   * table name them.
   */
  private static final String JMH_PREFIX = "jmh.";

  private static final String EXPERIMENT = "experiment";

  static final Phrasebook BOOK = Phrasebook.registered();

  private final RecordedSettings settings;
  private final List<String> backends;

  /** The settings of a run with these backends. */
  public SettingPhrases(RecordedSettings settings, List<String> backends) {
    this.settings = settings;
    this.backends = List.copyOf(backends);
  }

  /** The settings that apply to all backends. */
  public List<String> shared() {
    List<String> phrases = new ArrayList<>();
    if (settings.text("warmupMax").filter(SettingPhrases::isZero).isPresent()
        && ran(BOOK.withLoads())) {
      phrases.add("a fixed warm-up");
    }
    BOOK.phrases()
        .forEach(
            (key, phrase) ->
                settings.values().stream()
                    .filter(fact -> fact.key().equals(key) && isStated(fact, phrase))
                    .forEach(fact -> phrases.add(words(phrase).replace("#", fact.text()))));
    set()
        .filter(fact -> !isListed(fact.key()))
        .filter(fact -> backends.stream().noneMatch(name -> fact.key().startsWith(name + ".")))
        .forEach(fact -> phrases.add(fact.key() + "=" + fact.text()));
    return phrases;
  }

  /**
   * The keys that were set for one backend. Min ISR is omitted, because the backend's column
   * heading shows it. If the backend's product has several parts, the keys that do not name their
   * part come first, as one phrase that does.
   */
  public List<String> of(String backend) {
    String prefix = backend + ".";
    Map<String, List<String>> byPart = new TreeMap<>();
    List<String> others = new ArrayList<>();
    for (Value fact : set().filter(one -> one.key().startsWith(prefix)).toList()) {
      String key = fact.key().substring(prefix.length());
      if (!key.equals(Cell.MIN_IN_SYNC)) {
        recipient(backend, key)
            .map(part -> byPart.computeIfAbsent(part, any -> new ArrayList<>()))
            .orElse(others)
            .add(key + "=" + fact.text());
      }
    }
    List<String> phrases = new ArrayList<>();
    byPart.forEach((part, keys) -> phrases.add(Sentence.names(keys.stream()) + " on " + part));
    phrases.addAll(others);
    return phrases;
  }

  private static Optional<String> recipient(String backend, String key) {
    for (LogBackend one : Lab.backends()) {
      if (one.name().equals(backend) && one instanceof ProductParts parts) {
        return parts.recipient(key);
      }
    }
    return Optional.empty();
  }

  private Stream<Value> set() {
    return settings.values().stream().filter(fact -> fact.isSet());
  }

  private static boolean isListed(String key) {
    return key.startsWith(JMH_PREFIX)
        || key.equals(Cell.MIN_IN_SYNC)
        || Stream.of(BOOK.phrases().keySet(), IN_TABLE, AS_IN_EFFECT, WITHOUT_EFFECT)
            .anyMatch(keys -> keys.contains(key));
  }

  private boolean isStated(Value fact, Phrase phrase) {
    boolean isWanted =
        switch (phrase.when()) {
          case ALWAYS -> settings.text(EXPERIMENT).isPresent() || fact.isUsers();
          case SET -> fact.isSet();
          case SET_BY_USER -> fact.isUsers();
        };
    boolean isNeutral =
        fact.text().equals(phrase.neutral()) || (isZero(phrase.neutral()) && isZero(fact.text()));
    return isWanted && !isNeutral && ran(phrase.experiments());
  }

  private String words(Phrase phrase) {
    boolean affectsAll =
        settings
            .text(EXPERIMENT)
            .filter(list -> phrase.experiments().containsAll(List.of(list.split("\\s*,\\s*", -1))))
            .isPresent();
    return phrase.words().replaceAll("\\[(.*)]", affectsAll ? "" : "$1");
  }

  private static boolean isZero(String value) {
    return value.matches("0[a-z]*");
  }

  /**
   * Whether the run included any of these experiments. An empty list stands for all experiments.
   * The result is always true for a run on existing clusters, because such a run selects no
   * experiments.
   */
  private boolean ran(List<String> experiments) {
    return experiments.isEmpty()
        || settings
            .text(EXPERIMENT)
            .map(list -> Stream.of(list.split("\\s*,\\s*", -1)).anyMatch(experiments::contains))
            .orElse(true);
  }
}

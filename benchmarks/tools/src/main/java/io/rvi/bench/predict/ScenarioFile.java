package io.rvi.bench.predict;

import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.GivenValues;
import io.rvi.bench.config.Input;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.KeyNames;
import io.rvi.bench.config.KeyReader;
import io.rvi.bench.config.Lifetimes;
import io.rvi.bench.config.Origin;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.Quantiles;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.model.DelayDistribution;
import io.rvi.bench.model.QuorumKeys;
import io.rvi.bench.model.Scenario;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of {@code rvi predict}, read from a YAML file.
 *
 * @param replicas the replica counts to predict for
 * @param scenario all other conditions
 * @param effective the value of every key, including defaults, sorted by key
 * @param assumed the keys that the file does not set, each with its assumed value
 * @param assumedLimits the resources (leader, link or disk) whose capacity is assumed because the
 *     file does not give it
 * @param deployment the keys that only a run's reader knows, such as the backends and the p99 limit
 */
public record ScenarioFile(
    List<Integer> replicas,
    Scenario scenario,
    Map<String, String> effective,
    List<String> assumed,
    List<String> assumedLimits,
    Deployment deployment) {
  private static final String MAJORITY = CellKeys.MAJORITY;
  private static final String ROUND_TRIP = CellKeys.ROUND_TRIP.key();
  private static final String FSYNC = FsyncDelay.KEY.key();

  /** The names under which the JSON output lists these keys. A file may use them too. */
  private static final Map<String, String> JSON_NAMES =
      Map.of(ROUND_TRIP, "linkRtt", FSYNC, "fsync", Cell.MIN_IN_SYNC, "minInSync");

  private static final int ASSUMED_HEADROOM = 10;

  private static final Setting<List<Integer>> REPLICAS =
      new Setting<>(
          "replicas",
          KeyChecks.listOf(SettingType.INT),
          "1, 2, 3, 5",
          "Replica counts, 1 to 9.",
          counts ->
              counts.stream().allMatch(count -> count >= 1 && count <= 9) ? "" : "must be 1 to 9");
  private static final Setting<String> MIN_IN_SYNC =
      new Setting<>(
          Cell.MIN_IN_SYNC,
          SettingType.NAME,
          "1",
          "min.insync.replicas of ISR: a number, or majority.",
          text ->
              text.equals(MAJORITY) || text.matches("[1-9]") ? "" : "must be 1 to 9, or majority");
  private static final Setting<Double> RATE =
      number("ratePerSecond", "1000", "Appends a second.", 1e-6, 1e9);
  private static final Setting<Integer> RECORD_BYTES =
      new Setting<>(
          "recordBytes",
          SettingType.BYTES,
          "1KiB",
          "Payload of a record.",
          value -> value < 1 ? "must be at least 1B" : "");
  private static final Setting<Scenario.Persistence> FLUSH =
      Setting.of(
          "flush",
          SettingType.oneOf(Scenario.Persistence.class),
          "none",
          "Flush class: none, group or each.");
  private static final Setting<Duration> CLIENT_RTT =
      duration("clientRtt", "200us", "Round trip between client and leader.");
  private static final Setting<Duration> SERVICE =
      duration("leaderService", "50us", "The leader's processing time per record.");
  private static final Setting<Long> LINK_RATE =
      new Setting<>(
          "linkBytesPerSecond",
          SettingType.LARGE_BYTES,
          "1GiB",
          "Bytes a second of the leader's outgoing link.",
          value -> value < 1 ? "must be at least 1B" : "");
  private static final Setting<Boolean> PIPELINED =
      Setting.of(
          "isrFetchPipelined",
          SettingType.BOOLEAN,
          "false",
          "Whether an ISR follower keeps several fetches in flight.");
  private static final Setting<Duration> MTTF =
      duration("mttf", "1000h", "Mean time to failure of a node.");
  private static final Setting<Duration> MTTR =
      duration("mttr", "1h", "Mean time to its repair, catching up included.");
  private static final Setting<Double> COMMON =
      number("commonShare", "0.01", "Share of failures that hit all nodes at once.", 0, 1);
  private static final Setting<Duration> COMMON_MTTR =
      duration("commonMttr", "1h", "Mean time to repair such a failure.");
  private static final Setting<Duration> CRASHES =
      duration("crashInterval", "720h", "Mean time between crashes of one node.");
  private static final Setting<Duration> DETECTION =
      duration("failureDetection", "600ms", "Mean time from a crash to its detection.");
  private static final Setting<Duration> ELECTION =
      duration("election", "100ms", "From detection to the first acknowledgement.");

  private static final Setting<Integer> ZOOKEEPERS =
      KeyChecks.range("zookeeperServers", 3, 1, 9, "Servers of ISR's ZooKeeper.");

  private static final Setting<Duration> DISK_MTTF =
      duration("diskMttf", "438000h", "Mean time to the permanent loss of a copy.");
  private static final Setting<Duration> DISK_REPAIR =
      duration("diskRepair", "6h", "Mean time to its replacement by a full copy.");
  private static final Setting<Duration> PAGE_CACHE =
      duration("pageCacheAge", "30s", "How long writes stay only in memory without fsync.");

  private static final List<Setting<?>> KEYS = keys();

  public ScenarioFile {
    replicas = List.copyOf(replicas);
    effective = Collections.unmodifiableMap(new TreeMap<>(effective));
    assumed = List.copyOf(assumed);
    assumedLimits = List.copyOf(assumedLimits);
  }

  /**
   * Reads a scenario. It passes {@code notes} a line about keys that have no effect or that
   * conflict with each other.
   */
  public static ScenarioFile read(Path file, KeyReader reader, Consumer<String> notes) {
    List<Input> all = Input.of(ConfigFile.read(file));
    // Only a run's reader knows how a backend's own min ISR combines with the shared one.
    boolean hasOwnMinInSync = all.stream().anyMatch(ScenarioFile::isMinInSyncOfBackend);
    Map<Boolean, List<Input>> byReader =
        all.stream()
            .collect(
                Collectors.partitioningBy(
                    one -> isOfRun(one, reader) || (hasOwnMinInSync && isMinInSync(one))));
    List<Input> ofRun = Objects.requireNonNull(byReader.get(true));
    GivenValues given = ownValues(Objects.requireNonNull(byReader.get(false)));
    Deployment deployment =
        ofRun.isEmpty()
            ? Deployment.UNKNOWN
            : Deployment.read(reader, new ConfigSources(null, Map.of(), List.of()), ofRun, notes);
    try {
      boolean isRunsFile = !ofRun.isEmpty() || all.stream().anyMatch(ScenarioFile::isMinInSync);
      ScenarioFile read = of(given.texts(), deployment, isRunsFile);
      List<Deviation> unused = new ArrayList<>();
      for (Input input : ofRun) {
        read.whyUnused(input.key())
            .ifPresent(why -> unused.add(Deviation.unused(input.key(), input.origin(), why)));
      }
      given
          .values()
          .forEach(
              (key, value) ->
                  read.whyUnused(key)
                      .ifPresent(why -> unused.add(Deviation.unused(key, value.origin(), why))));
      Deviation.notes(unused).forEach(notes);
      if (read.outlastsDetection()) {
        notes.accept(
            "roundTrip is too long for failureDetection, so healthy nodes would be taken for failed."
                + " The predicted downtime omits those failovers; raise failureDetection to at least"
                + " four round trips");
      }
      return read;
    } catch (SettingException e) {
      if (e.key().equals(MIN_IN_SYNC.key()) && !deployment.minInSync().isEmpty()) {
        throw deployment.minInSyncRefusal(e.complaint());
      }
      Origin origin =
          given.values().entrySet().stream()
              .filter(entry -> entry.getKey().startsWith(e.key()))
              .map(entry -> entry.getValue().origin())
              .findFirst()
              .orElse(new Origin(Origin.Kind.FILE, file.toString()));
      throw new ConfigException(Problems.at(e.key(), origin) + e.complaint());
    }
  }

  private static GivenValues ownValues(List<Input> typed) {
    List<Input> inputs = typed.stream().map(ScenarioFile::withStandardKey).toList();
    List<Setting<?>> quantiles =
        inputs.stream()
            .map(Input::key)
            .filter(Quantiles.KEY.asMatchPredicate())
            .distinct()
            .<Setting<?>>map(key -> duration(key, "1ms", ""))
            .toList();
    Problems problems = new Problems();
    String known = KEYS.stream().map(Setting::key).collect(Collectors.joining(", ", "known: ", ""));
    GivenValues given =
        new GivenValues(new KeyNames().add("", KEYS).add("", quantiles), inputs, problems, known);
    problems.throwIfAny();
    return given;
  }

  /**
   * Returns the names of the capacity limits (disk, leader, link) whose keys match the predicate.
   */
  private static List<String> limits(Predicate<String> isAssumed) {
    return Map.of("leader", SERVICE, "link", LINK_RATE, "disk", median(FSYNC)).entrySet().stream()
        .filter(limit -> isAssumed.test(limit.getValue().key()))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /**
   * Whether the round trip is too long for failure detection. As in a run, four median round trips
   * must fit into the detection time. The p99 round trip must fit too.
   */
  private boolean outlastsDetection() {
    DelayDistribution trip = scenario.delays().linkRtt();
    return Collections.max(replicas) > 1
        && Math.max(4 * trip.quantile(0.5), trip.quantile(0.99)) > scenario.failures().detection();
  }

  private Optional<String> whyUnused(String key) {
    String name = key.split("\\.", 2)[0];
    boolean isSynced = scenario.load().persistence() != Scenario.Persistence.NONE;
    if (name.equals(FSYNC) && !isSynced) {
      return Optional.of("flush is none, not group or each");
    }
    if (name.equals(PAGE_CACHE.key()) && isSynced) {
      return Optional.of("flush is not none");
    }
    if (name.equals(COMMON_MTTR.key()) && scenario.failures().commonShare() == 0) {
      return Optional.of("commonShare is 0");
    }
    boolean needsFollowers =
        name.equals(ROUND_TRIP)
            || Stream.of(LINK_RATE, RECORD_BYTES, PIPELINED, CRASHES, DETECTION, ELECTION)
                .anyMatch(setting -> setting.key().equals(name));
    return needsFollowers && replicas.equals(List.of(1))
        ? Optional.of("a single replica has no links and no failover")
        : Optional.empty();
  }

  /** Whether a key is left to a run's reader: a run has it, and the model has no wider form. */
  private static boolean isOfRun(Input input, KeyReader reader) {
    if (isMinInSyncOfBackend(input)) {
      return true;
    }
    Problems reportedByReader = new Problems();
    String key = CellKeys.asRoundTrip(input, reportedByReader).key();
    return new KeyNames().add("", KEYS).find(withStandardKey(input).key()).isEmpty()
        ? new KeyNames().add("", reader.runKeys()).find(key).isPresent()
        : new KeyNames()
            .add("", List.of(CellKeys.ROUND_TRIP, FsyncDelay.KEY))
            .find(key)
            .isPresent();
  }

  private static boolean isMinInSync(Input input) {
    return new KeyNames().add("", List.of(MIN_IN_SYNC)).hasFullKey(input.key());
  }

  private static boolean isMinInSyncOfBackend(Input input) {
    return new KeyNames()
        .add("isr.", List.of(MIN_IN_SYNC))
        .add("kafka.", List.of(MIN_IN_SYNC))
        .hasFullKey(input.key());
  }

  /**
   * Normalizes a key. A single value of a delay is taken as its median, which makes the delay
   * constant because sigma defaults to 0. The suffixes min and max become p0 and p100.
   */
  private static Input withStandardKey(Input input) {
    String key =
        input
            .key()
            .toLowerCase(Locale.ROOT)
            .replaceFirst("^(link[-_]?rtt|round[-_]?trip)", ROUND_TRIP)
            .replaceFirst("^fsync([-_]?delay)?", FSYNC)
            .replaceFirst("\\.min(imum)?$", ".p0")
            .replaceFirst("\\.max(imum)?$", ".p100");
    if (key.equals(ROUND_TRIP) || key.equals(FSYNC)) {
      return input.withKey(key + ".median");
    }
    if (key.matches("min[-_. ]?in[-_. ]?sync")) {
      return input.withKey(Cell.MIN_IN_SYNC);
    }
    return key.startsWith(ROUND_TRIP + ".") || key.startsWith(FSYNC + ".")
        ? input.withKey(key)
        : input;
  }

  /** Returns a key, or a text that starts with one, under the name that the JSON output has. */
  public static String inJson(String text) {
    return JSON_NAMES.entrySet().stream()
        .filter(name -> text.startsWith(name.getKey()))
        .map(name -> name.getValue() + text.substring(name.getKey().length()))
        .findFirst()
        .orElse(text);
  }

  /** Adds the delays and min ISR that a run's reader took. Each may be given in only one form. */
  private static Map<String, String> withRunsValues(
      Map<String, String> texts, Deployment deployment) {
    Map<String, String> all = new TreeMap<>(texts);
    Consumer<Setting<String>> add =
        key -> {
          if (texts.keySet().stream().anyMatch(other -> other.startsWith(key.key() + "."))) {
            throw deployment.refusal(key, "is given in two forms; remove one");
          }
          all.put(key.key(), deployment.value(key).orElseThrow());
        };
    deployment.roundTrip().ifPresent(any -> add.accept(CellKeys.ROUND_TRIP));
    deployment.fsync().ifPresent(any -> add.accept(FsyncDelay.KEY));
    List<Integer> minInSync = deployment.minInSync();
    if (minInSync.size() > 1) {
      throw deployment.minInSyncRefusal("takes one value; give one");
    }
    if (!minInSync.isEmpty() && all.put(MIN_IN_SYNC.key(), "" + minInSync.get(0)) != null) {
      throw deployment.minInSyncRefusal("is given in two forms; remove one");
    }
    return all;
  }

  private static ScenarioFile of(
      Map<String, String> own, Deployment deployment, boolean isRunsFile) {
    Map<String, String> texts = withRunsValues(own, deployment);
    Map<String, String> plain = new TreeMap<>(texts);
    Map<Setting<?>, String> otherDefaults = new HashMap<>();
    if (isRunsFile) {
      // A run syncs by default, and the file must mean the same to every command.
      otherDefaults.put(FLUSH, RunKeys.FLUSH.defaultText());
      plain.putIfAbsent(FLUSH.key(), RunKeys.FLUSH.defaultText());
    }
    plain
        .keySet()
        .removeIf(
            key ->
                Quantiles.KEY.matcher(key).matches()
                    || key.equals(ROUND_TRIP)
                    || key.equals(FSYNC));
    Settings given = Settings.resolve(KEYS, plain);
    List<Integer> replicas = given.get(REPLICAS).stream().sorted().distinct().toList();
    Optional<Integer> min =
        Optional.of(given.get(MIN_IN_SYNC)).filter(m -> !m.equals(MAJORITY)).map(Integer::valueOf);
    if (min.isPresent() && min.get() > replicas.get(0)) {
      throw new SettingException(
          MIN_IN_SYNC.key(),
          min.get() + " exceeds replicas " + replicas.get(0) + "; lower it or drop that count");
    }
    // Resolve the quorum sizes only to validate them. An error here can still name the file and
    // line.
    replicas.forEach(count -> QuorumKeys.resolve(plain, count));
    // A capacity that the file omits must not limit the load, so its default grows with the rate.
    double ampleRate = ASSUMED_HEADROOM * given.get(RATE);
    double service = seconds(given, SERVICE);
    double linkRate = given.get(LINK_RATE).doubleValue();
    double ampleLinkRate = ampleRate * given.get(RECORD_BYTES) * (Collections.max(replicas) - 1);
    if (!given.isSet(SERVICE) && service > 1 / ampleRate) {
      service = 1 / ampleRate;
      otherDefaults.put(SERVICE, String.format(Locale.ROOT, "%.3fus", service * 1e6));
    }
    if (!given.isSet(LINK_RATE) && linkRate < ampleLinkRate) {
      linkRate = ampleLinkRate;
      otherDefaults.put(LINK_RATE, Math.round(linkRate) + "B");
    }
    Scenario scenario =
        new Scenario(
            min,
            new Scenario.Load(given.get(RATE), given.get(RECORD_BYTES), given.get(FLUSH)),
            new Scenario.Delays(
                seconds(given, CLIENT_RTT),
                service,
                deployment.roundTrip().orElseGet(() -> delay(ROUND_TRIP, given, texts)),
                linkRate,
                deployment.fsync().orElseGet(() -> delay(FSYNC, given, texts)),
                given.get(PIPELINED)),
            failures(given));
    return withDefaults(replicas, scenario, texts, otherDefaults, deployment);
  }

  private static ScenarioFile withDefaults(
      List<Integer> replicas,
      Scenario scenario,
      Map<String, String> texts,
      Map<Setting<?>, String> otherDefaults,
      Deployment deployment) {
    Map<String, String> effective = new TreeMap<>(texts);
    List<String> assumed = new ArrayList<>();
    Set<String> defaults = new HashSet<>();
    for (Setting<?> key : KEYS) {
      boolean isReplaced =
          texts.keySet().stream().anyMatch(text -> replaces(text, key.key()))
              || texts.containsKey(key.key());
      if (!isReplaced) {
        String text = otherDefaults.getOrDefault(key, key.defaultText());
        assumed.add(key.key() + " " + text);
        defaults.add(key.key());
        effective.put(key.key(), text);
      }
    }
    for (String name : List.of(ROUND_TRIP, FSYNC)) {
      Quantiles.of(name, texts).map(Quantiles::assumed).ifPresent(assumed::addAll);
    }
    return new ScenarioFile(
        replicas, scenario, effective, assumed, limits(defaults::contains), deployment);
  }

  /**
   * Whether {@code text} is the same delay as {@code key}, or a quantile of it, and so replaces
   * that delay's median or spread.
   */
  private static boolean replaces(String text, String key) {
    Matcher quantile = Quantiles.KEY.matcher(text);
    return key.startsWith((quantile.matches() ? quantile.group(1) : text) + ".");
  }

  private static Scenario.Failures failures(Settings given) {
    return new Scenario.Failures(
        seconds(given, MTTF),
        seconds(given, MTTR),
        given.get(COMMON),
        seconds(given, COMMON_MTTR),
        seconds(given, CRASHES),
        seconds(given, DETECTION),
        seconds(given, ELECTION),
        given.get(ZOOKEEPERS),
        seconds(given, DISK_MTTF),
        seconds(given, DISK_REPAIR),
        seconds(given, PAGE_CACHE));
  }

  /**
   * Builds a delay from its quantiles if any are given. Otherwise the delay is lognormal or
   * constant.
   */
  private static DelayDistribution delay(String name, Settings given, Map<String, String> texts) {
    Optional<Quantiles> quantiles = Quantiles.of(name, texts);
    if (quantiles.isPresent()) {
      return quantiles.get().delay();
    }
    double median = seconds(given, median(name));
    double sigma = given.get(sigma(name));
    return sigma == 0 ? u -> median : DelayDistribution.logNormal(median, sigma);
  }

  private static Setting<Duration> median(String name) {
    String expected = "a duration with its unit, or a distribution like {median: 4ms, sigma: 0.5}";
    return new Setting<>(
        name + ".median",
        new SettingType<>(expected, Lifetimes.TYPE.reader(), Lifetimes.TYPE.writer()),
        name.equals(FSYNC) ? "1ms" : "500us",
        "The median of the delay.",
        CLIENT_RTT.check());
  }

  private static Setting<Double> sigma(String name) {
    return number(name + ".sigma", "0", "Standard deviation of its logarithm; 0: constant.", 0, 5);
  }

  private static Setting<Double> number(
      String key, String text, String meaning, double least, double most) {
    return new Setting<>(
        key,
        SettingType.DECIMAL,
        text,
        meaning,
        value -> value >= least && value <= most ? "" : "must be " + least + " to " + most);
  }

  private static Setting<Duration> duration(String key, String text, String meaning) {
    return new Setting<>(
        key, Lifetimes.TYPE, text, meaning, value -> value.isZero() ? "must be above 0" : "");
  }

  private static double seconds(Settings given, Setting<Duration> setting) {
    return Lifetimes.seconds(given.get(setting));
  }

  private static List<Setting<?>> keys() {
    return List.of(
        REPLICAS,
        MIN_IN_SYNC,
        QuorumKeys.WRITE,
        QuorumKeys.ELECTION,
        QuorumKeys.WITNESSES,
        RATE,
        RECORD_BYTES,
        FLUSH,
        CLIENT_RTT,
        SERVICE,
        median(ROUND_TRIP),
        sigma(ROUND_TRIP),
        LINK_RATE,
        PIPELINED,
        median(FSYNC),
        sigma(FSYNC),
        MTTF,
        MTTR,
        COMMON,
        COMMON_MTTR,
        CRASHES,
        DETECTION,
        ELECTION,
        ZOOKEEPERS,
        DISK_MTTF,
        DISK_REPAIR,
        PAGE_CACHE);
  }
}

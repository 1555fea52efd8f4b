package io.rvi.bench.upgrade;

import static io.rvi.bench.upgrade.LegacyIds.FAULTS;
import static io.rvi.bench.upgrade.LegacyIds.OPEN_LOOP;
import static io.rvi.bench.upgrade.LegacyIds.group;
import static io.rvi.bench.upgrade.LegacyIds.isBaseline;
import static io.rvi.bench.upgrade.LegacyIds.isCount;
import static io.rvi.bench.upgrade.LegacyIds.isDeployedFailure;
import static io.rvi.bench.upgrade.LegacyIds.isMatched;
import static io.rvi.bench.upgrade.LegacyIds.isMeasured;
import static io.rvi.bench.upgrade.LegacyIds.isOfFaults;
import static io.rvi.bench.upgrade.LegacyIds.isOfLoad;
import static io.rvi.bench.upgrade.LegacyIds.isOutageTrial;
import static io.rvi.bench.upgrade.LegacyIds.isSpeed;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.StoredBasis;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Sample;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Infers the basis of a figure (how it was measured) for older bundles, which do not store it. The
 * sources are the figure's id, unit and note, and the bundle's plan and other files.
 */
final class LegacyBases {

  /** The bundle files that this class reads. */
  static final List<String> FILES =
      List.of(
          "plan.json",
          "config/resolved.json",
          "config/parity.json",
          "env/environment.json",
          "raw/findings.json");

  /** If a cell has more settings than this, they are counted instead of listed. */
  private static final int SETTINGS_MAX = 2;

  private final JsonNode plan;
  private final List<JsonNode> plannedCells;
  private final JsonNode config;
  private final boolean sharesKernel;
  private final boolean isCold;
  private final JsonNode parity;
  private final JsonNode findings;
  private final Map<FigureId, CitedFigure> figures = new HashMap<>();

  /**
   * Creates an instance for a bundle's figures. {@code files} returns the bundle's JSON file at a
   * given path, or an empty object if the file is absent.
   */
  LegacyBases(Function<String, JsonNode> files, List<CitedFigure> figures) {
    plan = files.apply("plan.json");
    plannedCells = plan.findParents("backend");
    config = files.apply("config/resolved.json");
    sharesKernel = !files.apply("env/environment.json").at("/hosts/sharedKernels").isEmpty();
    isCold = setting("optimizingCompiler").equals("false");
    parity = files.apply("config/parity.json");
    findings = files.apply("raw/findings.json");
    figures.forEach(figure -> this.figures.putIfAbsent(figure.id(), figure));
  }

  /** Infers the basis of one of the bundle's figures. */
  StoredBasis of(CitedFigure figure) {
    FigureId id = figure.id();
    List<String> caveats = new ArrayList<>();
    caveats.add(isCold && isSpeed(figure) ? "cold JVMs" : "");
    caveats.add(isNoisy(id) ? "noisy repetitions" : "");
    caveats.add(
        id.metric().equals("stored.measured") && plan.path("rules").asInt(1) < 4
            ? "distorted by any preallocation"
            : "");
    caveats.removeIf(String::isEmpty);
    return new StoredBasis(
        "",
        null,
        sample(figure),
        cell(id),
        isMeasured(figure) ? load(id) : "",
        conditions(figure),
        caveats,
        subject(figure),
        null);
  }

  private @Nullable Sample sample(CitedFigure figure) {
    FigureId id = figure.id();
    int forks = figure.forks();
    if (figure.value() == null || !isMeasured(figure)) {
      return null;
    }
    if (isOutageTrial(id) && !id.isSingleTrial()) {
      return outageSample(figure);
    }
    if (isDeployedFailure(id)) {
      long clusters =
          find(new FigureId(id.experiment(), id.cell(), "records.lost"))
              .map(CitedFigure::forks)
              .orElse(0);
      return new Sample(Sample.Unit.TRIAL, forks, forks, clusters);
    }
    if (!isBaseline(id) && (FAULTS.contains(id.experiment()) || id.experiment().equals("rate"))) {
      long trials = trials(figure);
      return trials == 0 ? null : new Sample(Sample.Unit.TRIAL, trials, trials, trials);
    }
    boolean hasClusters = isOfLoad(id) && !id.experiment().equals("floor");
    return new Sample(Sample.Unit.REPETITION, forks, forks, hasClusters ? forks : 0);
  }

  private Optional<CitedFigure> find(FigureId id) {
    return Optional.ofNullable(figures.get(id));
  }

  private Sample outageSample(CitedFigure figure) {
    String event = group(figure.id()).toUpperCase(Locale.ROOT).replace('-', '_');
    long trials = 0;
    int clusters = 0;
    for (JsonNode cluster : findings.path("outages")) {
      long counted =
          cluster
              .path("trials")
              .valueStream()
              .filter(
                  trial ->
                      trial.path("event").asString("").equals(event) && trial.hasNonNull("gap"))
              .count();
      if (counted > 0 && cluster.path("cell").asString("").equals(figure.id().cell())) {
        trials += counted;
        clusters++;
      }
    }
    return new Sample(
        Sample.Unit.TRIAL, isCount(figure) ? trials : figure.forks(), trials, clusters);
  }

  /**
   * Returns the number of trials behind a figure. A total is stored with a fork count of 1, so its
   * sample size is read from a separate figure.
   */
  private long trials(CitedFigure figure) {
    FigureId id = figure.id();
    boolean isTotal = isCount(figure) || id.experiment().equals("durability");
    if (!isTotal || id.metric().endsWith(".measured")) {
      return figure.forks();
    }
    String metric = id.experiment().equals("tolerance") ? "trials" : group(id) + ".trials";
    return find(new FigureId(id.experiment(), id.cell(), metric))
        .map(CitedFigure::value)
        .map(Double::longValue)
        .orElse((long) figure.forks());
  }

  /**
   * Describes the figure's cell. Returns an empty string if the plan has no such cell, which is the
   * case for some theoretical figures.
   */
  private String cell(FigureId id) {
    JsonNode cell = planned(id);
    return cell.isEmpty()
        ? ""
        : String.join(
            ", ",
            cell.path("backend").asString(""),
            count(cell.path("replicas").asInt(0), "replica"),
            "flush " + cell.path("flush").asString("").toLowerCase(Locale.ROOT),
            cell.path("recordBytes").asInt(0) + " B records");
  }

  /** The load, topology and settings that the figure depends on, the most important first. */
  private List<String> conditions(CitedFigure figure) {
    FigureId id = figure.id();
    JsonNode cell = planned(id);
    List<String> settings =
        cell.path("settings")
            .propertyStream()
            .map(entry -> entry.getKey() + "=" + entry.getValue().asString(""))
            .filter(setting -> !setting.matches("(min.insync.replicas|failureDetection)=.*"))
            .sorted()
            .toList();
    if (settings.size() > SETTINGS_MAX) {
      settings = List.of(settings.size() + " custom settings");
    }
    List<String> conditions = new ArrayList<>(replication(id, cell));
    if (!isMeasured(figure)) {
      conditions.addAll(settings);
      return conditions;
    }
    conditions.add(load(id));
    JsonNode loadSpec = plan.path("shape");
    if (isOfLoad(id) || id.experiment().equals("rate")) {
      conditions.add(workload());
    }
    if (isOfLoad(id)
        && loadSpec.hasNonNull("linkDelay")
        && cell.path("replicas").asInt(0) > 1
        && (!isBaseline(id) || hasDelayedBaselines())) {
      conditions.add("link delay " + loadSpec.path("linkDelay").asString(""));
    }
    if ((isOfLoad(id) || id.experiment().equals("rate")) && !loadSpec.hasNonNull("warmUpMax")) {
      conditions.add("fixed warm-up");
    }
    // Read the effective value that the backend reported in parity.json, because a backend's own
    // timeouts can override the failureDetection key.
    String detection = parity.at("/failureDetection/" + id.cell().split("-", 2)[0]).asString("");
    if (isOfFaults(id) && !detection.isEmpty()) {
      conditions.add("failure detection " + detection);
    }
    conditions.add(isCold ? "C2 off" : "");
    conditions.add(
        switch (cell.path("topology").asString("")) {
          case "EMBEDDED" -> Basis.ONE_JVM;
          case "HOSTS" -> sharesKernel ? "hosts that share a kernel" : "one host per node";
          default -> "one host";
        });
    conditions.addAll(settings);
    conditions.removeIf(String::isEmpty);
    return conditions;
  }

  /**
   * Returns the replication conditions, such as min ISR, that are needed to interpret a figure.
   * Early plans do not store the backend's declaration, so the ISR backend is also recognized by
   * its name.
   */
  private static List<String> replication(FigureId id, JsonNode cell) {
    boolean isIsr = cell.path("backend").asString("").equals("isr");
    JsonNode minInSync = cell.at("/settings/min.insync.replicas");
    List<String> conditions = new ArrayList<>();
    if (isIsr
        || !minInSync.isMissingNode()
        || cell.at("/declaration/protocol").asString("").equals("IN_SYNC_SET")) {
      conditions.add("min.insync.replicas=" + minInSync.asString("1"));
    }
    if (id.metric().startsWith("writes-resume.")
        && cell.at("/declaration/zooKeeper").asBoolean(isIsr)) {
      conditions.add("separate ZooKeeper kept running");
    }
    List<String> traits =
        cell.at("/declaration/traits").valueStream().map(JsonNode::asString).toList();
    if (id.metric().startsWith("writes-resume.") && traits.contains("CONTROLLERS")) {
      conditions.add("separate controllers kept running");
    }
    if (traits.contains("KEY_VALUE_STORE")) {
      conditions.add("a key-value store used as a log");
    }
    return conditions;
  }

  private String load(FigureId id) {
    if (OPEN_LOOP.contains(id.experiment())) {
      String rhythm = plan.at("/shape/workload/rhythm").asString("").toLowerCase(Locale.ROOT);
      return rate("shape") + (rhythm.matches("|constant") ? "" : " (" + rhythm + ")");
    }
    return switch (id.experiment()) {
      case "throughput" ->
          (workload().isEmpty() ? "one producer at " : "") + "full speed (not a capacity)";
      case "outage", "timeline" -> isOutageTrial(id) ? rate("outages") : crashRate(id);
      case "slow" -> rate("slow") + (isMatched(id) ? ", raised limits on requests in flight" : "");
      case "rate" ->
          group(id).equals("sustained")
              ? "p99 limit " + setting("rateLatencyMax")
              : group(id) + " appends/s";
      default -> "";
    };
  }

  private Basis.Subject subject(CitedFigure figure) {
    FigureId id = figure.id();
    // A ratio such as p50.against-isr depends on the other backend's cell too.
    String other = id.cell().replaceFirst("[^-]+", id.metric().replaceFirst(".*against-", ""));
    Predicate<Basis.Trait> has =
        trait ->
            switch (trait) {
              case MEASURED -> isMeasured(figure);
              case UNDER_LOAD -> !isOfFaults(id);
              case SPEED -> isSpeed(figure);
              case OWN_MARKS ->
                  plan.path("rules").asInt(1) > 1
                      && id.experiment()
                          .matches("latency|throughput|rate|floor|verdict|deployment");
            };
    return new Basis.Subject(
        isOfLoad(id) && !id.experiment().equals("deployment") ? "latency" : id.experiment(),
        isBaseline(id) ? List.of() : List.of(id.cell(), other),
        group(id),
        Stream.of(Basis.Trait.values()).filter(has).toList());
  }

  private boolean isNoisy(FigureId id) {
    String metric = id.metric().replace("append.response.", "") + ".against-itself";
    return id.metric().matches("append.response.p\\d+")
        && find(new FigureId("verdict", id.cell(), metric))
            .filter(ratio -> ratio.note().matches("faster|slower"))
            .isPresent();
  }

  private JsonNode planned(FigureId id) {
    // A "matched" trial gives all backends the same replication window. Its cell has the same name
    // as the configured cell but different settings, so look it up among the extra trials.
    List<JsonNode> cells =
        isMatched(id)
            ? plan.path("extras")
                .valueStream()
                .filter(trial -> trial.path("experiment").asString("").equals("slow"))
                .map(trial -> trial.path("cell"))
                .toList()
            : plannedCells;
    return cells.stream()
        .filter(cell -> name(cell).equals(id.cell()))
        .findFirst()
        .orElseGet(Json::object);
  }

  private static String name(JsonNode cell) {
    String minInSync = cell.at("/settings/min.insync.replicas").asString("1");
    return String.join(
        "-",
        cell.path("backend").asString(""),
        "n" + cell.path("replicas").asInt(0) + (minInSync.equals("1") ? "" : "-m" + minInSync),
        cell.path("flush").asString("").toLowerCase(Locale.ROOT),
        cell.path("recordBytes").asString(""));
  }

  private String workload() {
    JsonNode layout = plan.at("/shape/workload/layout");
    int partitions = layout.path("partitions").asInt(1);
    int producers = layout.path("producers").asInt(1);
    int consumers = layout.path("consumers").asInt(0);
    return partitions == 1 && producers == 1 && consumers == 0
        ? ""
        : count(partitions, "partition")
            + (", " + count(producers, "producer"))
            + (consumers == 0 ? "" : ", " + count(consumers, "consumer"));
  }

  private String rate(String part) {
    JsonNode rate = plan.path(part).path("ratePerSecond");
    return rate.isNumber() ? perSecond(rate) : "";
  }

  /**
   * Describes the rates at which a cell's crash trials actually ran. A trial that was repeated may
   * have run at less than the planned rate.
   */
  private String crashRate(FigureId id) {
    return findings
        .path("cells")
        .valueStream()
        .filter(found -> found.path("cell").asString("").equals(id.cell()))
        .map(found -> found.at("/crash/ratePerSecond"))
        .filter(JsonNode::isNumber)
        .map(rate -> perSecond(rate))
        .distinct()
        .reduce((first, second) -> first + " or " + second)
        .orElse(rate("shape"));
  }

  private String setting(String key) {
    return config.path(key).path("value").asString("");
  }

  /**
   * Whether any baseline ran over delayed links. Release 0.1.0 delayed the links of a cell, but not
   * those of its baseline.
   */
  private boolean hasDelayedBaselines() {
    return findings
        .path("floors")
        .valueStream()
        .anyMatch(baseline -> baseline.path("floor").asString("").endsWith("-delayed"));
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  private static String perSecond(JsonNode rate) {
    return BigDecimal.valueOf(rate.asDouble()).stripTrailingZeros().toPlainString() + " appends/s";
  }

  /**
   * Returns the unit of a figure whose basis has none. Counts of disk losses are stored with the
   * unit {@code crashes}, which this method corrects.
   */
  static String unit(CitedFigure figure) {
    return figure.unit().equals("crashes") && figure.id().metric().startsWith("permanent-loss")
        ? "disk losses"
        : figure.unit();
  }
}

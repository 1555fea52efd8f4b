package io.rvi.bench.result;

import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The sample, conditions and caveats behind each figure of a bundle. It reads only stored formats,
 * so a figure can be cited without the backend or experiment that produced it.
 */
public final class FigureBasis {
  private static final Set<String> OPEN_LOOP =
      Set.of("latency", "floor", "verdict", "cost", "deployment");
  private static final Set<String> FAULTS =
      Set.of("outage", "tolerance", "timeline", "durability", "slow");

  /** The units of times, rates and their ratios, as opposed to counts and sizes. */
  private static final Set<String> SPEEDS = Set.of("ms", "us", "records/s", "x");

  /** Beyond this many, a cell's settings are counted instead of listed. */
  private static final int SETTINGS_MAX = 2;

  private final Bundle bundle;
  private final JsonNode plan;
  private final JsonNode config;
  private final boolean sharesKernel;
  private final boolean isCold;
  private final JsonNode parity;
  private final JsonNode findings;
  private final List<CitedFigure> figures;

  /** Reads the bundle's plan, configuration and findings. */
  public FigureBasis(Bundle bundle) throws BundleException {
    this.bundle = bundle;
    plan = read(bundle, BundleLayout.PLAN);
    config = read(bundle, "config/resolved.json");
    sharesKernel = !read(bundle, "env/environment.json").at("/hosts/sharedKernels").isEmpty();
    isCold = bundle.hasColdJvms();
    parity = read(bundle, "config/parity.json");
    findings = read(bundle, "raw/findings.json");
    figures = bundle.figures();
  }

  private static JsonNode read(Bundle bundle, String path) throws BundleException {
    return bundle.has(path) ? Json.parse(bundle.read(path)) : Json.object();
  }

  /** Such as {@code 30 trials on 5 clusters}. Trials on one cluster are not independent. */
  public String sample(CitedFigure figure) {
    FigureId id = figure.id();
    if (figure.value() == null || !isMeasured(figure)) {
      return figure.value() == null ? "no value" : "not measured";
    }
    if (isOutageTrial(id) && !id.isSingleTrial()) {
      return outageSample(figure);
    }
    if (id.experiment().equals("floor") || isBaseline(id)) {
      return count(figure.forks(), "repetition");
    }
    if (isDeployedFailure(id)) {
      long clusters =
          figures.stream()
              .filter(
                  other ->
                      other.id().equals(new FigureId(id.experiment(), id.cell(), "records.lost")))
              .mapToLong(CitedFigure::forks)
              .sum();
      return count(figure.forks(), "trial")
          + (clusters == 0 ? "" : " on " + count(clusters, "cluster"));
    }
    if (FAULTS.contains(id.experiment()) || id.experiment().equals("rate")) {
      long trials = trials(figure);
      return trials == 0
          ? "not measured"
          : count(trials, "trial") + " on " + count(trials, "cluster");
    }
    return count(figure.forks(), "repetition")
        + (isOfLoad(id) ? " on " + count(figure.forks(), "cluster") : "");
  }

  private String outageSample(CitedFigure figure) {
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
    String part = figure.isCount() || figure.forks() == trials ? "" : figure.forks() + " of ";
    return part + count(trials, "trial") + " on " + count(clusters, "cluster");
  }

  /** Totals are stored with one fork. Their sample size is a figure of its own. */
  private long trials(CitedFigure figure) {
    FigureId id = figure.id();
    boolean isTotal = figure.isCount() || id.experiment().equals("durability");
    if (!isTotal || id.metric().endsWith(".measured")) {
      return figure.forks();
    }
    String metric = id.experiment().equals("tolerance") ? "trials" : group(id) + ".trials";
    FigureId size = new FigureId(id.experiment(), id.cell(), metric);
    return figures.stream()
        .filter(other -> other.id().equals(size))
        .findFirst()
        .map(CitedFigure::value)
        .map(Double::longValue)
        .orElse((long) figure.forks());
  }

  /** The cell in words; empty if the plan has no such cell, as for some theoretical figures. */
  String cell(FigureId id) {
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
  public List<String> conditions(CitedFigure figure) {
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
    JsonNode shape = plan.path("shape");
    if (isOfLoad(id) || id.experiment().equals("rate")) {
      conditions.add(workload());
    }
    if (isOfLoad(id)
        && shape.hasNonNull("linkDelay")
        && cell.path("replicas").asInt(0) > 1
        && (!isBaseline(id) || hasDelayedBaselines())) {
      conditions.add("link delay " + shape.path("linkDelay").asString(""));
    }
    if ((isOfLoad(id) || id.experiment().equals("rate")) && !shape.hasNonNull("warmUpMax")) {
      conditions.add("fixed warm-up");
    }
    // A backend's own timeouts can override the key, so the parity sheet has the value in effect.
    String detection = parity.at("/failureDetection/" + id.cell().split("-", 2)[0]).asString("");
    if (isOfFaults(id) && !detection.isEmpty()) {
      conditions.add("failure detection " + detection);
    }
    conditions.add(isCold ? "C2 off" : "");
    conditions.add(
        switch (cell.path("topology").asString("")) {
          case "EMBEDDED" -> "one JVM (not citable)";
          case "HOSTS" -> sharesKernel ? "hosts that share a kernel" : "one host per node";
          default -> "one host";
        });
    conditions.addAll(settings);
    conditions.removeIf(String::isEmpty);
    return conditions;
  }

  /** What an in-sync set's figures mean nothing without. Early plans store no declaration. */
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
      case "slow" -> rate("slow") + (isMatched(id) ? ", matched windows" : "");
      case "rate" ->
          group(id).equals("sustained")
              ? "p99 limit " + setting("rateLatencyMax")
              : group(id) + " appends/s";
      default -> "";
    };
  }

  /**
   * What limits this figure besides its own marks, such as the reasons for the bundle's validity.
   */
  public List<String> caveats(CitedFigure figure) throws BundleException {
    FigureId id = figure.id();
    Set<String> caveats = new LinkedHashSet<>();
    if (isCold && isSpeed(figure)) {
      caveats.add("cold JVMs");
    }
    for (Caveat caveat : bundle.reasons().stream().map(Caveat::parse).toList()) {
      if (caveat.isFailure()) {
        caveats.add(caveat.label() + (caveat.cell().equals(id.cell()) ? "" : " in another cell"));
      } else if (isMeasured(figure) && applies(caveat, id)) {
        caveats.add(caveat.label());
      }
    }
    if (id.metric().equals("stored.measured") && plan.path("rules").asInt(1) < 4) {
      caveats.add("distorted by any preallocation");
    }
    figure.marks().forEach(mark -> caveats.remove(mark.label()));
    return List.copyOf(caveats);
  }

  private boolean applies(Caveat caveat, FigureId id) {
    if (caveat.cell().isEmpty()) {
      // PREVIEW alone is about repetitions under load.
      return !caveat.label().startsWith("PREVIEW,") || !isOfFaults(id);
    }
    // A ratio such as p50.against-isr depends on the other backend's cell too.
    String other = id.cell().replaceFirst("[^-]+", id.metric().replaceFirst(".*against-", ""));
    if (isBaseline(id) || !List.of(id.cell(), other).contains(caveat.cell())) {
      return false;
    }
    if (caveat.label().equals(Mark.ONE_JVM.label())) {
      return true;
    }
    // From rules 2, these figures carry their own marks, and a reason may be about another metric.
    if (plan.path("rules").asInt(1) > 1
        && caveat.isMark()
        && id.experiment().matches("latency|throughput|rate|floor|verdict|deployment")) {
      return false;
    }
    return caveat.scope().isEmpty()
        ? isOfLoad(id)
        : caveat.scope().startsWith(id.experiment()) || caveat.scope().equals(group(id));
  }

  private JsonNode planned(FigureId id) {
    // A cell with matched windows has the name of the configured one, but other settings.
    List<JsonNode> cells =
        isMatched(id)
            ? plan.path("extras")
                .valueStream()
                .filter(trial -> trial.path("experiment").asString("").equals("slow"))
                .map(trial -> trial.path("cell"))
                .toList()
            : plan.findParents("backend");
    return cells.stream()
        .filter(cell -> name(cell).equals(id.cell()))
        .findFirst()
        .orElseGet(Json::object);
  }

  private static boolean isMatched(FigureId id) {
    return id.experiment().equals("slow") && group(id).endsWith("-matched");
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
    return rate.isNumber() ? CitedFigure.plain(rate.asDouble()) + " appends/s" : "";
  }

  /** A crash trial that was repeated may have run at less than the planned rate. */
  private String crashRate(FigureId id) {
    return findings
        .path("cells")
        .valueStream()
        .filter(found -> found.path("cell").asString("").equals(id.cell()))
        .map(found -> found.at("/crash/ratePerSecond"))
        .filter(JsonNode::isNumber)
        .map(rate -> CitedFigure.plain(rate.asDouble()) + " appends/s")
        .distinct()
        .reduce((first, second) -> first + " or " + second)
        .orElse(rate("shape"));
  }

  private String setting(String key) {
    return config.path(key).path("value").asString("");
  }

  private static boolean isMeasured(CitedFigure figure) {
    // A load that missed its rate has no value and no forks, but its conditions still matter.
    return figure.value() == null
        ? !figure.note().startsWith("not measured")
        : figure.forks() > 0 && !figure.id().metric().endsWith(".theory");
  }

  /** Whether JIT compilation decides the value. Timers decide the length of an outage. */
  private static boolean isSpeed(CitedFigure figure) {
    FigureId id = figure.id();
    boolean isTraffic = id.experiment().equals("deployment") && figure.unit().equals("x");
    return isMeasured(figure)
        && !isTraffic
        && SPEEDS.contains(figure.unit())
        && (id.experiment().matches("rate|slow") || (isOfLoad(id) && !isDeployedFailure(id)));
  }

  /** A baseline runs on bare sockets, without a cluster. */
  private static boolean isBaseline(FigureId id) {
    return id.metric().startsWith("floor.") || id.metric().endsWith(".baseline");
  }

  /** Release 0.1.0 delayed the links of a cell, but not those of its baseline. */
  private boolean hasDelayedBaselines() {
    return findings
        .path("floors")
        .valueStream()
        .anyMatch(floor -> floor.path("floor").asString("").endsWith("-delayed"));
  }

  private static boolean isOfFaults(FigureId id) {
    return FAULTS.contains(id.experiment()) || isDeployedFailure(id);
  }

  private static boolean isDeployedFailure(FigureId id) {
    return id.experiment().equals("deployment") && group(id).matches("node-kill|zone-loss");
  }

  private static boolean isOfLoad(FigureId id) {
    return OPEN_LOOP.contains(id.experiment()) || id.experiment().equals("throughput");
  }

  /** Crash trials store outages too, as {@code leader-kill} and {@code f00.kill1-leader}. */
  private static boolean isOutageTrial(FigureId id) {
    return id.experiment().equals("outage") && id.metric().matches("[a-z-]+\\..+");
  }

  /** The event, level or rate that a metric starts with. */
  private static String group(FigureId id) {
    return id.metric().split("\\.", 2)[0];
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}

package io.rvi.bench.report;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedEnvironment.Nodes;
import io.rvi.bench.bundle.RecordedSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Lists everything that a run recorded of its machines and settings, for a report's appendix. */
final class ConditionsList {
  /** One recorded fact and its caption. */
  record Row(String name, String text) {}

  private final List<Row> rows = new ArrayList<>();
  private final RecordedEnvironment env;

  private ConditionsList(RecordedEnvironment env) {
    this.env = env;
  }

  static List<Row> of(ReportData data) {
    ConditionsList list = new ConditionsList(data.conditions().environment());
    list.addMachines(new ConditionsText(data).placement());
    list.addCalibration();
    list.addLinks();
    for (RecordedSettings.Value value : data.conditions().settings().values()) {
      // Next to a Ratis or Kafka key, a bare "default" would be read as that product's default.
      String origin = value.isSet() ? value.origin() : "rvi default";
      list.add(value.key(), value.text() + " (" + origin + ")");
    }
    if (data.haltsNodes()) {
      list.add("simulated crashes", "in one JVM");
    }
    data.products().forEach((backend, product) -> list.add("product: " + backend, product));
    return list.rows;
  }

  private void add(String name, String text) {
    rows.add(new Row(name, text));
  }

  private void addTime(String name, Optional<Duration> time) {
    time.ifPresent(known -> add(name, ConditionsText.micros(known)));
  }

  private void addLinks() {
    env.compensatedLinks()
        .ifPresentOrElse(
            links ->
                add(
                    "round trip of an idle link",
                    ConditionsText.micros(links.achieved())
                        + (" when asked for " + ConditionsText.micros(links.asked()))
                        + (", and " + ConditionsText.micros(links.shortest()) + " at the least")),
            () -> addTime("round trip beyond the link delay", env.linkOverhead()));
  }

  private void addMachines(Optional<String> placement) {
    JsonNode own = env.stored();
    add(env.nodes() == Nodes.LOCAL ? "machine" : "client machine", machine(own));
    add("processor", field(own, "/machine/processorModel"));
    add("load average at start", field(own, "/machine/loadAverageAtStart"));
    placement.ifPresentOrElse(
        where -> add("placement", where), () -> add("disk", ConditionsText.disk(env)));
    addHosts(own.path("hosts"));
    if (env.hasDataInMemory()) {
      add("data in memory", "true");
    }
    add("jvm", field(own, "/jvm/name") + " " + field(own, "/jvm/version"));
    String commit = own.at("/source/commit").asString("");
    add(
        "source",
        commit.isEmpty()
            ? field(own, "/source/note")
            : "commit "
                + commit
                + (own.at("/source/modified").asBoolean(false) ? ", modified" : ""));
  }

  private void addHosts(JsonNode hosts) {
    List<String> zones = env.zones();
    if (!zones.isEmpty()) {
      add(zones.size() == env.hosts().size() ? "zones" : "shared zones", String.join(", ", zones));
    }
    clients(hosts).ifPresent(where -> add("clients", where));
    for (JsonNode host : hosts.path("machines")) {
      JsonNode own = host.path("environment");
      add(
          host.path("name").asString(""),
          String.join(
              "; ",
              machine(own),
              ConditionsText.disk(new RecordedEnvironment(own)),
              "Java " + field(own, "/jvm/version"),
              "fsync " + median(host.at("/calibration/fsync")),
              "cuts by " + host.path("cuts").asString("")));
    }
    for (JsonNode trip : hosts.path("roundTrips")) {
      String pair = trip.path("from").asString("") + " to " + trip.path("to").asString("");
      add("round trip, " + pair, median(trip.path("times")));
    }
  }

  /** Describes where the clients ran, or returns empty if the bundle does not record it. */
  private Optional<String> clients(JsonNode hosts) {
    JsonNode client = hosts.path("client");
    String where =
        (client.path("inPod").asBoolean(false) ? "in one pod" : "on the client machine")
            + (env.clientZone().isEmpty() ? "" : " in zone " + env.clientZone());
    return hosts
        .path("roundTrips")
        .valueStream()
        .filter(trip -> client.isObject() && trip.path("from").asString("").equals("client"))
        .min(Comparator.comparingDouble(trip -> RecordedEnvironment.medianUs(trip.path("times"))))
        .map(nearest -> where + ", nearest to " + nearest.path("to").asString(""));
  }

  private void addCalibration() {
    JsonNode found = env.stored().path("calibration");
    if (!found.isObject()) {
      return;
    }
    addTime("median round trip", env.roundTrip());
    addTime("median fsync", env.fsync());
    add("calibration: fsync", percentiles(found.path("fsync")));
    add(
        "calibration: " + (env.nodes() == Nodes.ON_HOSTS ? "round trip between hosts" : "loopback"),
        percentiles(found.path("loopback")));
    add("calibration: hiccup", percentiles(found.path("hiccup")));
    add("calibration: timer grain", found.path("timerGrainNs").asLong(0) + " ns");
    JsonNode noise = found.path("noise");
    add(
        "calibration: harness on the in-memory backend",
        noise.isObject()
            ? String.format(
                Locale.ROOT,
                "p50 %.1f us, p99 %.1f us, sender's lateness p99 %.1f us at %.0f a second",
                noise.path("p50Us").asDouble(),
                noise.path("p99Us").asDouble(),
                noise.path("latenessP99Us").asDouble(),
                noise.path("ratePerSecond").asDouble())
            : "not measured");
  }

  private static String percentiles(JsonNode sample) {
    List<String> words = new ArrayList<>();
    for (int i = 0; i < sample.path("shares").size(); i++) {
      words.add(
          percentile(
              sample.path("shares").get(i).asDouble(),
              sample.path("quantilesUs").get(i).asDouble()));
    }
    return String.join(", ", words) + "; of " + sample.path("count").asLong(0);
  }

  private static String median(JsonNode sample) {
    return percentile(0.5, RecordedEnvironment.medianUs(sample));
  }

  private static String percentile(double share, double us) {
    return String.format(Locale.ROOT, "p%s %.1f us", Figures.percent(share), us);
  }

  private static String machine(JsonNode own) {
    return ConditionsText.join(
        field(own, "/machine/processors")
            + " processors ("
            + field(own, "/machine/processorModel")
            + ")",
        own.path("machine").has("cpuQuota") ? "CPU quota " + field(own, "/machine/cpuQuota") : "",
        (own.at("/machine/memoryBytes").asLong(0) >> 20) + " MiB",
        String.join(
            " ",
            field(own, "/system/name"),
            field(own, "/system/version"),
            field(own, "/system/architecture")));
  }

  private static String field(JsonNode own, String pointer) {
    return own.at(pointer).asString("unknown");
  }
}

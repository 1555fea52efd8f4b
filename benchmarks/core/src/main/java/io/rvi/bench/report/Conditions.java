package io.rvi.bench.report;

import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.figures.description.HostZones;
import io.rvi.bench.result.Json;
import io.rvi.bench.result.ResultId;
import io.rvi.bench.result.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The conditions of a run, which apply to every figure in its report.
 *
 * @param standing the bundle's identity and validity
 * @param facts what the figures depend on: load, topology, machine, disk and versions
 * @param command the command that repeats the run
 * @param processors the number of CPUs on the harness's machine; 0 if unknown
 */
public record Conditions(Standing standing, List<Fact> facts, String command, int processors) {
  /** The path of the effective configuration in a bundle. */
  public static final String CONFIG_PATH = "config/resolved.json";

  /** The path of the file that describes the environment in a bundle. */
  public static final String ENV_PATH = "env/environment.json";

  /**
   * The path of the parity sheet in a bundle. The sheet lists each backend's values of the settings
   * that must be equal for a fair comparison.
   */
  public static final String PARITY_PATH = "config/parity.json";

  /** The name of the fact that gives the CPU model of the harness's machine. */
  public static final String PROCESSOR = "processor";

  /**
   * The name of the fact that gives the calibrated round-trip time between nodes. Its value is a
   * duration, such as {@code 40us}.
   */
  public static final String ROUND_TRIP = "median round trip";

  /**
   * The name of the fact that gives the measured overhead of a delayed link, which is the
   * round-trip time minus the injected delay. Its value is a duration, such as {@code 40us}.
   */
  public static final String LINK_OVERHEAD = "round trip beyond the link delay";

  /**
   * The name of the fact that gives the calibrated fsync time. Its value is a duration, such as
   * {@code 500us}.
   */
  public static final String FSYNC = "median fsync";

  /** The name of a fact that is present only if a node kept its data in memory, as on tmpfs. */
  public static final String IN_MEMORY = "data in memory";

  /** The field of the environment that is true if rvi did not start the clusters. */
  public static final String ATTACHED = "attached";

  public Conditions {
    facts = List.copyOf(facts);
  }

  /** The value of a condition, such as {@code 600ms}; empty if the bundle does not record it. */
  public Optional<String> value(String name) {
    return facts.stream().filter(fact -> fact.name().equals(name)).map(Fact::value).findFirst();
  }

  /**
   * A bundle's identity and validity.
   *
   * @param reasons why the bundle is not VALID
   */
  public record Standing(String id, String digest, Validity validity, List<String> reasons) {

    public Standing {
      reasons = List.copyOf(reasons);
    }

    /** The prefix of the bundle's result ids: {@code rvi:} and the first digits of its digest. */
    public String citation() {
      return "rvi:" + digest.substring(0, ResultId.HEX_DIGITS);
    }
  }

  /**
   * One condition.
   *
   * @param name such as {@code disk}
   * @param text such as {@code 600ms (preset quick)}
   * @param value the text without its origin, such as {@code 600ms}
   * @param fromPreset whether the run's preset set it
   * @param fromUser whether the user set it, in a file, a variable or an option
   */
  public record Fact(String name, String text, String value, boolean fromPreset, boolean fromUser) {
    /** A condition that the user did not set. */
    public Fact(String name, String text, String value, boolean fromPreset) {
      this(name, text, value, fromPreset, false);
    }

    /**
     * Creates a condition from its text. The text may end with the value's origin in parentheses.
     */
    public Fact(String name, String text) {
      this(name, text, text.replaceAll(" \\([^()]*\\)$", ""), false);
    }
  }

  private static Fact fact(String name, String value) {
    return new Fact(name, value, value, false);
  }

  /**
   * Reads the conditions of a bundle.
   *
   * @param config the text of {@link #CONFIG_PATH}
   * @param environment the text of {@link #ENV_PATH}
   * @throws IllegalArgumentException if either text is malformed
   */
  public static Conditions of(Standing standing, String config, String environment) {
    JsonNode keys = Json.parse(config);
    JsonNode env = Json.parse(environment);
    List<Fact> facts = new ArrayList<>();
    boolean isAttached = env.path(ATTACHED).asBoolean(false);
    facts.add(fact(env.has("hosts") || isAttached ? "client machine" : "machine", machine(env)));
    facts.add(fact(PROCESSOR, text(env, "machine", "processorModel")));
    facts.add(fact("load average at start", text(env, "machine", "loadAverageAtStart")));
    if (env.has("hosts")) {
      hosts(env.path("hosts"), facts);
    } else if (isAttached) {
      facts.add(fact("placement", "existing clusters, from one client machine"));
    } else {
      facts.add(fact("disk", disk(env)));
    }
    if (!isAttached && hasDataInMemory(env)) {
      facts.add(fact(IN_MEMORY, "true"));
    }
    facts.add(fact("jvm", text(env, "jvm", "name") + " " + text(env, "jvm", "version")));
    facts.add(fact("source", source(env.path("source"))));
    calibration(env.path("calibration"), env.has("hosts"), facts);
    if (env.has("linkOverhead")) {
      facts.add(
          fact(LINK_OVERHEAD, Math.round(env.at("/linkOverhead/medianUs").asDouble()) + "us"));
    }
    StringBuilder command = new StringBuilder("./rvi run");
    keys.properties()
        .forEach(
            entry -> {
              String value = entry.getValue().path("value").asString("");
              String origin = entry.getValue().path("origin").asString("");
              // Write "rvi default", because next to a Ratis or Kafka key a bare "default" would be
              // read as that product's default.
              String source = origin.equals("default") ? "rvi default" : origin;
              boolean fromPreset = origin.startsWith("preset");
              boolean fromUser = !origin.equals("default") && !fromPreset;
              facts.add(
                  new Fact(
                      entry.getKey(), value + " (" + source + ")", value, fromPreset, fromUser));
              if (fromUser) {
                command.append(" -P '").append(entry.getKey()).append('=');
                command.append(value.replace("'", "'\\''")).append('\'');
              }
            });
    return new Conditions(
        standing, facts, command.toString(), env.at("/machine/processors").asInt(0));
  }

  private static boolean hasDataInMemory(JsonNode env) {
    return env.has("hosts")
        ? env.at("/hosts/machines")
            .valueStream()
            .anyMatch(host -> hasDataInMemory(host.path("environment")))
        : env.at("/disk/inMemory").asBoolean(false);
  }

  private static void hosts(JsonNode hosts, List<Fact> facts) {
    int count = hosts.path("machines").size();
    String sharing =
        hosts
            .path("sharedKernels")
            .valueStream()
            .map(
                group ->
                    group
                        .valueStream()
                        .map(JsonNode::asString)
                        .collect(Collectors.joining(", ", " (", " share a kernel)")))
            .collect(Collectors.joining());
    facts.add(
        fact("placement", Figures.count(count, "host", "hosts") + sharing + ", one per node"));
    HostZones zones = new HostZones(hosts);
    if (!zones.names().isEmpty()) {
      facts.add(
          fact(
              zones.names().size() == count ? HostZones.OWN : "shared zones",
              String.join(", ", zones.names())));
    }
    zones.clients(Conditions::medianUs).ifPresent(where -> facts.add(fact("clients", where)));
    for (JsonNode host : hosts.path("machines")) {
      JsonNode env = host.path("environment");
      facts.add(
          fact(
              host.path("name").asString(""),
              String.join(
                  "; ",
                  machine(env),
                  disk(env),
                  "Java " + text(env, "jvm", "version"),
                  "fsync " + median(host.at("/calibration/fsync")),
                  "cuts by " + host.path("cuts").asString(""))));
    }
    for (JsonNode trip : hosts.path("roundTrips")) {
      String pair = trip.path("from").asString("") + " to " + trip.path("to").asString("");
      facts.add(fact("round trip, " + pair, median(trip.path("times"))));
    }
  }

  private static String median(JsonNode sample) {
    return String.format(Locale.ROOT, "p50 %.1f us", medianUs(sample));
  }

  private static double medianUs(JsonNode sample) {
    int at = sample.path("shares").valueStream().map(JsonNode::asDouble).toList().indexOf(0.5);
    return sample.path("quantilesUs").path(at).asDouble(0);
  }

  /** Adds the machine's calibration results. Older bundles have none. */
  private static void calibration(JsonNode found, boolean onHosts, List<Fact> facts) {
    if (!found.isObject()) {
      return;
    }
    facts.add(fact(ROUND_TRIP, Math.round(medianUs(found.path("loopback"))) + "us"));
    facts.add(fact(FSYNC, Math.round(medianUs(found.path("fsync"))) + "us"));
    for (String part : List.of("fsync", "loopback", "hiccup")) {
      JsonNode sample = found.path(part);
      List<String> words = new ArrayList<>();
      for (int i = 0; i < sample.path("shares").size(); i++) {
        words.add(
            String.format(
                Locale.ROOT,
                "p%s %.1f us",
                Figures.percent(sample.path("shares").get(i).asDouble()),
                sample.path("quantilesUs").get(i).asDouble()));
      }
      long count = sample.path("count").asLong(0);
      String name = onHosts && part.equals("loopback") ? "round trip between hosts" : part;
      facts.add(fact("calibration: " + name, String.join(", ", words) + "; of " + count));
    }
    facts.add(fact("calibration: timer grain", found.path("timerGrainNs").asLong(0) + " ns"));
    JsonNode noise = found.path("noise");
    facts.add(
        fact(
            "calibration: harness on the in-memory backend",
            noise.isObject()
                ? String.format(
                    Locale.ROOT,
                    "p50 %.1f us, p99 %.1f us, sender's lateness p99 %.1f us at %.0f a second",
                    noise.path("p50Us").asDouble(),
                    noise.path("p99Us").asDouble(),
                    noise.path("latenessP99Us").asDouble(),
                    noise.path("ratePerSecond").asDouble())
                : "not measured"));
  }

  private static String machine(JsonNode env) {
    return text(env, "machine", "processors")
        + " processors ("
        + text(env, "machine", "processorModel")
        + "), "
        + (env.path("machine").has("cpuQuota")
            ? "CPU quota " + text(env, "machine", "cpuQuota") + ", "
            : "")
        + (env.path("machine").path("memoryBytes").asLong(0) >> 20)
        + " MiB, "
        + text(env, "system", "name")
        + " "
        + text(env, "system", "version")
        + " "
        + text(env, "system", "architecture");
  }

  private static String disk(JsonNode env) {
    return text(env, "disk", "fileSystem")
        + (hasDataInMemory(env) ? ", in memory: fsync costs nothing here" : "");
  }

  private static String source(JsonNode source) {
    String commit = source.path("commit").asString("");
    if (commit.isEmpty()) {
      return source.path("note").asString("unknown");
    }
    return "commit " + commit + (source.path("modified").asBoolean(false) ? ", modified" : "");
  }

  private static String text(JsonNode env, String group, String name) {
    return env.path(group).path(name).asString("unknown");
  }
}

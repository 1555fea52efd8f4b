package io.rvi.bench.bundle;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What a run, or one of its hosts, recorded about its machine.
 *
 * @param stored the content of {@link #PATH}, in which older bundles lack some fields
 */
public record RecordedEnvironment(JsonNode stored) {
  public static final String PATH = "env/environment.json";

  /** The field that is true if rvi did not start the clusters. */
  public static final String ATTACHED = "attached";

  /** Where the nodes ran. */
  public enum Nodes {
    /** On the harness's machine. */
    LOCAL,
    /** Each on a host that rvi manages. */
    ON_HOSTS,
    /** In clusters that rvi did not start. */
    EXISTING
  }

  /** Where the run's nodes ran. */
  public Nodes nodes() {
    if (stored.has("hosts")) {
      return Nodes.ON_HOSTS;
    }
    return stored.path(ATTACHED).asBoolean(false) ? Nodes.EXISTING : Nodes.LOCAL;
  }

  /** The number of CPUs on the harness's machine; 0 if unknown. */
  public int processors() {
    return stored.at("/machine/processors").asInt(0);
  }

  /** The short name of the nodes' CPU model; empty if it is unknown or they ran elsewhere. */
  public String processor() {
    String model = nodes() == Nodes.LOCAL ? stored.at("/machine/processorModel").asString("") : "";
    return model.replaceAll("\\((R|TM)\\)| (CPU|Processor)\\b|^unknown$", "").strip();
  }

  /** The environment of each host; empty unless the nodes ran on hosts. */
  public List<RecordedEnvironment> hosts() {
    return stored
        .at("/hosts/machines")
        .valueStream()
        .map(host -> new RecordedEnvironment(host.path("environment")))
        .toList();
  }

  /** The names of the hosts in each group that shares a kernel. */
  public List<List<String>> sharedKernels() {
    return stored
        .at("/hosts/sharedKernels")
        .valueStream()
        .map(group -> group.valueStream().map(JsonNode::asString).toList())
        .toList();
  }

  /** The distinct zones of the hosts; empty if the zone of any host is unknown. */
  public List<String> zones() {
    List<String> zones =
        stored
            .at("/hosts/machines")
            .valueStream()
            .map(one -> one.path("zone").asString(""))
            .toList();
    return zones.contains("") ? List.of() : zones.stream().distinct().toList();
  }

  /** The zone of the clients of a run on hosts; empty if it is unknown. */
  public String clientZone() {
    return stored.at("/hosts/client/zone").asString("");
  }

  /** The distinct Java releases, such as 17, of some machines. */
  public static List<String> javaReleases(List<RecordedEnvironment> machines) {
    return machines.stream()
        .map(one -> one.stored.at("/jvm/version").asString("").replaceFirst("\\D.*", ""))
        .distinct()
        .sorted()
        .toList();
  }

  public String fileSystem() {
    return stored.at("/disk/fileSystem").asString("unknown");
  }

  /** Whether a node is known to have kept its data in memory, as on tmpfs. */
  public boolean hasDataInMemory() {
    return switch (nodes()) {
      case LOCAL -> stored.at("/disk/inMemory").asBoolean(false);
      case ON_HOSTS -> hosts().stream().anyMatch(RecordedEnvironment::hasDataInMemory);
      case EXISTING -> false;
    };
  }

  /** The median round trip between nodes; empty if the machine was not calibrated. */
  public Optional<Duration> roundTrip() {
    return calibrated("loopback");
  }

  /** The median time of an fsync; empty if the machine was not calibrated. */
  public Optional<Duration> fsync() {
    return calibrated("fsync");
  }

  /**
   * The round trip over a delayed link minus the one that was asked for; empty if it was not
   * measured. It can be negative if the run has {@link #compensatedLinks}.
   */
  public Optional<Duration> linkOverhead() {
    return compensatedLinks()
        .map(links -> links.achieved().minus(links.asked()))
        .or(
            () ->
                Optional.ofNullable(stored.get("linkOverhead"))
                    .map(overhead -> micros(overhead.path("medianUs").asDouble())));
  }

  /** The round trips of links that took their own delay off; empty if the run's did not. */
  public Optional<CompensatedLinks> compensatedLinks() {
    return Optional.of(stored.path("linkOverhead"))
        .filter(links -> links.path("version").asInt(1) >= 2)
        .map(
            links ->
                new CompensatedLinks(
                    micros(links.path("askedUs").asDouble()),
                    micros(links.path("achievedUs").asDouble()),
                    micros(links.path("shortestUs").asDouble())));
  }

  /**
   * The round trip that was tried on an idle link, its median, and the shortest possible median.
   */
  public record CompensatedLinks(Duration asked, Duration achieved, Duration shortest) {}

  private Optional<Duration> calibrated(String part) {
    return Optional.of(stored.path("calibration"))
        .filter(JsonNode::isObject)
        .map(found -> micros(medianUs(found.path(part))));
  }

  private static Duration micros(double us) {
    return Duration.of(Math.round(us), ChronoUnit.MICROS);
  }

  /** The median of a stored sample of times. */
  public static double medianUs(JsonNode sample) {
    int at = sample.path("shares").valueStream().map(JsonNode::asDouble).toList().indexOf(0.5);
    return sample.path("quantilesUs").path(at).asDouble(0);
  }
}

package io.rvi.reference.mysql;

import io.rvi.api.LogClient;
import io.rvi.reference.common.BackendJars;
import io.rvi.reference.common.Executables;
import io.rvi.reference.kv.KvBackend;
import io.rvi.reference.kv.KvClient;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Installation;
import io.rvi.spi.server.ServerLaunch;
import io.rvi.spi.server.ServerSite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Backend {@code mysql}: installed MySQL servers under Group Replication, used as a log. */
public final class MysqlBackend extends KvBackend {
  static final String DRIVER = "com.mysql:mysql-connector-j:9.6.0";

  private static final Setting<String> EXECUTABLE =
      new Setting<>(
          "executable",
          SettingType.TEXT,
          "mysqld",
          "The MySQL server: a path, or a name to find in PATH.",
          text -> text.isBlank() ? "must name a program" : "");

  private static final Executables SERVER =
      new Executables(
          "mysql",
          "install it with \"micromamba create -p DIR -c conda-forge mysql-server\","
              + " and set mysql.executable to DIR/bin/mysqld");

  /**
   * Matches MySQL's version but not MariaDB's. MariaDB has no Group Replication, and appends its
   * name to the version.
   */
  private static final Pattern VERSION =
      Pattern.compile("Ver ((\\d{1,4})\\.\\d+\\.\\d+)(?!\\S*MariaDB)");

  private static final Pattern CLIENT = Pattern.compile("\\bmysql(?!d\\b)[a-z_]* +Ver ");
  private static final int OLDEST_MAJOR = 9;
  private static final int MEMBERS_MAX = 9;

  /**
   * The mean failure detection time. XCom, the Paxos layer of Group Replication, checks once a
   * second for a member that has been silent for DETECTOR_LIVE_TIMEOUT, 5 s.
   */
  private static final Duration DETECTION = Duration.ofMillis(5_500);

  /** The memory of an idle server, plus InnoDB's buffer pool and XCom's message cache. */
  private static final long MEMORY_BYTES = 900L << 20;

  /** Called by {@link java.util.ServiceLoader}. */
  public MysqlBackend() {}

  @Override
  public String name() {
    return "mysql";
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.IDEMPOTENT_APPENDS, Capability.DURABLE);
  }

  @Override
  public boolean runsOnJvm() {
    return false;
  }

  @Override
  public OptionalLong memoryBytes(Settings settings, int recordBytes) {
    return OptionalLong.of(MEMORY_BYTES);
  }

  @Override
  public Optional<Duration> fixedFailureDetection() {
    return Optional.of(DETECTION);
  }

  @Override
  public Map<Feature, String> missingFeatures() {
    Map<Feature, String> missing = super.missingFeatures();
    String inMemory = "its Paxos acceptors keep their state only in memory";
    missing.put(Feature.FLUSH_GROUP, inMemory);
    missing.put(Feature.FLUSH_EACH, inMemory);
    missing.put(Feature.REMOTE_HOSTS, "its servers take no password, so they bind loopback only");
    missing.put(Feature.FIXED_MEMBERSHIP, "its group expels a crashed member and shrinks");
    missing.put(Feature.ORDERLY_STOP, "a primary with writes in flight hangs on SIGTERM");
    return missing;
  }

  @Override
  public Map<String, String> unsupportedExperiments() {
    Map<String, String> unsupported = new HashMap<>(super.unsupportedExperiments());
    unsupported.put("detection", "its failure detection time is fixed");
    unsupported.put("rate", "its highest rate would measure SQL and InnoDB, not Paxos");
    String rejoins =
        "rvi configures the group to expel a member that is silent for 5 s, and turns off its"
            + " automatic rejoining";
    unsupported.put("slow", rejoins);
    unsupported.put("faults", rejoins);
    return unsupported;
  }

  @Override
  public List<Setting<?>> settings() {
    List<Setting<?>> all = new ArrayList<>(CommonSettings.all());
    all.add(EXECUTABLE);
    return List.copyOf(all);
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings, int nodes) {
    if (nodes > MEMBERS_MAX) {
      throw new SettingException("replicas", "a group has at most " + MEMBERS_MAX + " members");
    }
    return effective(settings);
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    Map<ParityItem, String> stated =
        super.effective(settings.with(CommonSettings.FAILURE_DETECTION, DETECTION));
    stated.put(ParityItem.TRANSPORT, "MySQL's protocol from clients, XCom between servers");
    stated.put(ParityItem.REPLICATION_WINDOW, "10");
    stated.put(
        ParityItem.ACK_POINT,
        "a majority of the group's current members, in memory, then committed by the leader");
    stated.put(
        ParityItem.IMPLEMENTATION,
        "MySQL Group Replication (Multi-Paxos), with one table used as a log: an unmodified server"
            + " with a single primary and a single Paxos leader; latency includes SQL, the binary"
            + " log and InnoDB; acceptors keep their state only in memory; a member is suspected"
            + " after a fixed 5 s, whatever failureDetection says, so its outages do not compare"
            + " with others. Unlike MySQL's defaults: a suspected member is expelled at once instead"
            + " of 5 s later (member-expel-timeout=0), so outages are about 5 s shorter; it does not"
            + " rejoin by itself (autorejoin-tries=0); a minority gives up after 1 s"
            + " (unreachable-majority-timeout=1); the communication stack is MYSQL and"
            + " paxos-single-leader is on; rvi's client starts the group and brings back expelled"
            + " members");
    return stated;
  }

  @Override
  public Optional<Duration> meanFailureDetection(Settings settings, int nodes) {
    return Optional.of(DETECTION);
  }

  @Override
  public Installation install(Settings settings) throws StartException {
    Path executable = executable(settings);
    String version = version(executable);
    BackendJars client = BackendJars.of(name());
    if (client.loader().getResource("com/mysql/cj/jdbc/Driver.class") == null) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "backend mysql: rvi does not include the JDBC driver; fetch it with: mvn"
              + " dependency:copy -Dartifact=%s \"-DoutputDirectory=%s\""
                  .formatted(DRIVER, client.directory()),
          null);
    }
    List<Path> files = new ArrayList<>(List.of(executable));
    files.addAll(client.jars());
    return new Installation("MySQL " + version, files);
  }

  @Override
  public Optional<String> leftOutOfPresets(Settings settings) {
    if (settings.given().containsKey(EXECUTABLE.key())) {
      return Optional.empty();
    }
    try {
      var unused = version(executable(settings));
      return Optional.empty();
    } catch (StartException e) {
      // Omit the cause, because it names a local directory that must not appear in the bundle.
      return Optional.of(
          "PATH has no MySQL %s server that runs (\"rvi doctor -P backend=mysql\" says why); %s"
              .formatted(OLDEST_MAJOR, SERVER.remedy()));
    }
  }

  private static String version(Path executable) throws StartException {
    String output = SERVER.versionOutput(executable);
    if (CLIENT.matcher(output).find()) {
      throw SERVER.unusable(executable + " is one of MySQL's tools, not its server mysqld", output);
    }
    Matcher version = VERSION.matcher(output);
    if (!version.find() || Integer.parseInt(version.group(2)) < OLDEST_MAJOR) {
      throw SERVER.unusable(executable + " is not MySQL " + OLDEST_MAJOR + " or later", output);
    }
    return version.group(1);
  }

  private static Path executable(Settings settings) throws StartException {
    return SERVER.find(settings.get(EXECUTABLE), System.getenv());
  }

  @Override
  public ServerLaunch launch(ServerSite site) throws StartException {
    return MysqlServers.launch(executable(site.settings()), site);
  }

  @Override
  public LogClient connect(ClientSpec spec) throws StartException {
    Settings settings = spec.settings().with(CommonSettings.FAILURE_DETECTION, DETECTION);
    ClientSpec own = new ClientSpec(spec.cluster(), spec.clientId(), spec.nodes(), settings);
    return new KvClient(own, loadStore("io.rvi.reference.mysql.client.MysqlStore", own), false, 0);
  }
}

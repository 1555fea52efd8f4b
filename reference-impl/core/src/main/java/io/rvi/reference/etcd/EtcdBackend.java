package io.rvi.reference.etcd;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.reference.common.BackendJars;
import io.rvi.reference.kv.KvBackend;
import io.rvi.reference.kv.KvClient;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Feature;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Installation;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import io.rvi.spi.server.ServerSite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;

/** Backend {@code etcd}: an installed etcd server, used as a log. */
public final class EtcdBackend extends KvBackend {
  static final Setting<String> EXECUTABLE =
      new Setting<>(
          "executable",
          SettingType.TEXT,
          "etcd",
          "The etcd server: a path, or a name to find in PATH.",
          text -> text.isBlank() ? "must name a program" : "");

  static final Setting<Long> QUOTA =
      new Setting<>(
          "quota-backend-bytes",
          SettingType.LARGE_BYTES,
          "8GiB",
          "Size of a server's database beyond which appends fail.",
          bytes -> bytes < 1 << 20 ? "must be at least 1MiB" : "");

  private static final String STORE = "io.rvi.reference.etcd.client.EtcdStore";
  private static final String PEER_PORT = "peer";

  /** The ratio of etcd's default election timeout to its default heartbeat interval. */
  private static final int HEARTBEATS_PER_ELECTION = 10;

  private static final long ELECTION_MS_MAX = 50_000;

  private static final int SNAPSHOT_COUNT = 10_000;

  /** The number of entries that etcd keeps after a snapshot, for slow followers. */
  private static final int CATCH_UP_ENTRIES = 5_000;

  private static final long IDLE_BYTES = 100L << 20;

  /** Called by {@link java.util.ServiceLoader}. */
  public EtcdBackend() {}

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.LINEARIZABLE_READS, Capability.IDEMPOTENT_APPENDS, Capability.DURABLE);
  }

  @Override
  public boolean runsOnJvm() {
    return false;
  }

  /**
   * Estimates a server's memory use. Versions 3.4 and 3.5 of etcd keep a fixed number of entries in
   * memory, and each entry is one batch.
   */
  @Override
  public OptionalLong memoryBytes(Settings settings, int recordBytes) {
    long entryBytes = Math.max(recordBytes, settings.get(CommonSettings.BATCH_BYTES));
    return OptionalLong.of(IDLE_BYTES + (SNAPSHOT_COUNT + CATCH_UP_ENTRIES) * entryBytes);
  }

  @Override
  public Optional<Setting<Long>> storageQuota() {
    return Optional.of(QUOTA);
  }

  @Override
  public Map<Feature, String> missingFeatures() {
    Map<Feature, String> missing = super.missingFeatures();
    missing.put(Feature.FLUSH_EACH, "etcd cannot be made to fsync once per request");
    return missing;
  }

  @Override
  public List<Setting<?>> settings() {
    List<Setting<?>> all = new ArrayList<>(CommonSettings.all());
    all.addAll(List.of(EXECUTABLE, QUOTA));
    return List.copyOf(all);
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings, int nodes) {
    var unused = heartbeatMs(settings, nodes);
    return effective(settings);
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    Map<ParityItem, String> stated = super.effective(settings);
    stated.put(ParityItem.TRANSPORT, "gRPC from clients, HTTP streams between servers");
    stated.put(ParityItem.REPLICATION_WINDOW, "512");
    stated.put(
        ParityItem.IMPLEMENTATION,
        "etcd, a key-value store used as a log: an unmodified server, written in Go, to which JVM"
            + " settings do not apply; rvi's client on jetcd's gRPC stubs writes each batch in one"
            + " compare-and-set transaction, so producers of one partition compete; snapshot-count is"
            + " 10000 and pre-vote is on, whatever the version's defaults");
    return stated;
  }

  @Override
  public Optional<Duration> meanFailureDetection(Settings settings, int nodes) {
    var unused = heartbeatMs(settings, nodes);
    return Optional.of(settings.get(CommonSettings.FAILURE_DETECTION));
  }

  /**
   * Returns the heartbeat interval that gives the configured mean failure detection time. A
   * follower's timer ticks once per interval, and its election timeout is a random 10 to 19 ticks.
   * The first tick may come at any time within an interval of the last message, so the follower
   * campaigns after 9 to 19 silent intervals, uniformly distributed. With n nodes, the earliest
   * follower campaigns after {@code 9 + 10 / n} intervals on average.
   */
  static long heartbeatMs(Settings settings, int nodes) {
    double intervals = HEARTBEATS_PER_ELECTION - 1 + (double) HEARTBEATS_PER_ELECTION / nodes;
    long heartbeat =
        Math.round(settings.get(CommonSettings.FAILURE_DETECTION).toMillis() / intervals);
    if (heartbeat * HEARTBEATS_PER_ELECTION > ELECTION_MS_MAX) {
      throw new SettingException(
          CommonSettings.FAILURE_DETECTION.key(),
          "needs an election timeout above etcd's limit of 50s; use at most 45s");
    }
    return heartbeat;
  }

  @Override
  public Installation install(Settings settings) throws StartException {
    EtcdExecutable.requireNeutral(System.getenv());
    Path executable = executable(settings);
    String version = EtcdExecutable.version(executable);
    List<Path> files = new ArrayList<>(List.of(executable));
    files.addAll(BackendJars.of(name()).jars());
    return new Installation("etcd " + version, files);
  }

  private static Path executable(Settings settings) throws StartException {
    return EtcdExecutable.find(settings.get(EXECUTABLE), System.getenv());
  }

  @Override
  public ServerLaunch launch(ServerSite site) throws StartException {
    Path file = site.configFile("etcd.yaml");
    // Given a configuration file, etcd ignores the ETCD_* variables that mirror its flags.
    Program server =
        new Program.Native(executable(site.settings()), List.of("--config-file", file.toString()));
    return new ServerLaunch(
        Map.of(file, configuration(site)),
        Optional.empty(),
        server,
        site.listen(site.self(), CLIENT_PORT));
  }

  static String configuration(ServerSite site) throws StartException {
    Settings settings = site.settings();
    if (settings.get(CommonSettings.FLUSH) == Flush.EACH) {
      throw new StartException(
          StartException.Kind.CONFIGURATION,
          "etcd cannot be made to fsync once per request; set flush to none or group",
          null);
    }
    List<ServerId> servers = site.servers(ServerId.Role.NODE);
    StringJoiner members = new StringJoiner(",");
    for (ServerId server : servers) {
      members.add(server + "=http://" + site.listen(server, PEER_PORT));
    }
    Endpoint client = site.listen(site.self(), CLIENT_PORT);
    Endpoint peer = site.listen(site.self(), PEER_PORT);
    long heartbeat = heartbeatMs(settings, servers.size());
    return String.join(
        "\n",
        "name: " + site.self(),
        "data-dir: '" + site.dataDir().toString().replace("'", "''") + "'",
        "listen-client-urls: http://" + client,
        "advertise-client-urls: http://" + client,
        "listen-peer-urls: http://" + peer,
        "initial-advertise-peer-urls: http://" + peer,
        "initial-cluster: " + members,
        "initial-cluster-token: " + site.cluster(),
        "heartbeat-interval: " + heartbeat,
        "election-timeout: " + heartbeat * HEARTBEATS_PER_ELECTION,
        "unsafe-no-fsync: " + (settings.get(CommonSettings.FLUSH) == Flush.NONE),
        "quota-backend-bytes: " + settings.get(QUOTA),
        "max-request-bytes: " + requestBytesMax(settings),
        "max-txn-ops: " + KvClient.PARTITIONS_MAX,
        // Set these keys explicitly, because their defaults differ between versions. snapshot-count
        // limits the number of entries in memory.
        "pre-vote: true",
        "snapshot-count: " + SNAPSHOT_COUNT,
        "logger: zap",
        "log-level: warn",
        "");
  }

  @Override
  public LogClient connect(ClientSpec spec) throws StartException {
    return new KvClient(spec, loadStore(STORE, spec), true, 0);
  }
}

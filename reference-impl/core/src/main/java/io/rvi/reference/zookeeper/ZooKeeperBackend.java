package io.rvi.reference.zookeeper;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.reference.common.OwnJars;
import io.rvi.reference.kv.KvBackend;
import io.rvi.reference.kv.KvClient;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.Version;

/** Backend {@code zookeeper}: ZooKeeper's own quorum server, used as a log. */
public final class ZooKeeperBackend extends KvBackend {
  static final Setting<Long> RETENTION =
      new Setting<>(
          "heap.retention",
          SettingType.LARGE_BYTES,
          "128MiB",
          "How much of a topic the servers keep in their heaps; appends delete older batches. Keep"
              + " it at a quarter of heap or less.",
          bytes -> bytes < 1 << 20 ? "must be at least 1MiB" : "");

  private static final String MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
  private static final int SYNC_LIMIT_TICKS = 6;

  /** The time limit for a follower to load a snapshot from its leader. */
  private static final long INIT_LIMIT_MS = 20_000;

  /**
   * The maximum payload of one write. A ZooKeeper client reads values of at most 2 MB, unless a
   * JVM-wide property raises that limit.
   */
  private static final int PAYLOAD_BYTES_MAX = 1536 << 10;

  /** Called by {@link java.util.ServiceLoader}. */
  public ZooKeeperBackend() {}

  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.IDEMPOTENT_APPENDS, Capability.DURABLE);
  }

  @Override
  public boolean noticesKills() {
    return true;
  }

  @Override
  public List<Setting<?>> settings() {
    List<Setting<?>> all = new ArrayList<>(CommonSettings.all());
    all.add(RETENTION);
    return List.copyOf(all);
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    requireReadable(settings);
    Map<ParityItem, String> stated = super.effective(settings);
    stated.put(
        ParityItem.FAILURE_DETECTION,
        tickMs(settings) * SYNC_LIMIT_TICKS + "ms for a pause, at once for a kill");
    stated.put(ParityItem.TRANSPORT, "ZooKeeper's own protocols over TCP");
    stated.put(ParityItem.REPLICATION_WINDOW, "no limit");
    stated.put(
        ParityItem.IMPLEMENTATION,
        "ZooKeeper (ZAB), a key-value store used as a log: an unmodified server, which detects a"
            + " kill by its closed connections; rvi's adapter on the official client writes each"
            + " batch in one compare-and-set multi, so producers of one partition compete, deletes"
            + " batches beyond "
            + RETENTION.key()
            + ", and opens a new session instead of waiting up to 2 s for a reconnection");
    return stated;
  }

  @Override
  public Optional<Duration> meanFailureDetection(Settings settings, int nodes) {
    return Optional.of(Duration.ofMillis(tickMs(settings) * SYNC_LIMIT_TICKS));
  }

  private static void requireReadable(Settings settings) {
    for (Setting<Integer> size :
        List.of(CommonSettings.RECORD_BYTES_MAX, CommonSettings.BATCH_BYTES)) {
      if (settings.get(size) > PAYLOAD_BYTES_MAX) {
        throw new SettingException(size.key(), "must be at most 1536KiB for ZooKeeper");
      }
    }
  }

  private static long tickMs(Settings settings) {
    return Math.round(
        (double) settings.get(CommonSettings.FAILURE_DETECTION).toMillis() / SYNC_LIMIT_TICKS);
  }

  @Override
  public Installation install(Settings settings) throws StartException {
    String version = Version.getFullVersion().replaceFirst("[-,].*", "");
    return new Installation(
        "Apache ZooKeeper " + version, List.of(OwnJars.jarOf(name(), Version.class)));
  }

  @Override
  public ServerLaunch launch(ServerSite site) throws StartException {
    Settings settings = site.settings();
    requireReadable(settings);
    Path configuration = site.configFile("zoo.cfg");
    Path logging = site.configFile("logback.xml");
    Flush flush = settings.get(CommonSettings.FLUSH);
    Map<String, String> properties = new TreeMap<>();
    properties.put("logback.configurationFile", logging.toString());
    properties.put("jute.maxbuffer", Integer.toString(requestBytesMax(settings)));
    properties.put("zookeeper.forceSync", flush == Flush.NONE ? "no" : "yes");
    if (flush == Flush.EACH) {
      properties.put("zookeeper.maxBatchSize", "1");
    }
    return new ServerLaunch(
        Map.of(
            configuration,
            configuration(site),
            logging,
            OwnJars.LOGGING,
            site.dataDir().resolve("myid"),
            site.self().number() + "\n"),
        Optional.empty(),
        new Program.Jvm(OwnJars.classPath(), properties, MAIN, List.of(configuration.toString())),
        site.listen(site.self(), CLIENT_PORT));
  }

  private static String configuration(ServerSite site) throws StartException {
    long tickMs = tickMs(site.settings());
    Endpoint client = site.listen(site.self(), CLIENT_PORT);
    List<String> lines =
        new ArrayList<>(
            List.of(
                "dataDir=" + escaped(site.dataDir().toString()),
                "clientPortAddress=" + client.host(),
                "clientPort=" + client.port(),
                "tickTime=" + tickMs,
                "syncLimit=" + SYNC_LIMIT_TICKS,
                "initLimit=" + Math.max(SYNC_LIMIT_TICKS, INIT_LIMIT_MS / tickMs),
                "minSessionTimeout=" + ZooKeeperStore.SESSION_MS,
                "maxSessionTimeout=" + ZooKeeperStore.SESSION_MS,
                // All clients may come from one address.
                "maxClientCnxns=0",
                // Run the ZAB protocol even with a single server.
                "standaloneEnabled=false",
                "admin.enableServer=false",
                "4lw.commands.whitelist=srvr"));
    for (ServerId server : site.servers(ServerId.Role.NODE)) {
      lines.add(
          "server.%s=%s:%s"
              .formatted(
                  server.number(),
                  site.listen(server, "quorum"),
                  site.listen(server, "election").port()));
    }
    return String.join("\n", lines) + "\n";
  }

  /** Escapes a value for the configuration file, which ZooKeeper reads as Latin-1 properties. */
  private static String escaped(String text) {
    return text.chars()
        .mapToObj(
            c -> c < ' ' || c > '~' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c))
        .collect(Collectors.joining());
  }

  @Override
  public LogClient connect(ClientSpec spec) {
    requireReadable(spec.settings());
    return new KvClient(spec, new ZooKeeperStore(spec), false, spec.settings().get(RETENTION));
  }
}

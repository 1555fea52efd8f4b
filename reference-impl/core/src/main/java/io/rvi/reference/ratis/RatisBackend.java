package io.rvi.reference.ratis;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.reference.common.OwnJars;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Feature;
import io.rvi.spi.ParityItem;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Installation;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerBackend;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import io.rvi.spi.server.ServerSite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/**
 * Backend {@code ratis}: unmodified Apache Ratis. It is the baseline for measuring the changes that
 * the {@code raft} backend makes to Ratis.
 */
public final class RatisBackend implements ServerBackend {
  /**
   * The ratio of the mean failure detection time to the minimum election timeout, for 2, 3, ...
   * nodes. A test checks that these factors equal those of the {@code raft} backend.
   */
  private static final double[] DETECTION_FACTORS = {2.280, 1.960, 1.806, 1.711, 1.643, 1.590};

  /**
   * The maximum payload of an entry. Ratis's default buffers hold an entry of 4 MiB, including its
   * headers.
   */
  private static final int PAYLOAD_BYTES_MAX = 3 << 20;

  private static final int DEFAULT_WINDOW = 8;

  /**
   * The estimated heap use per log entry. By default Ratis logs an extra metadata entry for each
   * commit, which the {@code raft} backend turns off. The estimate is therefore twice what that
   * backend needs, plus the space for the index that maps offsets to entries.
   */
  private static final int HEAP_BYTES_PER_ENTRY = 1000;

  /**
   * One class from each Ratis jar. The classes locate the jars, so that a result bundle can record
   * their hashes.
   */
  private static final List<String> PARTS =
      List.of("server.impl.RaftServerProxy", "client.RaftClient", "grpc.GrpcFactory");

  /** Called by {@link java.util.ServiceLoader}. */
  public RatisBackend() {}

  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public ReplicationProtocol protocol(Settings settings) {
    return ReplicationProtocol.MAJORITY;
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.IDEMPOTENT_APPENDS, Capability.DURABLE);
  }

  @Override
  public Map<Feature, String> missingFeatures() {
    return Map.of(
        Feature.FLUSH_NONE, "even with unsafe-flush, Ratis queues an fsync after every write",
        Feature.EMBEDDED, "its servers run only as separate processes",
        Feature.PLACEMENT, "one Raft group holds every partition on every node");
  }

  @Override
  public Map<String, String> unsupportedExperiments() {
    return Map.of(
        "deployment", "it has one leader for all partitions",
        "durability", "rvi cannot read a stopped server's files to see what a power loss took");
  }

  @Override
  public int heapBytesPerEntry() {
    return HEAP_BYTES_PER_ENTRY;
  }

  @Override
  public List<Setting<?>> settings() {
    List<Setting<?>> all = new ArrayList<>(CommonSettings.all());
    all.add(Setting.passThrough("Any other key of Ratis's servers."));
    return all;
  }

  @Override
  public Map<String, String> derivedSettings(Settings settings, int nodes) {
    var unused = RatisKeys.given(settings);
    return Map.of();
  }

  @Override
  public Optional<String> nativeValue(String key, String text) {
    return RatisKeys.inRatisUnits(key, text);
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    requireSmallEntries(settings);
    int window = settings.get(CommonSettings.REPLICATION_WINDOW);
    Map<ParityItem, String> stated = ParityItem.ofCommon(settings);
    stated.put(ParityItem.LINGER, "0ms");
    stated.put(ParityItem.STALL_MAX, "no limit");
    stated.put(ParityItem.LEADER_BALANCE, "0ms");
    stated.put(ParityItem.LEADER_PLACEMENT, "one elected leader for all partitions");
    stated.put(ParityItem.RETRIES, "until request.deadline");
    stated.put(ParityItem.RETRY_PAUSE, "20 ms; an attempt ends after 3000 ms");
    stated.put(ParityItem.ACK_POINT, "a majority of the replicas, the leader among them");
    stated.put(ParityItem.TRANSPORT, "gRPC over TCP, by Ratis");
    stated.put(ParityItem.REPLICATION_WINDOW, "" + (window == 0 ? DEFAULT_WINDOW : window));
    stated.put(
        ParityItem.IMPLEMENTATION,
        "Apache Ratis, unmodified: its own RaftClient, gRPC transport and metrics, and its default"
            + " settings except for the election timeouts, flush and replicationWindow; rvi adds a"
            + " state machine that assigns offsets, and batches records before RaftClient");
    RatisKeys.given(settings)
        .forEach(
            (key, value) ->
                stated.merge(
                    ParityItem.IMPLEMENTATION,
                    "; overridden by " + key + "=" + value,
                    String::concat));
    return stated;
  }

  @Override
  public Optional<Duration> meanFailureDetection(Settings settings, int nodes) {
    return Optional.of(settings.get(CommonSettings.FAILURE_DETECTION));
  }

  private static void requireSmallEntries(Settings settings) {
    for (Setting<Integer> size :
        List.of(CommonSettings.RECORD_BYTES_MAX, CommonSettings.BATCH_BYTES)) {
      if (settings.get(size) > PAYLOAD_BYTES_MAX) {
        throw new SettingException(size.key(), "must be at most 3MiB for Ratis's default buffers");
      }
    }
  }

  @Override
  public Installation install(Settings settings) throws StartException {
    ClassLoader loader = RatisBackend.class.getClassLoader();
    try (InputStream in = loader.getResourceAsStream("ratis-version.properties")) {
      var unused = loader.loadClass("org.apache.ratis.metrics.impl.MetricRegistriesImpl");
      Set<Path> jars = new LinkedHashSet<>();
      for (String part : PARTS) {
        jars.add(OwnJars.jarOf(name(), loader.loadClass("org.apache.ratis." + part)));
      }
      Properties build = new Properties();
      build.load(Objects.requireNonNull(in));
      return new Installation("Apache Ratis " + build.getProperty("version"), List.copyOf(jars));
    } catch (ClassNotFoundException | IOException e) {
      throw incomplete(e);
    }
  }

  @Override
  public ServerLaunch launch(ServerSite site) throws StartException {
    Endpoint own = site.listen(site.self(), CLIENT_PORT);
    List<ServerId> servers = site.servers(ServerId.Role.NODE);
    List<String> arguments = new ArrayList<>(List.of(site.cluster(), site.self().toString()));
    for (ServerId server : servers) {
      Endpoint route =
          server.equals(site.self()) ? own : site.route(site.self(), server, CLIENT_PORT);
      arguments.addAll(List.of("--peer", server.toString(), route.toString()));
    }
    keys(site.settings(), servers.size(), own, site.dataDir())
        .forEach((key, value) -> arguments.addAll(List.of("--set", key, value)));
    Path logging = site.configFile("logback.xml");
    Program server =
        new Program.Jvm(
            OwnJars.classPath(),
            Map.of("logback.configurationFile", logging.toString()),
            StockLoader.class.getName(),
            arguments);
    return new ServerLaunch(Map.of(logging, OwnJars.LOGGING), Optional.empty(), server, own);
  }

  /** Every Ratis key that a server is given. */
  static Map<String, String> keys(Settings settings, int nodes, Endpoint own, Path dataDir)
      throws StartException {
    requireSmallEntries(settings);
    Flush flush = settings.get(CommonSettings.FLUSH);
    if (flush == Flush.NONE) {
      throw refusal("Ratis cannot run without fsync; set flush to group or each");
    }
    if (dataDir.toString().contains(",")) {
      throw refusal("Ratis would read " + dataDir + " as a list; choose a path without a comma");
    }
    double factor =
        DETECTION_FACTORS[Math.min(Math.max(nodes - 2, 0), DETECTION_FACTORS.length - 1)];
    long minMs =
        Math.round(settings.get(CommonSettings.FAILURE_DETECTION).toNanos() / 1e6 / factor);
    Map<String, String> keys = RatisKeys.given(settings);
    keys.put("raft.grpc.server.host", own.host());
    keys.put("raft.grpc.server.port", Integer.toString(own.port()));
    keys.put("raft.server.storage.dir", dataDir.toString());
    keys.put("raft.server.rpc.timeout.min", minMs + "ms");
    keys.put("raft.server.rpc.timeout.max", 2 * minMs + "ms");
    if (flush == Flush.EACH) {
      keys.put(RatisKeys.FORCE_SYNC_NUM, "1");
    }
    int window = settings.get(CommonSettings.REPLICATION_WINDOW);
    if (window > 0) {
      keys.put("raft.grpc.server.leader.outstanding.appends.max", Integer.toString(window));
    }
    return keys;
  }

  @Override
  public LogClient connect(ClientSpec spec) throws StartException {
    requireSmallEntries(spec.settings());
    try {
      return StockLoader.INSTANCE.connect(spec);
    } catch (ReflectiveOperationException | LinkageError e) {
      throw incomplete(e.getCause() == null ? e : e.getCause());
    }
  }

  private static StartException refusal(String why) {
    return new StartException(StartException.Kind.CONFIGURATION, why, null);
  }

  private static StartException incomplete(Throwable cause) {
    return new StartException(
        StartException.Kind.MACHINE,
        "backend ratis: cannot load Ratis (" + cause + "); rebuild or reinstall rvi",
        cause);
  }
}

package io.rvi.reference.kafka;

import io.rvi.api.LogClient;
import io.rvi.common.ProductParts;
import io.rvi.reference.common.BackendJars;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.ParityItem;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.Attachable;
import io.rvi.spi.attach.ClientConfig;
import io.rvi.spi.attach.ExistingCluster;
import io.rvi.spi.server.Installation;
import io.rvi.spi.server.ServerBackend;
import io.rvi.spi.server.ServerLaunch;
import io.rvi.spi.server.ServerSite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Backend {@code kafka}: Apache Kafka in KRaft mode, with dedicated controllers. */
public final class KafkaBackend implements ServerBackend, Attachable, ProductParts {
  /**
   * The product and its version. The version must match the one in the module reference-kafka,
   * where a test compares the two.
   */
  public static final String PRODUCT = "Apache Kafka 4.4.0";

  private static final String NAME = "kafka";

  /** Called by {@link ServiceLoader}. */
  public KafkaBackend() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.IDEMPOTENT_APPENDS, Capability.DURABLE, Capability.OFFLINE_READING);
  }

  @Override
  public ReplicationProtocol protocol(Settings settings) {
    return ReplicationProtocol.IN_SYNC_SET;
  }

  @Override
  public Map<Feature, String> missingFeatures() {
    return Map.of(
        Feature.FLUSH_GROUP, "Kafka has no group commit",
        Feature.EMBEDDED, "Kafka runs only as separate processes");
  }

  @Override
  public boolean electsLastLeader() {
    return true;
  }

  @Override
  public boolean canShareJvm() {
    return true;
  }

  @Override
  public boolean hasCoordinators() {
    return true;
  }

  @Override
  public boolean announcesAddresses() {
    return true;
  }

  @Override
  public List<Setting<?>> settings() {
    return KafkaSettings.ALL;
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    return KafkaParity.effective(settings);
  }

  @Override
  public Optional<Duration> meanFailureDetection(Settings settings, int nodes) {
    return Optional.of(KafkaParity.meanDetection(settings));
  }

  /**
   * Validates the settings and returns the derived timers. Kafka's jars are needed only if the user
   * has changed any of Kafka's own ("native") configuration keys, which must then be checked.
   */
  @Override
  public Map<String, String> derivedSettings(Settings settings, int nodes) {
    try {
      checkNativeKeys(settings);
      var unused = KafkaSettings.producer(settings);
      checkServers(settings);
    } catch (StartException e) {
      String key = NativeKeys.changes(settings).keySet().iterator().next();
      throw new SettingException(key, "cannot be checked: " + e.getMessage());
    }
    Map<String, String> derived = new TreeMap<>();
    KafkaSettings.timers(settings).forEach((key, ms) -> derived.put(key, ms + "ms"));
    return derived;
  }

  @Override
  public void checkRecordSize(Settings settings, int recordBytes) {
    NativeKeys.checkRecordSize(settings, recordBytes);
  }

  @Override
  public Map<String, String> durabilityChanges(Settings settings) {
    return NativeKeys.durabilityChanges(settings);
  }

  @Override
  public List<String> settingsWarnings(Settings settings) {
    List<String> warnings = new ArrayList<>(NativeKeys.warnings(settings));
    for (String key : new TreeSet<>(KafkaSettings.nativeKeys(settings).keySet())) {
      String ofProducer = KafkaSettings.PRODUCER + key;
      if (!KafkaSettings.isProducerKey(key)
          && !settings.given().containsKey(ofProducer)
          && firstDefined(ofProducer).isPresent()) {
        warnings.add(
            "%s is set on the servers only; to set the producer's key of that name, write %s.%s"
                .formatted(key, NAME, ofProducer));
      }
    }
    return warnings;
  }

  /** The servers come first, because a key that the producer has too has always gone to them. */
  @Override
  public String spelling(String key) {
    return firstDefined(key, KafkaSettings.PRODUCER + key, KafkaSettings.CONSUMER + key)
        .orElse(key);
  }

  @Override
  public Optional<String> recipient(String key) {
    boolean isCommon = CommonSettings.all().stream().anyMatch(one -> one.key().equals(key));
    return isCommon || KafkaSettings.isProducerKey(key)
        ? Optional.empty()
        : Optional.of("the servers");
  }

  @Override
  public boolean isRedundant(Settings settings, String key) {
    return KafkaSettings.nativeKeys(settings).containsKey(key)
        && !NativeKeys.unlikeRvis(settings).containsKey(key);
  }

  private static Optional<String> firstDefined(String... keys) {
    try {
      return withAdapter(adapter -> Stream.of(keys).filter(adapter::defines).findFirst());
    } catch (StartException notInstalled) {
      // The check of the key reports this.
      return Optional.empty();
    }
  }

  @Override
  public Map<String, String> supersededKeys() {
    return NativeKeys.SUPERSEDED;
  }

  @Override
  public Optional<String> nativeValue(String key, String text) {
    try {
      return withAdapter(adapter -> adapter.defines(key))
          ? Optional.of(NativeKeys.inKafkasUnits(key, text))
          : Optional.empty();
    } catch (StartException e) {
      throw new SettingException(key, "cannot be checked: " + e.getMessage());
    }
  }

  @Override
  public Installation install(Settings settings) throws StartException {
    return new Installation(PRODUCT, BackendJars.of(NAME).jars());
  }

  @Override
  public ServerLaunch launch(ServerSite site) throws StartException {

    try {
      checkNativeKeys(site.settings());
      return KafkaServers.launch(site, BackendJars.of(NAME).jars());
    } catch (SettingException e) {
      throw unusable(e);
    }
  }

  @Override
  public LogClient connect(ClientSpec spec) throws StartException {
    try {
      checkNativeKeys(spec.settings());
      Map<String, String> producer = KafkaSettings.clientProducer(spec.settings());
      return withAdapter(adapter -> adapter.connect(spec, producer));
    } catch (SettingException e) {
      throw unusable(e);
    }
  }

  @Override
  public OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
    try {
      return withAdapter(adapter -> adapter).readOffline(dataDir, topic, partition);
    } catch (StartException e) {
      throw new IOException("cannot read " + dataDir + ": " + e.getMessage(), e);
    }
  }

  @Override
  public ExistingCluster attach(ClientConfig config) throws StartException, InterruptedException {
    return withAdapter(adapter -> adapter).attach(config);
  }

  private static StartException unusable(SettingException e) {
    return new StartException(StartException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
  }

  /** Checks each native key by itself, and reports all faults together. */
  private static void checkNativeKeys(Settings settings) throws StartException {
    Map<String, String> changes = NativeKeys.unlikeRvis(settings);
    List<SettingException> faults = new ArrayList<>(NativeKeys.refusals(changes));
    faults.forEach(fault -> changes.remove(fault.key()));
    for (Map.Entry<String, String> entry : changes.entrySet()) {
      try {
        var unused =
            withAdapter(
                adapter -> {
                  adapter.check(entry.getKey(), entry.getValue());
                  return true;
                });
      } catch (SettingException fault) {
        faults.add(fault);
      } catch (StartException notInstalled) {
        SettingException.throwIfAny(faults);
        throw notInstalled;
      }
    }
    SettingException.throwIfAny(faults);
  }

  /**
   * Lets Kafka judge the servers' keys together. Its complaint names keys only in prose, so the
   * fault goes to the first of the user's keys without which Kafka would not make that complaint.
   */
  private static void checkServers(Settings settings) throws StartException {
    List<String> keys =
        NativeKeys.changes(settings).keySet().stream()
            .filter(key -> !KafkaSettings.isProducerKey(key))
            .toList();
    Optional<String> objection = keys.isEmpty() ? Optional.empty() : objection(settings);
    if (objection.isEmpty()) {
      return;
    }
    String culprit = keys.get(0);
    for (String key : keys) {
      Map<String, String> rest = settings.given();
      rest.remove(key);
      if (!objection(Settings.resolve(KafkaSettings.ALL, rest)).equals(objection)) {
        culprit = key;
        break;
      }
    }
    throw new SettingException(
        culprit, "Kafka would not start: " + objection.get() + "; change or remove the key");
  }

  private static Optional<String> objection(Settings settings) throws StartException {
    Map<String, String> server = KafkaSettings.server(settings);
    return withAdapter(adapter -> adapter.objection(server));
  }

  /**
   * Runs an action with Kafka's class loader as the context class loader. Kafka and its logger find
   * classes and resources through the context class loader.
   */
  private static <T> T withAdapter(Function<KafkaAdapter, T> action) throws StartException {
    ClassLoader loader = BackendJars.of(NAME).loader();
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return action.apply(ServiceLoader.load(KafkaAdapter.class, loader).iterator().next());
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}

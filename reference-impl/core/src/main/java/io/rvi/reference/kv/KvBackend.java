package io.rvi.reference.kv;

import io.rvi.api.Flush;
import io.rvi.reference.common.BackendJars;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.ParityItem;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerBackend;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/** The base class of the backends that use a key-value store as a log. */
public abstract class KvBackend implements ServerBackend {
  /**
   * An upper bound on the bytes that are added to one write by its keys, record lengths and
   * deletions.
   */
  private static final int REQUEST_OVERHEAD_BYTES = 128 << 10;

  private static final Duration ATTEMPT_MIN = Duration.ofSeconds(2);

  /** For subclasses. */
  protected KvBackend() {}

  /** The timeout of one attempt at a request. A leader change ends an attempt sooner. */
  public static Duration attemptTimeout(Settings settings) {
    Duration derived = settings.get(CommonSettings.FAILURE_DETECTION).multipliedBy(4);
    return derived.compareTo(ATTEMPT_MIN) > 0 ? derived : ATTEMPT_MIN;
  }

  /** The largest request that a server must accept. */
  protected static int requestBytesMax(Settings settings) {
    return REQUEST_OVERHEAD_BYTES
        + Math.max(
            settings.get(CommonSettings.RECORD_BYTES_MAX),
            settings.get(CommonSettings.BATCH_BYTES));
  }

  /** Creates a store whose class is on the backend's own class path. */
  protected final Store loadStore(String className, ClientSpec spec) throws StartException {
    try {
      return Class.forName(className, true, BackendJars.of(name()).loader())
          .asSubclass(Store.class)
          .getConstructor(ClientSpec.class)
          .newInstance(spec);
    } catch (ReflectiveOperationException | LinkageError e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new StartException(
          StartException.Kind.MACHINE,
          "backend %s: cannot load its client (%s); rebuild or reinstall rvi"
              .formatted(name(), cause),
          e);
    }
  }

  @Override
  public ReplicationProtocol protocol(Settings settings) {
    return ReplicationProtocol.MAJORITY;
  }

  @Override
  public boolean isKeyValueStore() {
    return true;
  }

  @Override
  public Map<Feature, String> missingFeatures() {
    Map<Feature, String> missing = new EnumMap<>(Feature.class);
    missing.put(Feature.EMBEDDED, "its servers run only as separate processes");
    missing.put(Feature.LINK_FAULTS, "its servers dial each other directly, past the lab's links");
    missing.put(Feature.PLACEMENT, "one consensus group holds every partition on every node");
    return missing;
  }

  @Override
  public Map<String, String> unsupportedExperiments() {
    return Map.of(
        "deployment", "it has one leader for all partitions, and its links cannot be delayed",
        "durability", "rvi cannot read a stopped server's files to see what a power loss took");
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    Map<ParityItem, String> stated = ParityItem.ofCommon(settings);
    // A client has only one write in flight per partition, so a batch consists of the records that
    // arrived during the previous write.
    stated.put(ParityItem.IN_FLIGHT, "1");
    stated.put(ParityItem.LINGER, "0ms");
    stated.put(ParityItem.STALL_MAX, "no limit");
    stated.put(ParityItem.LEADER_BALANCE, "0ms");
    stated.put(ParityItem.LEADER_PLACEMENT, "one elected leader for all partitions");
    stated.put(ParityItem.RETRIES, "until request.deadline");
    stated.put(
        ParityItem.RETRY_PAUSE,
        "polls for the leader every %s ms after a failure or %s ms without a response; an attempt ends after %s ms"
            .formatted(
                Router.POLL.toMillis(),
                Router.OVERDUE.toMillis(),
                attemptTimeout(settings).toMillis()));
    stated.put(ParityItem.ACK_POINT, "a majority of the replicas, then applied by the leader");
    if (settings.get(CommonSettings.FLUSH) == Flush.NONE) {
      stated.put(ParityItem.UNAWAITED_FSYNC, "left to the system");
    }
    return stated;
  }
}

package io.rvi.spi;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.RequestFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An implementation of a replicated log. Implementations have a public no-argument constructor,
 * hold no state that outlives their nodes and clients, and are registered in {@code
 * META-INF/services}.
 */
public interface LogBackend {
  /** The backend's name in configuration: lower-case letters and digits, such as {@code isr}. */
  String name();

  /** What the backend supports beyond appending and reading committed records. */
  Set<Capability> capabilities();

  /** The backend's acknowledgement rule under the given settings. */
  default ReplicationProtocol protocol(Settings settings) {
    return ReplicationProtocol.UNDECLARED;
  }

  /** The experiments that the backend cannot run, by name, with the reason. Run plans skip them. */
  default Map<String, String> unsupportedExperiments() {
    return Map.of();
  }

  /**
   * The features that the backend lacks, with the reason. Run plans skip any work that needs a
   * missing feature.
   */
  default Map<Feature, String> missingFeatures() {
    return Map.of();
  }

  /** A warning, if any, about putting load on this many partitions. Run plans print it. */
  default Optional<String> partitionsWarning(int partitions) {
    return Optional.empty();
  }

  /** Warnings about settings that are valid but can distort a result. Run plans print them. */
  default List<String> settingsWarnings(Settings settings) {
    return List.of();
  }

  /**
   * The maximum number of heap bytes that a replica retains per log entry (one client batch). It is
   * 0 unless the backend indexes its whole retained log in the heap. Run plans use the value to
   * warn of loads that would exhaust the heap or the disk.
   */
  default int heapBytesPerEntry() {
    return 0;
  }

  /** Every setting that the backend accepts, including {@link CommonSettings}, each listed once. */
  List<Setting<?>> settings();

  /**
   * The effective value of each {@link ParityItem} under the given settings, in a form that is
   * comparable across backends. Override this if the backend's own keys affect an item, or to
   * report more items.
   *
   * @return the value of each item as text; a missing item is shown as not stated
   * @throws SettingException if two settings contradict each other
   */
  default Map<ParityItem, String> effective(Settings settings) {
    return ParityItem.ofCommon(settings);
  }

  /** Like {@link #effective(Settings)}, for a backend whose items depend on the cluster's size. */
  default Map<ParityItem, String> effective(Settings settings, int nodes) {
    return effective(settings);
  }

  /**
   * The mean time from a leader's crash until it is detected, or empty if the backend's timeouts
   * give no simple mean. Outage trials derive their wait times from it.
   *
   * <p>The default implementation parses a duration from the start of the backend's text for {@link
   * ParityItem#FAILURE_DETECTION}.
   *
   * @throws SettingException if two settings contradict each other
   */
  default Optional<Duration> meanFailureDetection(Settings settings, int nodes) {
    String stated = effective(settings, nodes).getOrDefault(ParityItem.FAILURE_DETECTION, "");
    try {
      return Optional.of(SettingType.DURATION.parse(stated.split(" ", 2)[0]));
    } catch (IllegalArgumentException noDuration) {
      return Optional.empty();
    }
  }

  /**
   * The effective values of the settings that the backend can derive from other settings. The map
   * goes from each key to its value as text.
   *
   * @throws SettingException if two settings contradict each other
   */
  default Map<String, String> derivedSettings(Settings settings, int nodes) {
    return Map.of();
  }

  /**
   * Checks that a record of this payload size fits the limits that the backend's own keys set.
   *
   * @throws SettingException naming the key whose limit is too low
   */
  default void checkRecordSize(Settings settings, int recordBytes) {}

  /**
   * Describes the backend-specific settings that change what an acknowledgement guarantees, apart
   * from {@code flush} and {@code min.insync.replicas}. Reports and the output of {@code rvi cite}
   * show each description beside the figures.
   *
   * @return a map from each such key to a short noun phrase, such as {@code unclean leader
   *     election}
   */
  default Map<String, String> durabilityChanges(Settings settings) {
    return Map.of();
  }

  /**
   * Returns the backend-specific keys that have no effect in a benchmark run. Each is mapped to the
   * run's key that replaces it. A run prints a note if the two keys have different values.
   */
  default Map<String, String> supersededKeys() {
    return Map.of();
  }

  /**
   * Translates a value for a key that is {@linkplain Setting#passThrough passed through} to the
   * backend's product. This lets a key without a backend prefix reach the product too.
   *
   * @param text the value, in rvi's notation (such as {@code 64MiB}) or in the product's
   * @return the value in the product's notation, which {@link #derivedSettings} must still check;
   *     empty if the product has no such key
   * @throws SettingException if the product's keys cannot be looked up
   */
  default Optional<String> nativeValue(String key, String text) {
    return Optional.empty();
  }

  /** The external services that a cluster of this backend needs. */
  Set<Service> services();

  /**
   * Starts a node and returns once it serves requests. The node may not have connected to its peers
   * yet.
   *
   * @throws StartException if the node cannot start. The message names the port, path, service or
   *     key at fault, and nothing is left running.
   */
  LogNode startNode(NodeSpec spec) throws StartException;

  /**
   * Creates a client without waiting for the cluster. If the cluster is unreachable, the first
   * operation fails.
   *
   * @throws StartException if the spec is invalid
   */
  LogClient connect(ClientSpec spec) throws StartException;

  /**
   * Opens a partition's log for reading, directly from a stopped node's data directory.
   *
   * @param dataDir the node's {@link NodeSpec#dataDir}
   * @throws RequestFailedException with {@link ErrorCode#UNSUPPORTED} if the backend lacks {@link
   *     Capability#OFFLINE_READING}, or with {@link ErrorCode#UNKNOWN_PARTITION} if the directory
   *     holds no replica of the partition
   * @throws IOException if the directory is unreadable or in use; the message names the directory
   */
  default OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
    throw new RequestFailedException(
        ErrorCode.UNSUPPORTED, "backend " + name() + " can't read a stopped node's directory");
  }
}

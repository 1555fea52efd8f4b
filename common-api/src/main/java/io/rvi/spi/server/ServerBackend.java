package io.rvi.spi.server;

import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Service;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A backend whose nodes are processes of another program.
 *
 * <p>The harness starts, signals, measures and kills the processes. It normally rejects a run whose
 * backends differ in the effective value of a common setting. It accepts the difference if the
 * program cannot apply that setting. Any other kind of backend must explain such a difference in
 * {@code missingFeatures()}.
 *
 * <p>Methods that only describe the backend must work even if the program is not installed. Servers
 * must connect to their peers through {@code ServerSite.route}, unless the backend lists {@code
 * LINK_FAULTS} in {@code missingFeatures()}.
 */
public interface ServerBackend extends LogBackend {
  /**
   * The name of the port on which a node serves clients. The addresses in {@link
   * io.rvi.spi.ClientSpec#nodes} lead to this port.
   */
  String CLIENT_PORT = "client";

  /**
   * The name of the port for clients that bypass the harness's fault-injecting proxies; see {@link
   * #announcesAddresses}.
   */
  String OBSERVER_PORT = "observer";

  /**
   * Locates the program. If the program is missing, the backend downloads it where possible. Safe
   * to call repeatedly.
   *
   * @throws StartException naming what is missing and how to install it
   */
  Installation install(Settings settings) throws StartException;

  /** Describes the process of one server. Called before each start of that server. */
  ServerLaunch launch(ServerSite site) throws StartException;

  /**
   * Whether {@link #launch} returns a {@link Program.Jvm}. The plan for a run needs this
   * information before the program is installed.
   */
  default boolean runsOnJvm() {
    return true;
  }

  /**
   * Whether several nodes, also of different clusters, can run in one JVM. The harness then calls
   * the main method of their {@link Program.Jvm} once for each, on a thread of its own. Only their
   * arguments may differ.
   */
  default boolean canShareJvm() {
    return false;
  }

  /** The setting that limits the bytes that one server stores, if the product has such a quota. */
  default Optional<Setting<Long>> storageQuota() {
    return Optional.empty();
  }

  /**
   * The memory that a node may take under sustained load with records of this size. Empty if the
   * JVM's heap bounds it.
   */
  default OptionalLong memoryBytes(Settings settings, int recordBytes) {
    return OptionalLong.empty();
  }

  /**
   * Whether the product is a key-value store used as a log. Reports point this out for such a
   * backend.
   */
  default boolean isKeyValueStore() {
    return false;
  }

  /**
   * Whether nodes detect a killed peer from its closed connections, without waiting for a timeout.
   */
  default boolean noticesKills() {
    return false;
  }

  /**
   * Whether the product treats every crashed replica as unreliable and elects leaders without
   * comparing logs. If all in-sync replicas have crashed, such a product waits for them and then
   * elects the last known leader, even if that replica lost records that another replica still
   * holds.
   */
  default boolean electsLastLeader() {
    return false;
  }

  /**
   * The mean time to detect a crash, for a product that cannot be configured to follow {@code
   * failureDetection}. It is empty for any other product. If it is present, trials use this time,
   * and reports do not compare the product's outages with those of other backends.
   */
  default Optional<Duration> fixedFailureDetection() {
    return Optional.empty();
  }

  /**
   * The reason, if any, why presets (built-in run configurations) skip this backend on this
   * machine. A backend that is added to an existing preset must override this, so that the preset
   * still runs where the backend's program is not installed.
   */
  default Optional<String> leftOutOfPresets(Settings settings) {
    return Optional.empty();
  }

  /** Whether a cluster needs servers that hold no records, such as Kafka's controllers. */
  default boolean hasCoordinators() {
    return false;
  }

  /**
   * Whether clients connect to the addresses that nodes advertise. If so, all clients share the
   * proxy at each node's {@link ServerSite#clientRoute}, and nodes must also serve {@link
   * #OBSERVER_PORT} for the clients that bypass the proxies.
   */
  default boolean announcesAddresses() {
    return false;
  }

  @Override
  default Set<Service> services() {
    return Set.of();
  }

  @Override
  default LogNode startNode(NodeSpec spec) throws StartException {
    throw new StartException(
        StartException.Kind.CONFIGURATION,
        "backend " + name() + " runs only as separate processes; set topology=processes",
        null);
  }
}

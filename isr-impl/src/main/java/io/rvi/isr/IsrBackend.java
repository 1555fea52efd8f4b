package io.rvi.isr;

import io.rvi.api.LogClient;
import io.rvi.isr.client.IsrLogClient;
import io.rvi.isr.node.IsrNode;
import io.rvi.isr.node.StoppedNode;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.ParityItem;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Service;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The ISR backend, named {@code isr}. It requires ZooKeeper. */
public final class IsrBackend implements LogBackend {
  /** Creates the backend; it holds no state. */
  public IsrBackend() {}

  @Override
  public String name() {
    return "isr";
  }

  @Override
  public ReplicationProtocol protocol(Settings settings) {
    return ReplicationProtocol.IN_SYNC_SET;
  }

  /**
   * Returns all capabilities. They include linearizable reads, although nodes refuse such reads if
   * unclean elections are enabled.
   */
  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.values());
  }

  @Override
  public List<Setting<?>> settings() {
    return IsrSettings.all();
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    return IsrParity.effective(settings);
  }

  @Override
  public Optional<Duration> meanFailureDetection(Settings settings, int nodes) {
    return Optional.of(IsrParity.meanDetection(settings));
  }

  @Override
  public Map<String, String> durabilityChanges(Settings settings) {
    return IsrParity.durabilityChanges(settings);
  }

  @Override
  public Map<String, String> derivedSettings(Settings settings, int nodes) {
    return IsrParity.derived(settings, nodes);
  }

  @Override
  public Set<Service> services() {
    return Set.of(Service.ZOOKEEPER);
  }

  @Override
  public LogNode startNode(NodeSpec spec) throws StartException {
    NettyCheck.require();
    try {
      return IsrNode.start(spec, IsrSettings.ofNode(spec.settings(), spec.peers().size()));
    } catch (SettingException e) {
      throw new StartException(
          StartException.Kind.CONFIGURATION, String.valueOf(e.getMessage()), e);
    }
  }

  /** Connects a client. Each client is a separate producer, identified by a random 63-bit id. */
  @Override
  public LogClient connect(ClientSpec spec) throws StartException {
    NettyCheck.require();
    return IsrLogClient.connect(spec, new SecureRandom().nextLong() & Long.MAX_VALUE);
  }

  @Override
  public OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
    return StoppedNode.open(dataDir, topic, partition);
  }
}

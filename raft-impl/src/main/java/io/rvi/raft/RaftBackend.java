package io.rvi.raft;

import io.rvi.api.LogClient;
import io.rvi.raft.client.RaftLogClient;
import io.rvi.raft.config.RaftParity;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.node.OfflinePartition;
import io.rvi.raft.node.RaftNode;
import io.rvi.raft.ratis.RatisInternals;
import io.rvi.raft.replica.LogHeap;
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
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The majority-quorum backend, named {@code raft}. It needs no external service. */
public final class RaftBackend implements LogBackend {
  /**
   * The number of partitions above which a warning is given. Three newly started nodes on two cores
   * can open about this many Raft groups within the default deadline.
   */
  private static final int PARTITIONS_WITHOUT_WARNING = 24;

  /** Called by {@link java.util.ServiceLoader}. */
  public RaftBackend() {}

  @Override
  public String name() {
    return "raft";
  }

  @Override
  public ReplicationProtocol protocol(Settings settings) {
    return ReplicationProtocol.MAJORITY;
  }

  @Override
  public Set<Capability> capabilities() {
    return EnumSet.of(
        Capability.LINEARIZABLE_READS,
        Capability.IDEMPOTENT_APPENDS,
        Capability.DURABLE,
        Capability.OFFLINE_READING,
        Capability.REASSIGNMENT);
  }

  @Override
  public List<Setting<?>> settings() {
    return RaftSettings.all();
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings) {
    return RaftParity.effective(settings);
  }

  @Override
  public Map<ParityItem, String> effective(Settings settings, int nodes) {
    return RaftParity.effective(settings, nodes);
  }

  @Override
  public Optional<Duration> meanFailureDetection(Settings settings, int nodes) {
    return RaftParity.meanDetection(settings, nodes);
  }

  @Override
  public Map<String, String> durabilityChanges(Settings settings) {
    return RaftParity.durabilityChanges(settings);
  }

  @Override
  public Map<String, String> derivedSettings(Settings settings, int nodes) {
    return RaftParity.derived(settings, nodes);
  }

  @Override
  public Optional<String> partitionsWarning(int partitions) {
    return partitions <= PARTITIONS_WITHOUT_WARNING
        ? Optional.empty()
        : Optional.of(
            "Ratis runs separate threads and elections for each partition. Above "
                + PARTITIONS_WITHOUT_WARNING
                + " partitions on a small machine, creating the topic can exceed request.deadline"
                + " and CPU contention can cause elections; raise request.deadline and"
                + " failureDetection (see docs/internals/raft.md)");
  }

  @Override
  public int heapBytesPerEntry() {
    return LogHeap.INDEXED_BYTES;
  }

  @Override
  public Set<Service> services() {
    return Set.of();
  }

  @Override
  public LogNode startNode(NodeSpec spec) throws StartException {
    RatisInternals.require();
    if (spec.dataDir().toAbsolutePath().toString().contains(",")) {
      throw new StartException(
          StartException.Kind.CONFIGURATION,
          "Ratis would read " + spec.dataDir() + " as a list; choose a directory without a comma",
          null);
    }
    return RaftNode.start(spec);
  }

  @Override
  public LogClient connect(ClientSpec spec) throws StartException {
    RatisInternals.require();
    return RaftLogClient.connect(spec);
  }

  @Override
  public OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
    return OfflinePartition.open(dataDir, topic, partition);
  }
}

package io.rvi.bench.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Feature;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Service;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A backend that lacks a feature may differ only in the parity items that depend on that feature. A
 * parity item is a property that is compared across backends to keep a benchmark fair.
 */
final class MissingFeatureParityTest {
  @ParameterizedTest
  @CsvSource({
    "FLUSH_GROUP, FAILURE_DETECTION, 1",
    "FLUSH_GROUP, LEADER_PLACEMENT, 1",
    "FLUSH_GROUP, FLUSH, 0",
    "PLACEMENT, FLUSH, 1",
    "PLACEMENT, LEADER_PLACEMENT, 0",
    "PLACEMENT, LEADER_BALANCE, 0",
    "LINK_FAULTS, LINGER, 1"
  })
  void shouldExcuseOnlyWhatTheFeatureExplains(Feature missing, ParityItem item, int differences) {
    LogBackend raft = Lab.backend("raft");
    List<LogBackend> backends = List.of(raft, new Outside(raft, missing, item));
    RunConfig config =
        new RunConfigReader(backends)
            .read(
                new ConfigSources(
                    null,
                    Map.of(),
                    List.of("backend=raft,outside", "flush=none", "allow=" + item.key())));

    assertThat(ParitySheet.of(config, backends).differences())
        .hasSize(differences)
        .allMatch(words -> words.startsWith(item.key()));
  }

  /**
   * A backend that behaves like {@code base}, except that it lacks one feature and has a fixed
   * value for one parity item.
   */
  private record Outside(LogBackend base, Feature missing, ParityItem fixed) implements LogBackend {
    @Override
    public String name() {
      return "outside";
    }

    @Override
    public Set<Capability> capabilities() {
      return base.capabilities();
    }

    @Override
    public Map<Feature, String> missingFeatures() {
      return Map.of(missing, "not implemented");
    }

    @Override
    public List<Setting<?>> settings() {
      return base.settings();
    }

    @Override
    public Map<ParityItem, String> effective(Settings settings, int nodes) {
      Map<ParityItem, String> stated = new HashMap<>(base.effective(settings, nodes));
      // Imitate an already released backend that reports no compression setting. That omission must
      // not count as a difference.
      stated.remove(ParityItem.COMPRESSION);
      stated.put(fixed, "fixed");
      return stated;
    }

    @Override
    public Set<Service> services() {
      return base.services();
    }

    @Override
    public LogNode startNode(NodeSpec spec) throws StartException {
      return base.startNode(spec);
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return base.connect(spec);
    }
  }
}

package io.rvi.bench.extension;

import io.rvi.api.LogClient;
import io.rvi.bench.lab.Lab;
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
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Copies of the ISR backend under other names. They are registered only in the jars that tests
 * build.
 */
public final class OutsideBackends {
  private OutsideBackends() {}

  /** A backend that declares its protocol, and declares one experiment as unsupported. */
  public static final class Declared extends Copy {
    @Override
    public String name() {
      return "declared";
    }

    @Override
    public ReplicationProtocol protocol(Settings settings) {
      return ReplicationProtocol.IN_SYNC_SET;
    }

    @Override
    public Map<String, String> unsupportedExperiments() {
      return Map.of("rate", "its client is throttled");
    }
  }

  /** A backend that implements only the methods that the first release required. */
  public static final class Undeclared extends Copy {
    @Override
    public String name() {
      return "undeclared";
    }
  }

  /** A backend that has the same name as a built-in backend. */
  public static final class Duplicate extends Copy {
    @Override
    public String name() {
      return "raft";
    }
  }

  private abstract static class Copy implements LogBackend {
    private static LogBackend isr() {
      return Lab.backend("isr");
    }

    @Override
    public Set<Capability> capabilities() {
      return isr().capabilities();
    }

    @Override
    public List<Setting<?>> settings() {
      return isr().settings();
    }

    @Override
    public Map<ParityItem, String> effective(Settings settings) {
      return isr().effective(settings);
    }

    @Override
    public Set<Service> services() {
      return isr().services();
    }

    @Override
    public LogNode startNode(NodeSpec spec) throws StartException {
      return isr().startNode(spec);
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return isr().connect(spec);
    }

    @Override
    public OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
      return isr().readOffline(dataDir, topic, partition);
    }
  }
}

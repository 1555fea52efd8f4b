package io.rvi.bench.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.fleet.Fleet;
import io.rvi.bench.internal.ssh.HostSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.SettingType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** What every benchmark here can be asked about. */
@State(Scope.Benchmark)
public class ClusterParams {
  /** What stands between two settings. */
  static final String SETTING_END = ";";

  static final String HOSTS_FILE = "hostsFile";

  /** The backend's name. */
  @Param({"isr", "raft"})
  public String backend = "";

  /** Replicas of each partition, and nodes of the cluster. */
  @Param("3")
  public int replicas;

  /** Payload bytes of a record. */
  @Param("1024")
  public int recordBytes;

  /** When a replica's copy counts: none, group or each. */
  @Param("none")
  public String flush = "";

  /** Where the nodes run: processes, hosts, or embedded for a first look. */
  @Param("processes")
  public String topology = "";

  /**
   * The backend's other settings: {@code key=value}, several separated by semicolons; {@code
   * isr:key=value} applies to one backend only. The last value of a key wins.
   */
  @Param("")
  public String settings = "";

  /** Where clusters keep their data while they run; on the disk that is to be measured. */
  @Param("rvi-lab")
  public String dataDir = "";

  /** Set by rvi from the keys of topology hosts, which keeps host names out of the results. */
  @Param("")
  public String hostsFile = "";

  /** Connects to the hosts, if the topology has some. The connections end with the fork. */
  @Setup(Level.Trial)
  public void connect() throws IOException {
    if (!hostsFile.isEmpty()) {
      boolean isUsed = SettingType.oneOf(Topology.class).parse(topology) == Topology.HOSTS;
      List<HostSpec> hosts = isUsed ? HostSpec.read(Path.of(hostsFile)) : List.of();
      requireConnected(hosts, Fleet.open(hosts).problems().keySet());
    }
  }

  /** JMH logs the exception to the bundle, so it has neither the destination nor ssh's message. */
  static void requireConnected(List<HostSpec> hosts, Set<HostSpec> failed) throws IOException {
    for (int i = 0; i < hosts.size(); i++) {
      if (failed.contains(hosts.get(i))) {
        throw new IOException("cannot use " + Fleet.name(i) + "; run rvi doctor for the cause");
      }
    }
  }

  /** These parameters as a cell. */
  Cell cell(boolean crashes) {
    return new Cell(
        backend,
        replicas,
        SettingType.oneOf(Flush.class).parse(flush),
        recordBytes,
        SettingType.oneOf(Topology.class).parse(topology),
        settingsOf(backend, settings),
        crashes);
  }

  static Map<String, String> settingsOf(String backend, String settings) {
    Map<String, String> given = new TreeMap<>();
    for (String setting : settings.split(SETTING_END, -1)) {
      int equals = setting.indexOf('=');
      if (equals > 0) {
        int colon = setting.lastIndexOf(':', equals);
        if (colon < 0 || Lab.backend(setting.substring(0, colon).strip()).name().equals(backend)) {
          given.put(
              setting.substring(colon + 1, equals).strip(), setting.substring(equals + 1).strip());
        }
      } else if (!setting.isBlank()) {
        throw new IllegalArgumentException("settings: \"" + setting + "\" is not key=value");
      }
    }
    return given;
  }

  /** Where clusters keep their data. */
  Path base() {
    return Path.of(dataDir).toAbsolutePath();
  }
}

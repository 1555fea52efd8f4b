package io.rvi.bench.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.internal.ImpliedTestbed;
import io.rvi.bench.lab.internal.Testbed;
import io.rvi.bench.lab.internal.agent.HostSpec;
import io.rvi.bench.lab.internal.disk.SimulatedDisk;
import io.rvi.bench.lab.internal.fleet.Fleet;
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
import org.openjdk.jmh.annotations.TearDown;

/** The cluster parameters that all benchmarks in this package share. */
@State(Scope.Benchmark)
public class ClusterParams {
  /** Separates the entries of {@link #settings}. */
  static final String SETTING_END = ";";

  static final String HOSTS_FILE = "hostsFile";

  /** The backend's name. */
  @Param({"isr", "raft"})
  public String backend = "";

  /** The number of replicas per partition, which is also the number of nodes. */
  @Param("3")
  public int replicas;

  /** Payload size of each record, in bytes. */
  @Param("1024")
  public int recordBytes;

  /** The flush class, which decides when replicas fsync: group, each or none. */
  @Param("group")
  public String flush = "";

  /** Where the nodes run: processes, hosts, or embedded (in this JVM, for a quick trial). */
  @Param("processes")
  public String topology = "";

  /**
   * The backend's other settings, as {@code key=value} entries separated by semicolons. An entry
   * with a backend prefix, such as {@code isr:key=value}, applies only to that backend. If a key is
   * repeated, its last value wins.
   */
  @Param("")
  public String settings = "";

  /** The directory for the nodes' data. Put it on the disk that you want to measure. */
  @Param("rvi-lab")
  public String dataDir = "";

  /**
   * A file that describes the remote hosts. rvi leaves this parameter empty and passes the file
   * through {@link ForkFiles} instead, so that host names and the file's random path do not appear
   * in JMH's results.
   */
  @Param("")
  public String hostsFile = "";

  private Testbed testbed = Testbed.LOCAL;

  /** Connects to the remote hosts, if the topology uses any, and prepares the simulated disk. */
  @Setup(Level.Trial)
  public void connect() throws IOException {
    testbed = connect(hostsFile.isEmpty() ? ForkFiles.hostsFile() : hostsFile, topology);
  }

  static Testbed connect(String hostsFile, String topology) throws IOException {
    ImpliedTestbed.replace(Testbed.LOCAL);
    SimulatedDisk disk = SimulatedDisk.of(ForkFiles.fsyncDelay());
    boolean isUsed =
        !hostsFile.isEmpty() && SettingType.oneOf(Topology.class).parse(topology).isRemote();
    List<HostSpec> hosts = isUsed ? HostSpec.read(Path.of(hostsFile)) : List.of();
    Fleet fleet = Fleet.open(hosts);
    try {
      requireConnected(hosts, fleet.problems().keySet());
    } catch (IOException e) {
      fleet.close();
      throw e;
    }
    Testbed connected = new Testbed(fleet, disk);
    ImpliedTestbed.replace(connected);
    return connected;
  }

  /**
   * Disconnects from the remote hosts. JMH calls this after it has torn down the states that use
   * these parameters.
   */
  @TearDown(Level.Trial)
  public void disconnect() {
    ImpliedTestbed.replace(Testbed.LOCAL);
  }

  Testbed testbed() {
    return testbed;
  }

  /**
   * Throws if the connection to any host failed. JMH's log ends up in the result bundle, so the
   * message omits the host's address and ssh's output.
   */
  static void requireConnected(List<HostSpec> hosts, Set<HostSpec> failed) throws IOException {
    for (int i = 0; i < hosts.size(); i++) {
      if (failed.contains(hosts.get(i))) {
        throw new IOException("cannot use " + Fleet.name(i) + "; run rvi doctor for the cause");
      }
    }
  }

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

  Path base() {
    return Path.of(dataDir).toAbsolutePath();
  }
}

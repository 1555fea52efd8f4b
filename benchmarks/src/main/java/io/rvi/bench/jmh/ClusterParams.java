package io.rvi.bench.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.SettingType;
import java.util.Map;
import java.util.TreeMap;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The parameters of a benchmark that measures one cluster in each fork. */
@State(Scope.Benchmark)
public class ClusterParams extends LabParams {
  /** Separates the entries of {@link #settings}. */
  public static final String SETTING_END = ";";

  public static final String HOSTS_FILE = "hostsFile";

  /** The backend's name. */
  @Param({"isr", "raft"})
  public String backend = "";

  /** The number of replicas per partition, which is also the number of nodes. */
  @Param("3")
  public int replicas;

  /** The flush class, which decides when replicas fsync: group, each or none. */
  @Param("group")
  public String flush = "";

  /**
   * Where the nodes run: processes, hosts, or embedded (in the fork's JVM, which warms up much
   * sooner).
   */
  @Param("processes")
  public String topology = "";

  /**
   * A file that describes the remote hosts. rvi leaves this parameter empty and passes the file
   * through {@link ForkFiles} instead, so that host names and the file's random path do not appear
   * in JMH's results.
   */
  @Param("")
  public String hostsFile = "";

  @Override
  String topology() {
    return topology;
  }

  @Override
  String hosts() {
    return hostsFile.isEmpty() ? super.hosts() : hostsFile;
  }

  public Cell cell() {
    return cell(false);
  }

  Cell cellWithCrashes() {
    return cell(true);
  }

  private Cell cell(boolean crashes) {
    return new Cell(
        backend,
        replicas,
        SettingType.oneOf(Flush.class).parse(flush),
        recordBytes,
        SettingType.oneOf(Topology.class).parse(topology),
        settingsOf(backend, settings),
        crashes);
  }

  /** Returns the settings without a prefix, and those with the prefix of the given backend. */
  public static Map<String, String> settingsOf(String backend, String settings) {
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
}

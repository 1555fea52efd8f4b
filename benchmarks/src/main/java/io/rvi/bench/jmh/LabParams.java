package io.rvi.bench.jmh;

import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.remote.HostSpec;
import io.rvi.spi.SettingType;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The parameters that every benchmark has, and the machines and disk that they select. */
@State(Scope.Benchmark)
public abstract class LabParams {
  /**
   * The testbed that this JVM is connected to. JMH skips the teardown of a failed benchmark, so the
   * next setup in the same JVM must be able to disconnect it.
   */
  private static final AtomicReference<Testbed> CONNECTED = new AtomicReference<>(Testbed.LOCAL);

  /** Payload size of each record, in bytes. */
  @Param("1024")
  public int recordBytes;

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

  private Testbed testbed = Testbed.LOCAL;

  /** Connects to the remote hosts, if the topology uses any, and prepares the simulated disk. */
  @Setup(Level.Trial)
  public void connect() throws IOException {
    disconnect();
    SimulatedDisk disk = SimulatedDisk.of(ForkFiles.value(FsyncDelay.KEY));
    boolean isUsed =
        !hosts().isEmpty() && SettingType.oneOf(Topology.class).parse(topology()).isRemote();
    List<HostSpec> specs = isUsed ? HostSpec.read(Path.of(hosts())) : List.of();
    Fleet fleet = Fleet.open(specs);
    try {
      requireConnected(specs, fleet.problems().keySet());
    } catch (IOException e) {
      fleet.close();
      throw e;
    }
    testbed = new Testbed(fleet, disk);
    CONNECTED.set(testbed);
  }

  /**
   * Disconnects from the remote hosts. JMH calls this after it has torn down the states that use
   * these parameters.
   */
  @TearDown(Level.Trial)
  public void disconnect() {
    CONNECTED.getAndSet(Testbed.LOCAL).fleet().close();
  }

  /** The value of the parameter {@code topology}, whose default depends on the benchmark. */
  abstract String topology();

  /** The file that describes the remote hosts; empty if there is none. */
  String hosts() {
    return ForkFiles.hostsFile();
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

  Lab openLab() throws StartException {
    return Lab.open(base(), testbed);
  }

  Testbed testbed() {
    return testbed;
  }

  Path base() {
    return Path.of(dataDir).toAbsolutePath();
  }
}

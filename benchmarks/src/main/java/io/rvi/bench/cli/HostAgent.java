package io.rvi.bench.cli;

import io.rvi.bench.host.Firewall;
import io.rvi.bench.host.Host;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.lab.HostLaunchers;
import io.rvi.bench.lab.ProcessLauncher;
import io.rvi.bench.lab.RunDirectory;
import io.rvi.bench.lab.ServerProcess;
import io.rvi.bench.lab.StaleResources;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.NativeLibraries;
import io.rvi.bench.remote.AgentSession;
import io.rvi.bench.remote.RpcServer;
import io.rvi.bench.remote.SetupStage;
import io.rvi.bench.remote.Wire;
import io.rvi.bench.run.LocalSurvey;
import io.rvi.bench.run.Survey;
import io.rvi.spi.StartException;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The process that ssh or kubectl starts on a host. It answers the harness's requests over standard
 * input and output. When its input ends, or stays silent for {@code Wire.LEASE}, it removes the
 * processes, firewall table and files that it created.
 */
final class HostAgent {
  private HostAgent() {}

  /**
   * Runs the agent. The arguments are rvi's work directory, the data address that the user wrote or
   * the pod has, whether sudo is allowed, the pod's name, and the address that accepted the SSH
   * connection. A missing value is empty.
   */
  public static void main(String[] arguments) {
    PrintStream out =
        new PrintStream(
            new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)),
            false,
            StandardCharsets.UTF_8);
    // Standard output carries the replies, so redirect anything that a library prints.
    System.setOut(System.err);
    int exit = ServerProcess.EXIT_MACHINE;
    try {
      InetAddress address = address(arguments[1], arguments[4]);
      String owner = arguments[3].isEmpty() ? address.getHostAddress() : arguments[3];
      serve(Path.of(arguments[0]), owner, address, Boolean.parseBoolean(arguments[2]), out);
      exit = ServerProcess.EXIT_FINE;
    } catch (Refusal e) {
      out.println(AgentSession.failed(e.stage, String.valueOf(e.getMessage())));
    } catch (IOException | StartException | InterruptedException | RuntimeException e) {
      out.println(
          AgentSession.failed(
              SetupStage.WORK_DIRECTORY, e + "; set hostWork to another directory"));
    } finally {
      out.flush();
      // Watchdog shells outlive this JVM, and remove any process or firewall table that is left.
      Runtime.getRuntime().halt(exit);
    }
  }

  private static void serve(
      Path work, String owner, InetAddress address, boolean sudo, PrintStream out)
      throws IOException, StartException, InterruptedException {
    requireNativeLibraries(work);
    // Hosts may share a home directory, so each host uses a separate subdirectory. Otherwise one
    // host would treat another host's run directories as stale.
    Path base = work.resolve(owner);
    StaleResources.clear(base);
    try (RunDirectory run = RunDirectory.create(base);
        Firewall firewall = sudo ? firewall(address) : null;
        LocalHost host = new LocalHost(address, firewall)) {
      RpcServer callee =
          new RpcServer(out)
              .offer(Host.class, host)
              .offer(Survey.class, new LocalSurvey(host.place(run.path())))
              .offer(HostLaunchers.class, ProcessLauncher::guarded);
      out.println(
          AgentSession.ready(Wire.VERSION + " " + address.getHostAddress() + " " + run.path()));
      out.flush();
      callee.serve(
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), Wire.LEASE);
    }
  }

  /**
   * Fails unless the native libraries can be loaded. Without them, nodes cannot be paused and fall
   * back from epoll to NIO.
   */
  private static void requireNativeLibraries(Path work) throws IOException {
    Optional<String> failure = NativeLibraries.failureBelow(work);
    if (failure.isPresent()) {
      throw new Refusal(
          SetupStage.WORK_DIRECTORY,
          "cannot load native libraries from "
              + work
              + " ("
              + failure.get()
              + "); set hostWork to a directory that is not mounted noexec");
    }
  }

  private static InetAddress address(String written, String accepted) throws Refusal {
    String text = written.isEmpty() ? accepted : written;
    try {
      InetAddress address = DataAddress.choose(written, List.of(InetAddress.getAllByName(text)));
      new ServerSocket(0, 1, address).close();
      return address;
    } catch (IllegalArgumentException e) {
      throw new Refusal(SetupStage.DATA_ADDRESS, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new Refusal(
          SetupStage.DATA_ADDRESS,
          "cannot bind " + text + " (" + e.getMessage() + "); " + DataAddress.REMEDY);
    }
  }

  private static Firewall firewall(InetAddress address) throws IOException {
    try {
      return new Firewall(address);
    } catch (LabException e) {
      String why = String.valueOf(e.getMessage()).lines().reduce((first, last) -> last).orElse("");
      throw new Refusal(
          SetupStage.FIREWALL,
          "cannot use nftables ("
              + why
              + "); install nftables and allow \"sudo -n nft\", or set hostSudo=false");
    }
  }

  /** A failure of one setup stage. Its message gives the cause and the remedy. */
  private static final class Refusal extends IOException {
    private static final long serialVersionUID = 1;

    private final SetupStage stage;

    Refusal(SetupStage stage, String message) {
      super(message);
      this.stage = stage;
    }
  }
}

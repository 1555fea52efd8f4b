package io.rvi.bench.lab;

import io.rvi.bench.host.FsyncAgent;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.SettingException;
import io.rvi.spi.StartException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;

/**
 * Runs one backend node or ZooKeeper server as a process.
 *
 * <p>It reads its spec from a JSON file, and prints one JSON line when it is ready or has failed to
 * start ({@code {"event":"ready",...}} or {@code {"event":"error","kind":..., "text":...}}). It
 * then answers each request on its standard input, such as {@code status}, with one line. It shuts
 * down gracefully when that input ends, so it never outlives its parent, even if the parent is
 * killed.
 */
public final class ServerProcess {
  /** Exit code after a graceful shutdown. */
  public static final int EXIT_FINE = 0;

  /** Exit code after an internal error. */
  public static final int EXIT_INTERNAL = 1;

  /** Exit code for an invalid command line. */
  public static final int EXIT_USAGE = 2;

  /** Exit code for a spec that cannot be used. */
  public static final int EXIT_CONFIGURATION = 3;

  /** Exit code when the machine or a required service prevents the start. */
  public static final int EXIT_MACHINE = 6;

  private final InputStream in;
  private final PrintStream out;
  private final SpecReader reader;

  /** Reads a spec file. */
  public interface SpecReader {
    /** The spec as JSON. */
    String json(Path file) throws IOException, StartException;
  }

  /**
   * Creates a server process on the given streams.
   *
   * @param in the request stream; the server stops when it ends
   * @param out the stream to the parent process, which carries only protocol lines
   */
  public ServerProcess(InputStream in, PrintStream out) {
    this(in, out, Files::readString);
  }

  /** Creates a server process with a custom reader, for spec files that the lab did not write. */
  public ServerProcess(InputStream in, PrintStream out, SpecReader reader) {
    this.reader = reader;
    this.in = in;
    this.out = out;
  }

  /**
   * Entry point of the processes that the lab starts: {@code node FILE} or {@code zookeeper FILE}.
   */
  public static void main(String[] arguments) {
    PrintStream lines = System.out;
    // Send library output to the log, so that it does not mix with the protocol lines.
    System.setOut(System.err);
    int exit;
    try {
      exit = new ServerProcess(System.in, lines).run(arguments);
    } catch (RuntimeException | Error e) {
      e.printStackTrace();
      exit = EXIT_INTERNAL;
    }
    // Exit explicitly, because a library's thread could otherwise keep the JVM alive.
    System.exit(exit);
  }

  private int run(String[] arguments) {
    if (arguments.length == 2 && arguments[0].equals("node")) {
      return runNode(Path.of(arguments[1]));
    }
    if (arguments.length == 2 && arguments[0].equals("zookeeper")) {
      return runZooKeeper(Path.of(arguments[1]));
    }
    System.err.println("usage: node FILE | zookeeper FILE");
    return EXIT_USAGE;
  }

  /** Runs a node until the input ends, and returns the exit code. */
  public int runNode(Path specFile) {
    return run(() -> startNode(read(specFile, NodeFile.class)));
  }

  private static Running startNode(NodeFile file) throws StartException {
    LogBackend backend = Lab.backend(file.backend());
    LogNode node = backend.startNode(file.toSpec(backend));
    return new Running(node::status, node);
  }

  /** Runs a ZooKeeper server until the input ends, and returns the exit code. */
  public int runZooKeeper(Path specFile) {
    return run(
        () -> {
          ZooKeeperHost host = ZooKeeperHost.start(read(specFile, ZooKeeperFile.class).toSpec());
          NodeStatus fine = new NodeStatus(NodeStatus.State.RUNNING, "serves at " + host.client());
          return new Running(() -> fine, host);
        });
  }

  private <T> T read(Path file, Class<T> type) throws StartException {
    try {
      return ServerJson.MAPPER.readValue(reader.json(file), type);
    } catch (IOException | JacksonException e) {
      throw new StartException(
          StartException.Kind.CONFIGURATION,
          "cannot read the server's spec " + file + ": " + firstLine(e),
          e);
    }
  }

  private static String firstLine(Throwable e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse(e.toString());
  }

  private int run(Starter starter) {
    Running server;
    try {
      server = starter.start();
    } catch (StartException e) {
      print(ServerLine.error(e.kind(), firstLine(e)));
      boolean configuration = e.kind() == StartException.Kind.CONFIGURATION;
      return configuration ? EXIT_CONFIGURATION : EXIT_MACHINE;
    } catch (SettingException | IllegalArgumentException e) {
      print(ServerLine.error(StartException.Kind.CONFIGURATION, firstLine(e)));
      return EXIT_CONFIGURATION;
    }
    print(ServerLine.ready());
    return close(answerUntilInputEnds(server).closeable());
  }

  /**
   * Answers requests until the input ends. A request can add a node, so this returns all that runs
   * at the end.
   */
  private Running answerUntilInputEnds(Running first) {
    Running server = first;
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.equals(ServerLine.ASK_STATUS)) {
          print(ServerLine.status(server.status().get()));
        } else if (line.equals(ServerLine.COMPILATION)) {
          print(new ServerLine(line, "", Long.toString(CompilationWatch.ownTotalMs())));
        } else if (line.equals(ServerLine.COLLECT)) {
          System.gc();
          print(new ServerLine(line, "", ""));
        } else if (line.equals(ServerLine.REAL_DISK) || line.equals(ServerLine.SIMULATED_DISK)) {
          FsyncAgent.suspend(line.equals(ServerLine.REAL_DISK));
          print(new ServerLine(line, "", ""));
        } else if (line.startsWith(ServerLine.ADD_NODE + " ")) {
          server = start(line).map(server::and).orElse(server);
        }
      }
    } catch (IOException e) {
      System.err.println("standard input failed, which is taken for its end: " + e);
    }
    return server;
  }

  /**
   * Starts a node from the spec that follows the request name in the line, and prints the response.
   * Returns empty if the start fails.
   */
  private Optional<Running> start(String line) {
    String request = ServerLine.ADD_NODE;
    try {
      Running node =
          startNode(ServerJson.MAPPER.readValue(line.substring(request.length()), NodeFile.class));
      print(new ServerLine(request, "", ""));
      return Optional.of(node);
    } catch (StartException | SettingException | IllegalArgumentException | JacksonException e) {
      print(new ServerLine(request, "", firstLine(e)));
      return Optional.empty();
    }
  }

  /** Closes the server, and halts the JVM if that hangs. */
  private static int close(AutoCloseable closeable) {
    Thread watchdog =
        new Thread(
            () -> {
              try {
                Thread.sleep(Timeouts.STOP_WAIT.toMillis());
              } catch (InterruptedException closedInTime) {
                return;
              }
              System.err.println("did not stop within " + Timeouts.STOP_WAIT + "; halting");
              Runtime.getRuntime().halt(EXIT_INTERNAL);
            },
            "stop-watchdog");
    watchdog.setDaemon(true);
    watchdog.start();
    try {
      closeable.close();
      return EXIT_FINE;
    } catch (Exception e) {
      System.err.println("stopping failed: " + e);
      return EXIT_INTERNAL;
    } finally {
      watchdog.interrupt();
    }
  }

  private void print(ServerLine line) {
    out.println(line.toJson());
    out.flush();
  }

  /** A running server. */
  private record Running(Supplier<NodeStatus> status, AutoCloseable closeable) {
    /** Combines two servers into one, which counts as running only while both are. */
    Running and(Running other) {
      return new Running(
          () -> {
            NodeStatus own = status.get();
            return own.state() == NodeStatus.State.RUNNING ? other.status.get() : own;
          },
          () -> {
            try (closeable) {
              other.closeable.close();
            }
          });
    }
  }

  /** Starts a server. */
  private interface Starter {
    Running start() throws StartException;
  }
}

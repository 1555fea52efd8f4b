package io.rvi.bench.remote;

import io.rvi.bench.host.Host;
import io.rvi.bench.host.Place;
import io.rvi.bench.host.Remote;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A remote host with a running agent. Error messages refer to the host by its anonymous name,
 * because they are written to result bundles.
 */
public final class RemoteHost implements AutoCloseable {
  /** The agent's main class is in the lab package because it starts the lab's servers. */
  private static final String AGENT = "io.rvi.bench.cli.HostAgent";

  private final String name;
  private final HostSpec spec;
  private final AgentSession session;
  private final RpcClient caller;
  private final Place place;
  private final Path workRoot;
  private final Map<Path, Path> copies = new HashMap<>();
  private volatile boolean isExplained;

  /** Connects, copies the harness if necessary, and starts its agent. */
  RemoteHost(String name, HostSpec spec) throws IOException {
    this.name = name;
    this.spec = spec;
    List<Path> classPath =
        Arrays.stream(ManagementFactory.getRuntimeMXBean().getClassPath().split(File.pathSeparator))
            .map(Path::of)
            .filter(Files::exists)
            .toList();
    List<Upload> uploads = uploads(classPath);
    session = new AgentSession(spec);
    workRoot = session.cache(uploads).get(0).resolve("../..").normalize();
    String[] ready = session.start(AGENT).split(" ", 3);
    if (!ready[0].equals(Integer.toString(Wire.VERSION))) {
      session.abort();
      throw new IOException("its agent speaks version " + ready[0] + "; rebuild rvi");
    }
    caller = new RpcClient(name, session.output(), session.input(), Wire.LEASE, Fleet::redact);
    caller.whenLost(session::giveUp);
    place = new Place(caller.root(Host.class), ready[1], Path.of(ready[2]));
  }

  /** Returns the anonymous name, such as {@code host2}. */
  public String name() {
    return name;
  }

  /** Returns the host as the user specified it. */
  public HostSpec spec() {
    return spec;
  }

  /** Names the mechanism that cuts links on this host. */
  public String cuts() {
    return spec.sudo() ? "nftables" : "proxy";
  }

  /** Returns this connection's directory, which is deleted when the connection ends. */
  public Place place() {
    return place;
  }

  /** Returns the host's {@code rvi-work} directory, which holds the cache and run directories. */
  public Path workRoot() {
    return workRoot;
  }

  /** Returns a proxy for one of the objects that the agent registered when it started. */
  public <T extends Remote> T root(Class<T> type) {
    return caller.root(type);
  }

  /** Returns why the connection was lost, or empty while it is up. */
  public Optional<String> loss() {
    return caller.loss();
  }

  /**
   * Explains a {@link #loss} and its remedy. The text contains the host's real name, so it must not
   * be written to a result bundle.
   */
  public String explainLoss() {
    isExplained = true;
    return session.explainLoss();
  }

  /**
   * Copies local files to the host if necessary, and returns their paths there. The copy runs in a
   * separate process, so that heartbeats do not queue behind a file. It shares the TCP connection
   * only if the user has an SSH control master running.
   */
  public synchronized List<Path> copy(List<Path> files) throws IOException {
    if (!copies.keySet().containsAll(files)) {
      List<Upload> uploads = uploads(files);
      try (AgentSession copying = new AgentSession(spec)) {
        List<Path> cached = copying.cache(uploads);
        IntStream.range(0, files.size()).forEach(i -> copies.put(files.get(i), cached.get(i)));
      }
    }
    return files.stream().map(file -> Objects.requireNonNull(copies.get(file))).toList();
  }

  private static List<Upload> uploads(List<Path> files) throws IOException {
    List<Upload> uploads = new ArrayList<>();
    for (Path file : files) {
      uploads.add(Upload.of(file));
    }
    return uploads;
  }

  /**
   * Disconnects. If the connection was lost and the loss has not been explained yet, as can happen
   * before a run, this logs the explanation.
   */
  @Override
  public void close() {
    if (loss().isPresent() && !isExplained) {
      System.getLogger(RemoteHost.class.getName())
          .log(System.Logger.Level.WARNING, "host " + spec.destination() + ": " + explainLoss());
    }
    // Closing also ends the connection, which must not be reported as a loss.
    isExplained = true;
    session.close();
  }
}

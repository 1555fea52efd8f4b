package io.rvi.bench.lab;

import io.rvi.bench.host.LocalHost;
import io.rvi.bench.os.PrivateText;
import io.rvi.spi.LogBackend;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts clusters and makes sure that they are cleaned up.
 *
 * <p>The clusters keep all their files in one run directory, which {@link #close} deletes. A
 * shutdown hook closes the lab if the JVM is terminated, for example by Ctrl-C.
 */
public final class Lab implements AutoCloseable {
  private final Testbed testbed;
  private final LocalHost local = new LocalHost();
  private final Thread hook = new Thread(this::closeQuietly, "lab-shutdown");
  private final List<Cluster> clusters = new ArrayList<>();

  /** The lock that is held during the cleanup. */
  private final Object closing = new Object();

  /**
   * The run directory. It is created only while the lab is open, so that the shutdown hook cannot
   * miss it.
   */
  private @Nullable RunDirectory run;

  /** The class data archive that server JVMs share; null if there is none. */
  private @Nullable Path classArchive;

  private volatile Consumer<Cluster> onStart = cluster -> {};
  private boolean closed;
  private int started;

  private Lab(Testbed testbed) {
    this.testbed = testbed;
  }

  /**
   * Opens a lab, after removing anything that killed runs left behind in the same base directory.
   *
   * @param base the parent of the run directories, created if absent; it should be on the file
   *     system whose fsync is to be measured
   * @throws StartException if the base directory is not writable
   */
  public static Lab open(Path base) throws StartException {
    return open(base, Testbed.LOCAL);
  }

  /** Opens a lab for the harness's own commands, which may use other hosts or a simulated disk. */
  public static Lab open(Path base, Testbed testbed) throws StartException {
    StaleResources.clear(base);
    Lab lab = new Lab(testbed);
    try {
      // Register the hook before creating anything that needs cleanup, because a signal can arrive
      // at any time.
      Runtime.getRuntime().addShutdownHook(lab.hook);
    } catch (IllegalStateException shutdownUnderWay) {
      throw ending(shutdownUnderWay);
    }
    try {
      lab.makeRunDirectory(base);
      return lab;
    } catch (StartException | RuntimeException e) {
      lab.close();
      throw e;
    }
  }

  private static StartException ending(@Nullable Exception cause) {
    return new StartException(
        StartException.Kind.MACHINE, "no lab is opened while this process is ending", cause);
  }

  private synchronized void makeRunDirectory(Path base) throws StartException {
    if (closed) {
      throw ending(null);
    }
    run = RunDirectory.create(base);
  }

  /**
   * Builds a class data archive, which halves the startup time of later server processes. This
   * takes seconds, and does nothing if sharing is not possible.
   *
   * @return whether classes are shared; false if the class path contains directories
   * @throws IOException if sharing is possible but the archive cannot be built
   */
  public boolean shareClasses() throws IOException, InterruptedException {
    Path directory;
    synchronized (this) {
      directory = Objects.requireNonNull(run).path();
    }
    Optional<Path> made = ClassArchive.make(directory);
    synchronized (this) {
      classArchive = made.orElse(null);
    }
    return made.isPresent();
  }

  /**
   * Shares the classes that another lab has archived. That lab must have the same JVM and class
   * path, and stay open for as long as this one starts servers.
   */
  public synchronized void shareClasses(Path archive) {
    classArchive = archive;
  }

  /** Returns the class data archive that servers share, if there is one. */
  public synchronized Optional<Path> classArchive() {
    return Optional.ofNullable(classArchive);
  }

  /** Returns where this lab's servers run. */
  public Testbed testbed() {
    return testbed;
  }

  /** Sets the listener that is called with each cluster once it has started. */
  public void onStart(Consumer<Cluster> listener) {
    onStart = listener;
  }

  /**
   * Returns every backend on the class path or on the paths in the setting {@code backendPath},
   * sorted by name.
   */
  public static List<LogBackend> backends() {
    return BackendPath.backends();
  }

  /**
   * Finds a backend by its name, such as {@code raft}.
   *
   * @throws SettingException for the key {@code backend} if the name is unknown; the message
   *     suggests the closest name or lists all names
   */
  public static LogBackend backend(String name) {
    List<LogBackend> all = backends();
    return all.stream()
        .filter(backend -> backend.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new SettingException(
                    "backend",
                    "no backend \""
                        + name
                        + "\""
                        + Settings.suggestion(name, all.stream().map(LogBackend::name).toList())));
  }

  /**
   * Starts a cluster and returns when every node is ready.
   *
   * @throws StartException if the cluster cannot start, in which case nothing is left running
   * @throws SettingException if the backend is unknown or a setting is invalid; this is checked
   *     before anything starts, and the message names the backend or setting
   */
  public Cluster start(ClusterSpec spec) throws StartException {
    return start(spec, null);
  }

  /**
   * Starts a cluster whose nodes run in another cluster's JVMs, so that one warm-up serves both.
   * Both clusters are affected if either is closed, or if a fault hits a shared process.
   *
   * @param host a cluster with the same backend and topology. Unless its nodes share one JVM, it
   *     must have the same node count, and run them in rvi's server processes on this machine
   */
  public Cluster startBeside(Cluster host, ClusterSpec spec) throws StartException {
    boolean hasRoom =
        spec.topology() == Topology.SHARED
            || (spec.topology() == Topology.PROCESSES
                && !host.isExternal()
                && spec.nodes() == host.spec().nodes());
    if (!hasRoom
        || spec.topology() != host.spec().topology()
        || !spec.backend().equals(host.spec().backend())) {
      throw new IllegalArgumentException("the JVMs of " + host.name() + " cannot run " + spec);
    }
    return start(spec, host);
  }

  private Cluster start(ClusterSpec spec, @Nullable Cluster host) throws StartException {
    LogBackend backend = backend(spec.backend());
    PrivateText.addSettings(backend, spec.settings());
    spec.services().external().ifPresent(PrivateText::addEnsemble);
    Settings settings = Settings.resolve(backend.settings(), spec.settings());
    if (backend instanceof ServerBackend servers) {
      if (spec.topology() == Topology.SHARED && !servers.canShareJvm()) {
        throw new StartException(
            StartException.Kind.CONFIGURATION,
            "the nodes of " + backend.name() + " cannot share a JVM; use topology processes",
            null);
      }
      var unused = servers.install(settings);
    }
    Cluster cluster;
    synchronized (this) {
      if (closed) {
        throw new IllegalStateException("the lab is closed");
      }
      started++;
      Path directory = Objects.requireNonNull(run).path().resolve("c" + started);
      Placement placement = Placement.of(spec, local.place(directory), testbed);
      cluster =
          new Cluster(
              spec, backend, settings, directory, classArchive, placement, host, this::forget);
      clusters.add(cluster);
    }
    try {
      cluster.startAll();
      onStart.accept(cluster);
      return cluster;
    } catch (StartException | RuntimeException e) {
      closeAfter(e, cluster);
      throw e;
    }
  }

  private static void closeAfter(Exception failure, Cluster cluster) {
    try {
      cluster.close();
    } catch (RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  private synchronized void forget(Cluster cluster) {
    clusters.remove(cluster);
  }

  /** Closes every cluster that is still open and deletes the run directory. */
  @Override
  public void close() {
    closeClusters();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shutdownUnderWay) {
      // The hook is running or has run, and closing twice has no effect.
    }
  }

  /**
   * Closes all clusters. A concurrent caller waits, so that the JVM cannot exit in the middle of
   * the cleanup.
   */
  private void closeClusters() {
    synchronized (closing) {
      List<Cluster> open;
      RunDirectory directory;
      synchronized (this) {
        if (closed) {
          return;
        }
        closed = true;
        open = List.copyOf(clusters);
        directory = run;
      }
      try (directory;
          local) {
        open.forEach(Cluster::close);
      }
    }
  }

  private void closeQuietly() {
    try {
      closeClusters();
    } catch (RuntimeException e) {
      System.Logger logger = System.getLogger(Lab.class.getName());
      logger.log(System.Logger.Level.WARNING, "the lab left something behind", e);
    }
  }
}

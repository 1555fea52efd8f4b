package io.rvi.bench.lab;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.host.Connections;
import io.rvi.bench.host.Party;
import io.rvi.bench.host.Place;
import io.rvi.bench.os.LabException;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.Service;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerBackend;
import io.rvi.spi.server.ServerId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A running cluster of one backend: its nodes, the services they need and its clients.
 *
 * <p>It is thread-safe, and operations on one node are serialised. An operation that does not fit a
 * node's state, such as killing a node that is down, throws an {@link IllegalStateException} that
 * names the node.
 */
public final class Cluster implements AutoCloseable {
  private volatile ClusterSpec spec;
  private volatile Settings settings;
  private final LogBackend backend;
  private final String name;
  private final Launcher launcher;
  private final Consumer<Cluster> onClose;
  private final NodeDirectories directories;
  private final ClientRoster clients;
  private final ClusterNetwork wires;
  private final Placement placement;

  /**
   * The cluster whose JVMs also run this cluster's nodes, or null if the nodes do not share another
   * cluster's JVMs.
   */
  private final @Nullable Cluster host;

  /** Stays empty unless the topology is {@link Topology#SHARED}. */
  private final SharedJvm sharedJvm;

  // startAll sets the next three fields before the cluster is handed to any other code.
  private final Map<NodeId, ServerSlot> nodes = new ConcurrentSkipListMap<>();
  private final Map<NodeId, Endpoint> endpoints = new ConcurrentSkipListMap<>();
  private volatile @Nullable ZooKeeperEnsemble zooKeeper;

  private final @Nullable ExternalServers external;
  private final List<ServerSlot> coordinators = new CopyOnWriteArrayList<>();
  private boolean closed;

  Cluster(
      ClusterSpec spec,
      LogBackend backend,
      Settings settings,
      Path directory,
      @Nullable Path classArchive,
      Placement placement,
      @Nullable Cluster host,
      Consumer<Cluster> onClose) {
    this.spec = spec;
    this.backend = backend;
    this.settings = settings;
    String run = String.valueOf(Objects.requireNonNull(directory.getParent()).getFileName());
    this.name =
        backend.name()
            + run.substring(RunDirectory.PREFIX.length() - 1)
            + "-"
            + directory.getFileName();
    this.directories = new NodeDirectories(placement, spec.volumes());
    this.placement = placement;
    this.clients = new ClientRoster(name);
    this.onClose = onClose;
    this.wires = new ClusterNetwork(spec, directory, placement);
    this.host = host;
    Launcher own = Launcher.of(spec, directory, classArchive, placement, wires);
    this.sharedJvm = host == null ? new SharedJvm() : host.sharedJvm;
    if (spec.topology() == Topology.SHARED) {
      this.launcher = new SharedLauncher(sharedJvm, (ProcessLauncher) own);
    } else {
      this.launcher = host == null ? own : new GuestLauncher(host, own);
    }
    this.external =
        backend instanceof ServerBackend servers
            ? new ExternalServers(servers, spec, settings, name, placement, wires)
            : null;
  }

  void startAll() throws StartException {
    wires.requirePossible();
    if (external != null) {
      startExternal(external);
      return;
    }
    Links links = wires.links();
    Addresses addresses = wires.addresses();
    BooleanSupplier serviceRuns = () -> zooKeeper != null && zooKeeper.isWhollyRunning();
    if (backend.services().contains(Service.ZOOKEEPER)) {
      ZooKeeperEnsemble ensemble =
          ZooKeeperEnsemble.create(
              name, spec.services(), settings, placement, addresses, launcher, links);
      zooKeeper = ensemble;
      for (int id = 1; id <= ensemble.servers(); id++) {
        directories.create(Party.zooKeeper(id));
      }
      ensemble.start();
    }
    for (int i = 1; i <= spec.nodes(); i++) {
      NodeId id = new NodeId(i);
      endpoints.put(id, addresses.take(Party.node(id)));
    }
    for (NodeId id : endpoints.keySet()) {
      directories.create(id);
      // Open the node's links now, in a fixed order, because their random seeds depend on that
      // order.
      var unused = nodeSpec(id);
      nodes.put(
          id,
          new ServerSlot(
              id.toString(),
              () -> SlowStarts.retried(() -> launcher.node(backend, nodeSpec(id)), serviceRuns),
              up -> wires.changed(Party.node(id), up)));
    }
    ParallelStart.all(List.copyOf(nodes.values()));
  }

  private void startExternal(ExternalServers servers) throws StartException {
    for (ServerId id : servers.servers(ServerId.Role.COORDINATOR)) {
      coordinators.add(servers.slot(id, directories.create(ExternalServers.party(id)), launcher));
    }
    for (ServerId server : servers.servers(ServerId.Role.NODE)) {
      NodeId id = new NodeId(server.number());
      directories.create(id);
      endpoints.put(id, servers.listen(server, ServerBackend.CLIENT_PORT));
      nodes.put(id, servers.slot(server, directories.dataDir(id), launcher));
    }
    // Coordinators start first, because nodes give up if they cannot reach them.
    ParallelStart.all(coordinators);
    ParallelStart.all(List.copyOf(nodes.values()));
  }

  NodeSpec nodeSpec(NodeId id) throws StartException {
    ZooKeeperEnsemble ensemble = zooKeeper;
    Map<Service, String> services =
        ensemble == null
            ? Map.of()
            : Map.of(Service.ZOOKEEPER, ensemble.connect(Party.node(id), wires.links()));
    return new NodeSpec(
        name,
        id,
        Objects.requireNonNull(endpoints.get(id)),
        wires.view(Party.node(id), endpoints),
        directories.dataDir(id),
        services,
        directories.withBootToken(id, backend, settings));
  }

  /** Closes all clients, and applies these settings to clients and nodes that start later. */
  void reconfigure(Map<String, String> given) {
    settings = Settings.resolve(backend.settings(), given);
    spec = spec.withSettings(given);
    clients.disconnect();
  }

  boolean isExternal() {
    return external != null;
  }

  /** Returns the backend that the nodes and clients use. */
  public LogBackend backend() {
    return backend;
  }

  /** Returns the specification that the cluster was started from, with its current settings. */
  public ClusterSpec spec() {
    return spec;
  }

  /** Returns the cluster's name, which is unique on this host. */
  public String name() {
    return name;
  }

  /** Returns all nodes, running or not, ordered by id. */
  public List<NodeId> nodes() {
    return List.copyOf(nodes.keySet());
  }

  /**
   * Connects a client, which is closed with the cluster unless the caller closes it earlier.
   *
   * @param clientId letters, digits and hyphens; unique in this cluster
   * @param overrides settings that override the cluster's settings for this client
   * @throws StartException if the client cannot be created
   * @throws io.rvi.spi.SettingException naming a bad override
   */
  public LogClient connect(String clientId, Map<String, String> overrides) throws StartException {
    Map<String, String> given = new TreeMap<>(settings.given());
    given.putAll(overrides);
    Settings resolved = Settings.resolve(backend.settings(), given);
    Map<NodeId, Endpoint> view = wires.view(Party.client(clientId), endpoints);
    return clients.add(backend.connect(new ClientSpec(name, clientId, view, resolved)));
  }

  /**
   * A shared client that connects to every node directly, so that link faults do not affect it. The
   * cluster closes it.
   *
   * @throws StartException if it cannot be created
   */
  public LogClient observer() throws StartException {
    return clients.observer(
        () -> {
          Settings own = settings.with(CommonSettings.REQUEST_DEADLINE, Timeouts.OBSERVER_WAIT);
          Map<NodeId, Endpoint> view = external == null ? endpoints : external.observerView();
          return backend.connect(new ClientSpec(name, "observer", view, own));
        });
  }

  /**
   * Describes a topic through the {@link #observer}. Returns empty if no response arrives within a
   * few seconds.
   */
  public Optional<TopicDescription> describe(String topic) {
    try {
      return ClientRoster.describe(observer(), topic);
    } catch (StartException e) {
      throw new LabException("no observer: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the partition leader that the cluster currently reports, or empty if there is no leader
   * or no response arrives within a few seconds.
   */
  public Optional<NodeId> leader(String topic, int partition) {
    return describe(topic).stream()
        .flatMap(description -> description.partitions().stream())
        .filter(described -> described.partition() == partition)
        .findFirst()
        .flatMap(TopicDescription.Partition::leader);
  }

  /**
   * Returns a node's status. A node that does not respond within a few seconds is reported as
   * failed.
   */
  public NodeStatus status(NodeId node) {
    return slot(node).status();
  }

  /**
   * Restarts a stopped node with its existing data.
   *
   * @throws StartException if the node cannot start, in which case it stays down
   */
  public void start(NodeId node) throws StartException {
    slot(node).start();
  }

  /** Kills a node with SIGKILL, or with the backend's {@code halt} if it is embedded. */
  public void kill(NodeId node) {
    slot(node).kill();
  }

  /** Shuts a node down gracefully and waits for it. */
  public void stop(NodeId node) {
    slot(node).stop();
  }

  /**
   * Pauses a node (SIGSTOP). Its sockets stay open, but it does not respond.
   *
   * @throws LabException in topology {@link Topology#EMBEDDED}
   */
  public void pause(NodeId node) {
    slot(node).pause();
  }

  /** Resumes a paused node (SIGCONT). */
  public void resume(NodeId node) {
    slot(node).resume();
  }

  /** Whether the kernel shows a node's process as stopped. */
  public boolean isPaused(NodeId node) {
    return slot(node).pid().stream().anyMatch(place(node).host()::isStopped);
  }

  /** A node's data directory on its host. Only the node may use the files while it runs. */
  public Path dataDir(NodeId node) {
    slot(node);
    return directories.dataDir(node);
  }

  /**
   * Returns the file that collects a node's output across restarts. An embedded node has no such
   * file.
   */
  public Path logFile(NodeId node) {
    String file = processName(node) + ".log";
    // A cluster in a shared JVM may have more nodes than its host.
    NodeId there = spec.topology() == Topology.SHARED ? new NodeId(1) : node;
    return host == null ? place(node).directory().resolve(file) : host.logFile(there);
  }

  String processName(NodeId node) {
    return spec.topology() == Topology.SHARED ? SharedJvm.NAME : node.toString();
  }

  /** Returns the last 256 KiB of {@link #logFile} from the node's host, if the file exists. */
  public Optional<String> logTail(NodeId node) throws IOException {
    return place(node).tail(logFile(node), 256 << 10);
  }

  /** Returns the address on which a node listens. Connecting to it bypasses the proxies. */
  Endpoint listenEndpoint(NodeId node) {
    slot(node);
    return Objects.requireNonNull(endpoints.get(node));
  }

  /** A node's process id, if it runs in its own process on this machine. */
  public OptionalLong pid(NodeId node) {
    return spec.topology().isRemote() ? OptionalLong.empty() : slot(node).pid();
  }

  /** Returns the link proxies, or empty unless the wiring is {@link Wiring#PROXIED}. */
  public Optional<Links> links() {
    return Optional.ofNullable(wires.links());
  }

  /** The connections that can be cut; empty if the wiring is {@link Wiring#DIRECT}. */
  public Optional<Connections> connections() {
    return wires.connections();
  }

  /** A node's volume, if the cluster uses {@link Volumes#LOOP_MOUNTS}. */
  public Optional<LoopVolume> volume(NodeId node) {
    slot(node);
    return directories.volume(node);
  }

  /**
   * Returns the files and command lines that were generated for a {@link ServerBackend}, keyed by
   * server and file name.
   */
  public Map<String, String> configuration() {
    return external == null ? Map.of() : external.configuration();
  }

  /** The ZooKeeper servers, when the backend needs them. */
  public Optional<ZooKeeperEnsemble> zooKeeper() {
    return Optional.ofNullable(zooKeeper);
  }

  Place place(NodeId node) {
    slot(node);
    return placement.of(node);
  }

  boolean hasSimulatedDisk() {
    return !placement.testbed().disk().jvmFlags().isEmpty();
  }

  ServerSlot slot(NodeId node) {
    ServerSlot slot = nodes.get(node);
    if (slot == null) {
      throw new IllegalArgumentException("cluster " + name + " has no node " + node);
    }
    return slot;
  }

  /**
   * Closes clients, kills every server and deletes all data. A second close does nothing.
   *
   * @throws LabException if a step of the cleanup failed; the other steps still run
   */
  @Override
  public void close() {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
    }
    Cleanup closing = new Cleanup();
    closing.attempt(clients::close);
    closing.attempt(launcher::close);
    if (spec.topology() == Topology.EMBEDDED && !Thread.currentThread().isInterrupted()) {
      // Halt in parallel, because each halt can wait a second for the node's threads. The loop
      // below retries any halt that failed.
      closing.attempt(
          () -> ParallelStart.concurrently(List.copyOf(nodes.values()), ServerSlot::discard));
    }
    nodes.values().forEach(node -> closing.attempt(node::discard));
    coordinators.forEach(server -> closing.attempt(server::discard));
    ZooKeeperEnsemble ensemble = zooKeeper;
    if (ensemble != null) {
      closing.attempt(ensemble::discard);
    }
    closing.attempt(wires::close);
    closing.attempt(directories::close);
    onClose.accept(this);
    closing.finish("cluster " + name);
  }
}

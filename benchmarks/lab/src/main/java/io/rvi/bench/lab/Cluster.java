package io.rvi.bench.lab;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.internal.host.Place;
import io.rvi.bench.lab.internal.Addresses;
import io.rvi.bench.lab.internal.Cleanup;
import io.rvi.bench.lab.internal.Placement;
import io.rvi.bench.lab.internal.RunDirectory;
import io.rvi.bench.lab.internal.Timeouts;
import io.rvi.bench.lab.internal.server.ParallelStart;
import io.rvi.bench.lab.internal.server.ServerSlot;
import io.rvi.bench.lab.internal.server.SlowStarts;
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
 * A running cluster of one backend: its nodes, the services they need and the clients that were
 * connected through it.
 *
 * <p>Safe for use by several threads; operations on one node exclude each other. An operation on a
 * node that is in no state for it (a kill of a node that is down) is a programmer's error and
 * throws {@link IllegalStateException} naming the node.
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

  /** The cluster whose JVMs run this one's nodes too; null if they have their own. */
  private final @Nullable Cluster host;

  // Filled by startAll before anyone else sees the cluster.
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
    this.launcher = host == null ? own : new GuestLauncher(host, own);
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
      // Opens the node's links in a fixed order, on which their seeds depend.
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
    // Nodes give up on coordinators that stay away, so those come first.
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

  /** Closes all clients. Clients and nodes that start from now on get these settings. */
  void reconfigure(Map<String, String> given) {
    settings = Settings.resolve(backend.settings(), given);
    spec = spec.withSettings(given);
    clients.disconnect();
  }

  boolean isExternal() {
    return external != null;
  }

  /** The backend that its nodes and clients are of. */
  public LogBackend backend() {
    return backend;
  }

  /** What it was started from. */
  public ClusterSpec spec() {
    return spec;
  }

  /** Its name, unique among the clusters of this host. */
  public String name() {
    return name;
  }

  /** Its nodes, running or not, in the order of their ids. */
  public List<NodeId> nodes() {
    return List.copyOf(nodes.keySet());
  }

  /**
   * Connects a client. The cluster closes it when it closes itself; closing it before is fine.
   *
   * @param clientId letters, digits and hyphens; unique in this cluster
   * @param overrides settings of this client alone, text by key, over those of the cluster
   * @throws StartException when the client itself cannot be made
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
   * A client that reaches every node directly, past all links, for looking at the cluster without
   * suffering its faults. Shared; the cluster closes it.
   *
   * @throws StartException when it cannot be made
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
   * A topic as the cluster reports it now, past all links.
   *
   * @return empty when the cluster did not say within seconds
   */
  public Optional<TopicDescription> describe(String topic) {
    try {
      return ClientRoster.describe(observer(), topic);
    } catch (StartException e) {
      throw new LabException("no observer: " + e.getMessage(), e);
    }
  }

  /**
   * The leader of a partition as the cluster reports it now.
   *
   * @return empty when there is none, or none was found within seconds
   */
  public Optional<NodeId> leader(String topic, int partition) {
    return describe(topic).stream()
        .flatMap(description -> description.partitions().stream())
        .filter(described -> described.partition() == partition)
        .findFirst()
        .flatMap(TopicDescription.Partition::leader);
  }

  /** How a node is; a node that does not answer within seconds is reported as failed. */
  public NodeStatus status(NodeId node) {
    return slot(node).status();
  }

  /**
   * Starts a node that is down, on the data it left.
   *
   * @throws StartException naming what is at fault; the node stays down
   */
  public void start(NodeId node) throws StartException {
    slot(node).start();
  }

  /** Stops a node abruptly: SIGKILL where it has a process, else the backend's {@code halt}. */
  public void kill(NodeId node) {
    slot(node).kill();
  }

  /** Stops a node in order and waits for it. */
  public void stop(NodeId node) {
    slot(node).stop();
  }

  /**
   * Freezes a node (SIGSTOP): its sockets stay open, and nothing answers.
   *
   * @throws LabException in topology {@link Topology#EMBEDDED}
   */
  public void pause(NodeId node) {
    slot(node).pause();
  }

  /** Thaws a node (SIGCONT). */
  public void resume(NodeId node) {
    slot(node).resume();
  }

  /** Whether the process of a node is frozen, as the kernel tells. */
  public boolean isPaused(NodeId node) {
    return slot(node).pid().stream().anyMatch(place(node).host()::isStopped);
  }

  /** A node's data directory, on its host. Its files are the node's own while it runs. */
  public Path dataDir(NodeId node) {
    slot(node);
    return directories.dataDir(node);
  }

  /**
   * What a node's process printed so far, over all its lives. In topology {@link Topology#EMBEDDED}
   * there is no such file.
   */
  public Path logFile(NodeId node) {
    return host == null ? place(node).directory().resolve(node + ".log") : host.logFile(node);
  }

  /** The last 256 KiB of {@link #logFile}, on whichever host; empty if there is no such file. */
  public Optional<String> logTail(NodeId node) throws IOException {
    return place(node).tail(logFile(node), 256 << 10);
  }

  /**
   * The JVM flags of the nodes that matter to figures; none in topology {@link Topology#EMBEDDED}.
   */
  public List<String> jvmFlags() {
    return spec.topology() == Topology.EMBEDDED ? List.of() : ProcessLauncher.flags(spec.jvm());
  }

  /** Where a node listens, past all links. */
  Endpoint listenEndpoint(NodeId node) {
    slot(node);
    return Objects.requireNonNull(endpoints.get(node));
  }

  /** The process of a node that runs in one of its own on this machine. */
  public OptionalLong pid(NodeId node) {
    return spec.topology().isRemote() ? OptionalLong.empty() : slot(node).pid();
  }

  /** The links, when the cluster is wired {@link Wiring#PROXIED}. */
  public Optional<Links> links() {
    return Optional.ofNullable(wires.links());
  }

  /** What can be cut between the parties, unless the cluster is wired {@link Wiring#DIRECT}. */
  public Optional<Connections> connections() {
    return wires.connections();
  }

  /** The volume of a node, when the cluster lies on {@link Volumes#LOOP_MOUNTS}. */
  public Optional<LoopVolume> volume(NodeId node) {
    slot(node);
    return directories.volume(node);
  }

  /** The files and command lines generated for a {@link ServerBackend}, by server and name. */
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

  /** The place of a node. */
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
   * @throws LabException when something could not be cleared away, after all else was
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

package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.os.LabException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The ZooKeeper servers of a cluster, and the znodes that the cluster keeps in them.
 *
 * <p>The znodes are under {@code /rvi/CLUSTER}. {@code nodes/N} is the ephemeral registration of
 * node N, and {@code controller} names the controller in a line {@code node=N}.
 */
public final class ZooKeeperEnsemble {
  static final String BASE = "/rvi";

  private static final String CONTROLLER_LINE = "node=";

  private final String root;
  private final List<ZooKeeperSpec> servers;
  private final List<ServerSlot> slots = new ArrayList<>();
  private final @Nullable String external;
  private final Placement placement;

  private ZooKeeperEnsemble(
      String cluster, List<ZooKeeperSpec> servers, @Nullable String external, Placement placement) {
    this.placement = placement;
    this.root = BASE + "/" + cluster;
    this.servers = servers;
    this.external = external;
  }

  /**
   * Prepares a new or external ensemble for the named cluster, without starting it.
   *
   * @param settings the cluster's settings, from whose failure detection time the ensemble's {@code
   *     syncLimit} is derived
   * @param links the proxies to notify when a server stops or starts, or null if there are none
   */
  static ZooKeeperEnsemble create(
      String cluster,
      ServiceSpec spec,
      Settings settings,
      Placement placement,
      Addresses addresses,
      Launcher launcher,
      @Nullable Links links)
      throws StartException {
    if (spec.external().isPresent()) {
      return new ZooKeeperEnsemble(cluster, List.of(), spec.external().get(), placement);
    }
    int syncLimit = SyncLimit.ticks(settings, spec.tickMs());
    List<ZooKeeperSpec> servers =
        ZooKeeperSpec.ensemble(
            spec.zooKeeperServers(), spec.tickMs(), syncLimit, placement, addresses);
    ZooKeeperEnsemble ensemble = new ZooKeeperEnsemble(cluster, servers, null, placement);
    for (ZooKeeperSpec server : servers) {
      Party party = Party.zooKeeper(server.id());
      ensemble.slots.add(
          new ServerSlot(
              server.name(),
              () -> launcher.zooKeeper(server),
              up -> {
                if (links != null) {
                  links.targetDown(party, !up);
                }
              }));
    }
    return ensemble;
  }

  /** Starts all servers and returns when the ensemble is ready. */
  void start() throws StartException {
    if (external != null) {
      new ExternalZooKeeper(external).prepare();
      return;
    }
    startStopped();
  }

  /**
   * Starts every server that is down, and returns when the ensemble is ready.
   *
   * @throws StartException if it does not become ready
   */
  public void startStopped() throws StartException {
    ParallelStart.all(slots.stream().filter(slot -> !slot.alive()).toList());
    ZooKeeperProbe.connect(connect()).close();
  }

  /** Returns the ids of the running servers. The ensemble's leader comes first, if there is one. */
  public List<Integer> leaderFirst() {
    List<Integer> running = new ArrayList<>();
    for (ZooKeeperSpec server : servers) {
      if (alive(server.id())) {
        running.add(ZooKeeperProbe.leads(server.client()) ? 0 : running.size(), server.id());
      }
    }
    return running;
  }

  /** Whether the lab runs the ensemble itself, and all of its servers are alive. */
  boolean isWhollyRunning() {
    return external == null && slots.stream().allMatch(ServerSlot::alive);
  }

  /** The connect string that bypasses the proxies. */
  String connect() {
    return external == null
        ? String.join(",", servers.stream().map(server -> server.client().toString()).toList())
        : external;
  }

  /** The connect string for one dialer, through its proxies if there are any. */
  String connect(Party dialer, @Nullable Links links) throws StartException {
    if (links == null || external != null) {
      return connect();
    }
    List<String> routes = new ArrayList<>();
    for (ZooKeeperSpec server : servers) {
      routes.add(links.route(dialer, Party.zooKeeper(server.id()), server.client()).toString());
    }
    return String.join(",", routes);
  }

  /** The number of servers that the lab runs; 0 for an external ensemble. */
  public int servers() {
    return slots.size();
  }

  /** Whether a server is running. Servers are numbered from 1. */
  public boolean alive(int id) {
    return slots.get(id - 1).alive();
  }

  /** Kills a server. */
  public void kill(int id) {
    slots.get(id - 1).kill();
  }

  /** Pauses a server (SIGSTOP). */
  public void pause(int id) {
    slots.get(id - 1).pause();
  }

  /** Whether the kernel shows a server as stopped. */
  public boolean isPaused(int id) {
    return slots.get(id - 1).pid().stream()
        .anyMatch(placement.of(Party.zooKeeper(id)).host()::isStopped);
  }

  /** Resumes a paused server. */
  public void resume(int id) {
    slots.get(id - 1).resume();
  }

  /** Restarts a stopped server with its existing data. */
  public void start(int id) throws StartException {
    slots.get(id - 1).start();
  }

  /**
   * The current controller, if there is one.
   *
   * @throws StartException if the ensemble is unavailable
   */
  public Optional<NodeId> controller() throws StartException {
    try (ZooKeeperProbe probe = ZooKeeperProbe.connect(connect())) {
      return probe
          .text(root + "/controller")
          .flatMap(
              text -> text.lines().filter(line -> line.startsWith(CONTROLLER_LINE)).findFirst())
          .map(line -> new NodeId(Integer.parseInt(line.substring(CONTROLLER_LINE.length()))));
    }
  }

  /**
   * The session that holds a node's registration, if there is one.
   *
   * @throws StartException if the ensemble is unavailable
   */
  public OptionalLong session(NodeId node) throws StartException {
    try (ZooKeeperProbe probe = ZooKeeperProbe.connect(connect())) {
      return probe.owner(root + "/nodes/" + node.value());
    }
  }

  /**
   * Returns the ids of the sessions that own the znodes {@code controller} and {@code nodes/N},
   * keyed by those paths.
   */
  public Map<String, Long> sessions() throws StartException {
    try (ZooKeeperProbe probe = ZooKeeperProbe.connect(connect())) {
      List<String> paths = new ArrayList<>(List.of("controller"));
      probe.children(root + "/nodes").forEach(node -> paths.add("nodes/" + node));
      Map<String, Long> owners = new TreeMap<>();
      paths.forEach(path -> probe.owner(root + "/" + path).ifPresent(id -> owners.put(path, id)));
      return owners;
    }
  }

  /**
   * Waits until every server grants sessions. This is needed because {@link #start(int)} returns
   * before the server has rejoined the ensemble.
   */
  public void awaitServers() throws StartException {
    for (ZooKeeperSpec server : servers) {
      ZooKeeperProbe.connect(server.client().toString()).close();
    }
  }

  /** Deletes the cluster's znodes. No node may be running. */
  private void deleteClusterState() throws StartException {
    try (ZooKeeperProbe probe = ZooKeeperProbe.connect(connect())) {
      // Retry, because a recursive delete stops early if an expiring session removes one of the
      // znodes.
      for (int attempt = 0; probe.exists(root); attempt++) {
        if (attempt > ClusterSpec.NODES_MAX + 1) {
          throw new LabException("cannot delete " + root + ": something still writes there");
        }
        probe.deleteTree(root);
      }
    }
  }

  /** Kills the servers or, in an external ensemble, deletes the cluster's znodes. */
  void discard() throws StartException {
    Cleanup closing = new Cleanup();
    slots.forEach(slot -> closing.attempt(slot::discard));
    if (external != null) {
      deleteClusterState();
    }
    closing.finish("ZooKeeper servers");
  }
}

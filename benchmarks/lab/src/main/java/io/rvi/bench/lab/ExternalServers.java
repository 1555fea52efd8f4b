package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.remote.Fleet;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerBackend;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerLaunch;
import io.rvi.spi.server.ServerSite;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/** Manages the ports, links and generated files of a cluster that runs a {@link ServerBackend}. */
final class ExternalServers {
  private final ServerBackend backend;
  private final ClusterSpec spec;
  private final Settings settings;
  private final String cluster;
  private final Placement placement;
  private final ClusterNetwork wires;
  private final Map<String, Endpoint> ports = new HashMap<>();
  private final Map<String, String> configuration = new ConcurrentSkipListMap<>();

  ExternalServers(
      ServerBackend backend,
      ClusterSpec spec,
      Settings settings,
      String cluster,
      Placement placement,
      ClusterNetwork wires) {
    this.backend = backend;
    this.spec = spec;
    this.settings = settings;
    this.cluster = cluster;
    this.placement = placement;
    this.wires = wires;
    Links links = wires.links();
    if (links != null && backend.announcesAddresses()) {
      links.shareClientLinks();
    }
  }

  /**
   * Lists the servers that have the given role. The number of coordinators is taken from the
   * configured number of ZooKeeper servers.
   */
  List<ServerId> servers(ServerId.Role role) {
    int coordinators = backend.hasCoordinators() ? spec.services().zooKeeperServers() : 0;
    return IntStream.rangeClosed(1, role == ServerId.Role.NODE ? spec.nodes() : coordinators)
        .mapToObj(number -> new ServerId(role, number))
        .toList();
  }

  synchronized Endpoint listen(ServerId server, String port) throws StartException {
    String key = server + "/" + port;
    Endpoint endpoint = ports.get(key);
    if (endpoint == null) {
      endpoint = wires.addresses().take(party(server));
      ports.put(key, endpoint);
    }
    return endpoint;
  }

  /** Returns the addresses at which a client reaches the nodes without going through a proxy. */
  Map<NodeId, Endpoint> observerView() throws StartException {
    String port =
        backend.announcesAddresses() ? ServerBackend.OBSERVER_PORT : ServerBackend.CLIENT_PORT;
    Map<NodeId, Endpoint> view = new TreeMap<>();
    for (ServerId node : servers(ServerId.Role.NODE)) {
      view.put(new NodeId(node.number()), listen(node, port));
    }
    return view;
  }

  ServerSlot slot(ServerId server, Path dataDir, Launcher launcher) {
    return new ServerSlot(
        server.toString(),
        () -> {
          ServerLaunch launch = backend.launch(new Site(server, dataDir));
          record(server, launch);
          return launcher.external(server, launch, dataDir);
        },
        up -> wires.changed(party(server), up));
  }

  /** Returns the files and command line of each server, keyed by server and file name. */
  Map<String, String> configuration() {
    return new TreeMap<>(configuration);
  }

  private void record(ServerId server, ServerLaunch launch) {
    Map<String, String> texts = new TreeMap<>();
    launch.files().forEach((file, text) -> texts.put(String.valueOf(file.getFileName()), text));
    StringBuilder command = new StringBuilder();
    if (launch.server() instanceof Program.Jvm jvm) {
      new TreeMap<>(jvm.properties())
          .forEach((key, value) -> command.append("-D" + key + "=" + value + "\n"));
      command.append(jvm.mainClass() + "\n" + String.join("\n", jvm.arguments()));
    } else if (launch.server() instanceof Program.Native program) {
      command.append(program.executable().getFileName() + "\n");
      command.append(String.join("\n", program.arguments()));
    }
    texts.put("command", command + "\n");
    Path directory = placement.of(party(server)).directory();
    // Result bundles are published, so remove the machine's directories and addresses.
    texts.forEach(
        (name, text) ->
            configuration.put(
                server + "/" + name, Fleet.redact(text.replace(directory.toString(), "$WORK"))));
  }

  static Party party(ServerId server) {
    boolean isNode = server.role() == ServerId.Role.NODE;
    return new Party(isNode ? Party.Kind.NODE : Party.Kind.COORDINATOR, server.toString());
  }

  /** The cluster as one server sees it. */
  private final class Site implements ServerSite {
    private final ServerId self;
    private final Path dataDir;

    Site(ServerId self, Path dataDir) {
      this.self = self;
      this.dataDir = dataDir;
    }

    @Override
    public String cluster() {
      return cluster;
    }

    @Override
    public ServerId self() {
      return self;
    }

    @Override
    public List<ServerId> servers(ServerId.Role role) {
      return ExternalServers.this.servers(role);
    }

    @Override
    public Settings settings() {
      return settings;
    }

    @Override
    public Path dataDir() {
      return dataDir;
    }

    @Override
    public Path configFile(String name) {
      return placement.path(party(self), self + "-config").resolve(name);
    }

    @Override
    public Endpoint listen(ServerId server, String port) throws StartException {
      return ExternalServers.this.listen(server, port);
    }

    @Override
    public Endpoint route(ServerId dialer, ServerId target, String port) throws StartException {
      return wires.route(party(dialer), party(target), listen(target, port));
    }

    @Override
    public Endpoint clientRoute() throws StartException {
      return wires.route(Links.ALL_CLIENTS, party(self), listen(self, ServerBackend.CLIENT_PORT));
    }
  }
}

package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Service;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node's spec in the JSON form that its process reads.
 *
 * @param backend the backend's name
 * @param cluster the cluster's name
 * @param listen the listen address as host:port
 * @param peers the host:port of each node, by node id
 * @param services the connect string of each service, by lower-case service name
 * @param settings the unparsed settings, by key
 */
public record NodeFile(
    String backend,
    String cluster,
    int id,
    String listen,
    Map<Integer, String> peers,
    String dataDir,
    Map<String, String> services,
    Map<String, String> settings) {

  /** A node's spec in the form that is passed to its process. */
  public static NodeFile of(LogBackend backend, NodeSpec spec) {
    Map<Integer, String> peers = new TreeMap<>();
    spec.peers().forEach((id, endpoint) -> peers.put(id.value(), endpoint.toString()));
    Map<String, String> services = new TreeMap<>();
    spec.services().forEach((service, connect) -> services.put(lowerCase(service), connect));
    return new NodeFile(
        backend.name(),
        spec.cluster(),
        spec.id().value(),
        spec.listen().toString(),
        peers,
        spec.dataDir().toString(),
        services,
        spec.settings().given());
  }

  private static String lowerCase(Service service) {
    return service.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Converts this file to a spec.
   *
   * @param known the backend that defines the settings
   * @throws IllegalArgumentException naming an invalid address, id or service
   * @throws io.rvi.spi.SettingException naming an invalid setting
   */
  public NodeSpec toSpec(LogBackend known) {
    Map<NodeId, Endpoint> endpoints = new TreeMap<>();
    peers.forEach((peer, text) -> endpoints.put(new NodeId(peer), Endpoint.parse(text)));
    Map<Service, String> connect = new TreeMap<>();
    services.forEach(
        (service, text) -> connect.put(Service.valueOf(service.toUpperCase(Locale.ROOT)), text));
    return new NodeSpec(
        cluster,
        new NodeId(id),
        Endpoint.parse(listen),
        endpoints,
        Path.of(dataDir),
        connect,
        Settings.resolve(known.settings(), settings));
  }
}

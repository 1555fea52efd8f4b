package io.rvi.spi.server;

import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;

/**
 * What the harness provides to one server. Paths refer to the server's machine, so a backend must
 * not open them. A backend refers to ports by names that it chooses. The harness assigns a port
 * number to each name on first use, and the number stays the same for the lifetime of the cluster.
 */
public interface ServerSite {
  /** The cluster's name: letters, digits and hyphens. */
  String cluster();

  /** The server being launched. */
  ServerId self();

  /** The cluster's servers of one role, ordered by number. */
  List<ServerId> servers(ServerId.Role role);

  /** The backend's resolved settings. */
  Settings settings();

  /** This server's data directory. It exists and survives restarts. */
  Path dataDir();

  /** The path for a generated file of this server, outside its data directory. */
  Path configFile(String name);

  /** The address that a server binds for the named port. */
  Endpoint listen(ServerId server, String port) throws StartException;

  /**
   * The address at which {@code dialer} reaches the named port of {@code target}. If the harness
   * uses links (proxies that can cut and delay traffic), this is the address of a link.
   */
  Endpoint route(ServerId dialer, ServerId target, String port) throws StartException;

  /** The address that this node should advertise to clients. */
  Endpoint clientRoute() throws StartException;
}

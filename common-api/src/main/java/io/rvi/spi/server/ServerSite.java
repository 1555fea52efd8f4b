package io.rvi.spi.server;

import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;

/**
 * What the harness provides to one server. Paths are those of the server's machine, so a backend
 * must not open them. A backend names its own ports; each is assigned on first use and then stays
 * the same for the life of the cluster.
 */
public interface ServerSite {
  /** The cluster's name: letters, digits and hyphens. */
  String cluster();

  /** The server to describe. */
  ServerId self();

  /** The cluster's servers of one role, by number. */
  List<ServerId> servers(ServerId.Role role);

  /** The backend's resolved settings. */
  Settings settings();

  /** This server's data directory. It exists and survives restarts. */
  Path dataDir();

  /** A place for a generated file of this server, outside its data directory. */
  Path configFile(String name);

  /** The address that a server binds for a port. */
  Endpoint listen(ServerId server, String port) throws StartException;

  /** The address at which one server reaches a port of another: a link's, if there are links. */
  Endpoint route(ServerId dialer, ServerId target, String port) throws StartException;

  /** The address at which clients reach this node, if it announces one. */
  Endpoint clientRoute() throws StartException;
}

package io.rvi.spi.server;

import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;

/**
 * What the harness provides to one server. Paths refer to the server's machine, so a backend must
 * not open them. A backend chooses its own port names; each name is assigned a port on first use
 * and keeps it for the lifetime of the cluster.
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

  /** The address that a server binds for a port. */
  Endpoint listen(ServerId server, String port) throws StartException;

  /** The address at which one server reaches another's port, through a link if there are links. */
  Endpoint route(ServerId dialer, ServerId target, String port) throws StartException;

  /** The address that this node should advertise to clients. */
  Endpoint clientRoute() throws StartException;
}

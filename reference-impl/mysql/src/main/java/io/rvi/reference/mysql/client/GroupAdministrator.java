package io.rvi.reference.mysql.client;

import io.rvi.spi.ClientSpec;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Performs the tasks that MySQL leaves to an administrator: it bootstraps the group, and rejoins
 * restarted and expelled servers. MySQL handles failover itself.
 *
 * <p>A new group is bootstrapped only when every server responds and none is in a group, and only
 * on a server that has every other server's transactions. There are therefore never two groups, and
 * no commit is lost. The clients of a cluster all run in one JVM and share one instance.
 */
final class GroupAdministrator {
  private static final System.Logger LOG = System.getLogger(GroupAdministrator.class.getName());
  private static final Duration POLL = Duration.ofMillis(250);

  /**
   * The timeout of a statement. It is long because, if a group has lost its majority, a server that
   * leaves the group must wait for MySQL's own timeouts.
   */
  private static final Duration STATEMENT_MAX = Duration.ofMinutes(2);

  private static final String START = "START GROUP_REPLICATION USER = 'rvi'";

  private static final String VIEW =
      """
      SELECT @@server_uuid, @@group_replication_bootstrap_group, member_id, member_state
      FROM performance_schema.replication_group_members""";

  /**
   * Queries the GTID set of a server's transactions. The set includes transactions that the server
   * has received but not yet applied, because the server applies them when it bootstraps a group.
   */
  private static final String TRANSACTIONS =
      """
      SELECT CONCAT_WS(',', @@gtid_executed, MAX(received_transaction_set))
      FROM performance_schema.replication_connection_status
      WHERE channel_name = 'group_replication_applier'""";

  // The administrator of each cluster, by cluster name. The class's lock guards this map and the
  // clients field of every instance.
  private static final Map<String, GroupAdministrator> BY_CLUSTER = new HashMap<>();

  private final String cluster;
  private final List<ConnectionPool> servers = new ArrayList<>();
  private final ExecutorService thread = MysqlStore.threads("mysql-operator");
  private int clients;

  /**
   * The servers that have joined the group. If one of them reports OFFLINE without having been told
   * to leave, it is shutting down. Such a server is not rejoined, because that would delay its
   * exit.
   */
  private final Set<ConnectionPool> joined = new HashSet<>();

  /** What one server knows: the state of each member, by id. */
  private record View(
      ConnectionPool server, String id, boolean isForming, Map<String, String> members) {
    boolean isOffline() {
      return members.getOrDefault(id, "OFFLINE").equals("OFFLINE");
    }

    boolean hasMajority() {
      return isActive(id) && 2 * active() > members.size();
    }

    long active() {
      return members.keySet().stream().filter(this::isActive).count();
    }

    boolean isActive(String member) {
      return List.of("ONLINE", "RECOVERING").contains(members.getOrDefault(member, ""));
    }
  }

  private GroupAdministrator(ClientSpec spec) {
    cluster = spec.cluster();
    new TreeMap<>(spec.nodes())
        .values()
        .forEach(at -> servers.add(new ConnectionPool(at, STATEMENT_MAX)));
  }

  static synchronized GroupAdministrator acquire(ClientSpec spec) {
    GroupAdministrator operator =
        BY_CLUSTER.computeIfAbsent(spec.cluster(), any -> new GroupAdministrator(spec));
    if (operator.clients++ == 0) {
      operator.thread.execute(operator::run);
    }
    return operator;
  }

  void release() {
    synchronized (GroupAdministrator.class) {
      if (--clients == 0) {
        BY_CLUSTER.remove(cluster);
        thread.shutdownNow();
        servers.forEach(ConnectionPool::close);
      }
    }
  }

  private void run() {
    int reported = 0;
    try {
      while (!thread.isShutdown()) {
        try {
          step();
        } catch (SQLException e) {
          // Only errors from a server have a code. A lost connection has none and is not logged,
          // because crashes are expected.
          if (e.getErrorCode() != 0 && e.getErrorCode() != reported) {
            reported = e.getErrorCode();
            LOG.log(System.Logger.Level.WARNING, "cannot form the group of {0}: {1}", cluster, e);
          }
        }
        TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
      }
    } catch (InterruptedException released) {
      Thread.currentThread().interrupt();
    }
  }

  private void step() throws SQLException {
    List<View> views = new ArrayList<>();
    for (ConnectionPool server : servers) {
      try {
        View view = view(server);
        if (view.isActive(view.id())) {
          joined.add(server);
        }
        if (!view.isOffline() || !joined.contains(server)) {
          views.add(view);
        }
      } catch (SQLException down) {
        joined.remove(server);
      }
    }
    List<View> group = views.stream().filter(View::hasMajority).toList();
    if (!group.isEmpty()) {
      join(group, views);
    } else if (views.size() == servers.size()) {
      restart(views);
    }
  }

  private static View view(ConnectionPool server) throws SQLException {
    return server.query(
        VIEW,
        rows -> {
          View view = new View(server, "", false, new HashMap<>());
          while (rows.next()) {
            view = new View(server, rows.getString(1), rows.getBoolean(2), view.members());
            view.members().put(rows.getString(3), rows.getString(4));
          }
          return view;
        });
  }

  private void join(List<View> group, List<View> views) throws SQLException {
    if (group.stream().noneMatch(view -> "ONLINE".equals(view.members().get(view.id())))) {
      // The first member is still applying its backlog, so a joining server would find no donor to
      // recover from.
      return;
    }
    for (View view : views) {
      // The group rejects a server until it has expelled that server's previous incarnation.
      if (group.stream().noneMatch(member -> member.members().containsKey(view.id()))) {
        if (view.isOffline()) {
          view.server().execute("CALL forming(FALSE)");
          view.server().execute(START);
        } else if (!view.isActive(view.id())) {
          leave(view.server());
        }
        return;
      }
    }
    for (View view : group) {
      boolean isWhole = view.members().values().stream().allMatch("ONLINE"::equals);
      if (view.isForming() && isWhole && 2 * view.active() > servers.size()) {
        view.server().execute("CALL forming(FALSE)");
      }
    }
  }

  private void leave(ConnectionPool server) throws SQLException {
    joined.remove(server);
    server.execute("STOP GROUP_REPLICATION");
  }

  private void restart(List<View> views) throws SQLException {
    for (View view : views) {
      if (!view.isOffline()) {
        leave(view.server());
        return;
      }
    }
    ConnectionPool newest = servers.get(0);
    String most = "";
    for (ConnectionPool server : servers) {
      String own = server.query(TRANSACTIONS, row -> row.next() ? row.getString(1) : "");
      // A single primary orders all transactions, so one of the two GTID sets contains the other.
      if (!server.query(
          "SELECT GTID_SUBSET(?, ?)", row -> row.next() && row.getBoolean(1), own, most)) {
        newest = server;
        most = own;
      }
    }
    newest.execute("CALL forming(TRUE)");
    newest.execute(START);
  }
}

package io.rvi.reference.mysql.client;

import io.rvi.api.NodeId;
import io.rvi.reference.kv.KvBackend;
import io.rvi.reference.kv.Store;
import io.rvi.spi.ClientSpec;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/**
 * A store on MySQL that keeps all keys in one table. JDBC blocks, so each call in flight has a
 * thread.
 */
public final class MysqlStore implements Store {
  /**
   * Queries a server's role. A primary counts as the leader only once it has applied its backlog
   * and its bootstrap flag is off. {@code GroupAdministrator} turns the flag off when a majority of
   * the servers have joined.
   */
  private static final String STATUS =
      """
      SELECT member_role = 'PRIMARY' AND member_state = 'ONLINE' AND NOT @@super_read_only
          AND NOT @@group_replication_bootstrap_group, view_id
      FROM performance_schema.replication_group_members
      JOIN performance_schema.replication_group_member_stats USING (member_id)
      WHERE member_id = @@server_uuid""";

  private static final long TICKS_PER_SECOND = 10_000_000;
  private static final int VIEW_BITS = 20;

  private final Map<NodeId, ConnectionPool> servers = new HashMap<>();
  private final Map<NodeId, Long> epochs = new ConcurrentHashMap<>();
  private final ExecutorService threads = threads("mysql-client");
  private final GroupAdministrator operator;

  /** Creates a store that connects on first use. */
  public MysqlStore(ClientSpec spec) throws ClassNotFoundException {
    // DriverManager does not search this class loader by itself.
    Class.forName("com.mysql.cj.jdbc.Driver");
    // The caller times out first, so this timeout only frees the thread.
    Duration timeout = KvBackend.attemptTimeout(spec.settings()).multipliedBy(2);
    spec.nodes()
        .forEach((node, endpoint) -> servers.put(node, new ConnectionPool(endpoint, timeout)));
    operator = GroupAdministrator.acquire(spec);
  }

  static ExecutorService threads(String name) {
    return Executors.newCachedThreadPool(
        task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        });
  }

  @Override
  public CompletableFuture<Status> status(NodeId node) {
    return call(
        node,
        STATUS,
        row -> {
          Status status =
              row.next()
                  ? new Status(row.getBoolean(1), epoch(row.getString(2)))
                  : new Status(false, 0);
          epochs.merge(node, status.epoch(), Math::max);
          return status;
        });
  }

  /**
   * Derives an epoch from a view id, which consists of the group's start time and its number of
   * membership changes.
   */
  static long epoch(String viewId) {
    String[] parts = viewId.split(":", 2);
    return parts.length < 2
        ? 0
        : ((Long.parseLong(parts[0]) / TICKS_PER_SECOND) << VIEW_BITS) + Long.parseLong(parts[1]);
  }

  /**
   * Reads all keys in one statement. A statement sees one snapshot, so the order of the keys does
   * not matter.
   */
  @Override
  public CompletableFuture<List<Optional<byte[]>>> get(
      NodeId node, List<String> keys, boolean linearizable) {
    String marks = String.join(",", Collections.nCopies(keys.size(), "?"));
    return call(node, "SELECT k, v FROM kv WHERE k IN (" + marks + ")", this::pairs, keys.toArray())
        .thenApply(found -> keys.stream().map(key -> Optional.ofNullable(found.get(key))).toList());
  }

  private Map<String, byte[]> pairs(ResultSet rows) throws SQLException {
    Map<String, byte[]> found = new HashMap<>();
    while (rows.next()) {
      found.put(rows.getString(1), rows.getBytes(2));
    }
    return found;
  }

  /**
   * Performs the write. A commit does not report its view id, so the returned epoch comes from the
   * node's latest status.
   */
  @Override
  public CompletableFuture<OptionalLong> write(NodeId node, Write write) {
    if (write.creates().size() > 1 || !write.deletes().isEmpty()) {
      throw new IllegalArgumentException("a write may create one key and delete none");
    }
    Object[] parameters = {write.key(), write.version(), write.value(), null, null};
    write
        .creates()
        .forEach(
            (key, value) -> {
              parameters[3] = key;
              parameters[4] = value;
            });
    long epoch = epochs.getOrDefault(node, 0L);
    return call(
        node,
        "CALL put(?, ?, ?, ?, ?)",
        row -> row.next() && row.getInt(1) == 1 ? OptionalLong.of(epoch) : OptionalLong.empty(),
        parameters);
  }

  private <T> CompletableFuture<T> call(
      NodeId node, String sql, ConnectionPool.Rows<T> rows, Object... parameters) {
    ConnectionPool server = Objects.requireNonNull(servers.get(node));
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            try {
              return server.query(sql, rows, parameters);
            } catch (SQLException e) {
              throw new CompletionException(e);
            }
          },
          threads);
    } catch (RejectedExecutionException closed) {
      return CompletableFuture.failedFuture(closed);
    }
  }

  @Override
  public void close() {
    operator.release();
    threads.shutdownNow();
    servers.values().forEach(ConnectionPool::close);
  }
}

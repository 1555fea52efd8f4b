package io.rvi.reference.mysql.client;

import io.rvi.spi.Endpoint;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/** A thread-safe pool of connections to one server, with one connection per call in flight. */
final class ConnectionPool implements AutoCloseable {
  private final String url;
  private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
  private final Set<Connection> all = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Reads the result of a statement. */
  interface Rows<T> {
    T read(ResultSet rows) throws SQLException;
  }

  ConnectionPool(Endpoint endpoint, Duration timeout) {
    url =
        ("jdbc:mysql://%s/rvi?user=rvi&sslMode=DISABLED&useServerPrepStmts=true&cachePrepStmts=true"
                + "&useLocalSessionState=true&connectTimeout=%s&socketTimeout=%2$s")
            .formatted(endpoint, timeout.toMillis());
  }

  /** Runs a statement that returns no rows. */
  void execute(String sql) throws SQLException {
    var unused = query(sql, rows -> true);
  }

  <T> T query(String sql, Rows<T> rows, @Nullable Object... parameters) throws SQLException {
    Connection connection = take();
    T result;
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      statement.execute();
      result = rows.read(statement.getResultSet());
    } catch (SQLException | RuntimeException e) {
      // Closing rolls back the transaction. If the server died, the idle connections are broken
      // too.
      for (Connection next = connection; next != null; next = idle.poll()) {
        discard(next);
      }
      throw e;
    }
    idle.push(connection);
    return result;
  }

  private Connection take() throws SQLException {
    Connection connection = idle.poll();
    if (connection == null) {
      connection = DriverManager.getConnection(url);
      all.add(connection);
    }
    if (closed) {
      discard(connection);
      throw new SQLException("the client is closed");
    }
    return connection;
  }

  private void discard(Connection connection) {
    all.remove(connection);
    try {
      // Unlike close, this does not wait for a statement in flight.
      connection.abort(Runnable::run);
    } catch (SQLException alreadyBroken) {
      // Nothing is left to release.
    }
  }

  @Override
  public void close() {
    closed = true;
    all.forEach(this::discard);
  }
}

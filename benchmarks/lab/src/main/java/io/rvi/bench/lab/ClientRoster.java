package io.rvi.bench.lab;

import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.TopicDescription;
import io.rvi.bench.os.LabException;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Tracks the clients of a cluster, so that they are closed with it. */
final class ClientRoster implements AutoCloseable {
  private final String cluster;
  private final List<LogClient> clients = new ArrayList<>();
  private @Nullable LogClient observer;
  private boolean closed;

  ClientRoster(String cluster) {
    this.cluster = cluster;
  }

  /** Registers a new client and returns it. */
  LogClient add(LogClient client) {
    synchronized (this) {
      if (!closed) {
        clients.add(client);
        return client;
      }
    }
    client.close();
    throw new IllegalStateException("cluster " + cluster + " is closed");
  }

  /**
   * Returns the observer, which is the shared client for inspecting the cluster. It is created on
   * the first call, and again after {@code disconnect}.
   */
  synchronized LogClient observer(Maker maker) throws StartException {
    if (closed) {
      throw new IllegalStateException("cluster " + cluster + " is closed");
    }
    if (observer == null) {
      observer = maker.make();
    }
    return observer;
  }

  /** Describes a topic; empty if the cluster cannot answer. */
  static Optional<TopicDescription> describe(LogClient client, String topic) {
    try {
      return Optional.of(
          client.describe(topic).get(2 * Timeouts.OBSERVER_WAIT.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LogException) {
        return Optional.empty();
      }
      throw new LabException("describing topic " + topic + " failed: " + e.getCause(), e);
    } catch (TimeoutException e) {
      throw new LabException("describing topic " + topic + " did not end by its deadline", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while describing topic " + topic, e);
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    disconnect();
  }

  /** Closes the current clients. New ones may still be added. */
  void disconnect() {
    List<LogClient> open;
    synchronized (this) {
      open = new ArrayList<>(clients);
      if (observer != null) {
        open.add(observer);
      }
      clients.clear();
      observer = null;
    }
    Cleanup closing = new Cleanup();
    open.forEach(client -> closing.attempt(client::close));
    closing.finish("clients of " + cluster);
  }

  /** Creates the observer client. */
  interface Maker {
    LogClient make() throws StartException;
  }
}

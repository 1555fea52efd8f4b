package io.rvi.bench.extension;

import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.memory.MemoryBackend;
import io.rvi.spi.Capability;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.ParityItem;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Service;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** In-memory backends that declare ISR replication. Each deviates from that protocol in one way. */
public final class RecoveringBackends {
  static final Duration RECOVERY = Duration.ofSeconds(10);

  private RecoveringBackends() {}

  /** Notices a crash after ten seconds, whatever {@code failureDetection} says. */
  public static final class Sluggish extends InMemory {
    @Override
    public String name() {
      return "sluggish";
    }

    @Override
    public LogNode startNode(NodeSpec spec) throws StartException {
      return super.startNode(
          new NodeSpec(
              spec.cluster(),
              spec.id(),
              spec.listen(),
              spec.peers(),
              spec.dataDir(),
              spec.services(),
              spec.settings().with(CommonSettings.FAILURE_DETECTION, RECOVERY)));
    }
  }

  /**
   * Keeps the in-memory backend's default of majority replication, and so tolerates fewer crashes
   * than it declares.
   */
  public static final class Boastful extends InMemory {
    @Override
    public String name() {
      return "boastful";
    }
  }

  /** Drops every fiftieth append, and acknowledges it with the result of the previous append. */
  public static final class Forgetful extends InMemory {
    @Override
    public String name() {
      return "forgetful";
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return proxy(LogClient.class, super.connect(spec));
    }

    private static <T> T proxy(Class<T> type, T real) {
      AtomicLong appends = new AtomicLong();
      AtomicReference<Object> previous = new AtomicReference<>();
      InvocationHandler handler =
          (proxy, method, arguments) -> {
            if (method.getName().equals("append")) {
              if (appends.incrementAndGet() % 50 != 0) {
                previous.set(method.invoke(real, arguments));
              }
              return previous.get();
            }
            Object result = method.invoke(real, arguments);
            return result instanceof ReplicatedLog log ? proxy(ReplicatedLog.class, log) : result;
          };
      return type.cast(
          Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
  }

  /** Acknowledges every append late, as an overloaded cluster does. */
  public static final class Lagging extends InMemory {
    @Override
    public String name() {
      return "lagging";
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return proxy(LogClient.class, super.connect(spec));
    }

    /**
     * Wraps a client or a log so that every {@code append} completes late. The logs that a wrapped
     * client opens are wrapped too.
     */
    private static <T> T proxy(Class<T> type, T real) {
      InvocationHandler handler =
          (proxy, method, arguments) -> {
            Object result = method.invoke(real, arguments);
            if (result instanceof ReplicatedLog log) {
              return proxy(ReplicatedLog.class, log);
            }
            if (result instanceof CompletableFuture<?> future
                && method.getName().equals("append")) {
              result =
                  future.thenApplyAsync(
                      same -> same, CompletableFuture.delayedExecutor(400, TimeUnit.MILLISECONDS));
            }
            return result;
          };
      return type.cast(
          Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
  }

  private abstract static class InMemory implements LogBackend {
    private static final LogBackend MEMORY = new MemoryBackend();

    @Override
    public ReplicationProtocol protocol(Settings settings) {
      return ReplicationProtocol.IN_SYNC_SET;
    }

    @Override
    public Set<Capability> capabilities() {
      return MEMORY.capabilities();
    }

    @Override
    public List<Setting<?>> settings() {
      return MEMORY.settings();
    }

    @Override
    public Map<ParityItem, String> effective(Settings settings) {
      return MEMORY.effective(settings);
    }

    @Override
    public Set<Service> services() {
      return MEMORY.services();
    }

    @Override
    public LogNode startNode(NodeSpec spec) throws StartException {
      return MEMORY.startNode(spec);
    }

    @Override
    public LogClient connect(ClientSpec spec) throws StartException {
      return MEMORY.connect(spec);
    }

    @Override
    public OfflineLog readOffline(Path dataDir, String topic, int partition) throws IOException {
      return MEMORY.readOffline(dataDir, topic, partition);
    }
  }
}

package io.rvi.bench.remote;

import io.rvi.bench.host.Remote;
import io.rvi.bench.os.LabException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The harness's end of a connection to an agent. It is thread-safe, and never reconnects once the
 * connection is lost.
 */
public final class RpcClient {
  private static final int HEARTBEATS_PER_LEASE = 10;

  /**
   * The timeout for a call. It is longer than the timeout of any remote operation, such as starting
   * a server.
   */
  private static final long CALL_MAX_S = 600;

  private final String name;
  private final OutputStream out;
  private final UnaryOperator<String> redact;
  private final AtomicLong ids = new AtomicLong(Wire.HEARTBEAT);
  // The pending calls by id. There is at most one entry per waiting thread.
  private final Map<Long, CompletableFuture<Wire.Reply>> waiting = new ConcurrentHashMap<>();
  private final CompletableFuture<String> lost = new CompletableFuture<>();
  private volatile long heardNs = System.nanoTime();

  /**
   * Creates the client and starts sending heartbeats. The connection counts as lost if nothing
   * arrives for the duration of {@code lease}.
   *
   * @param name the peer's name, for messages
   * @param redact the filter for the peer's error messages
   */
  public RpcClient(
      String name,
      BufferedReader in,
      OutputStream out,
      Duration lease,
      UnaryOperator<String> redact) {
    this.name = name;
    this.out = out;
    this.redact = redact;
    Wire.daemons(name + "-replies").newThread(() -> receive(in)).start();
    // Use two threads, so that the lease is still checked while a heartbeat is blocked on a silent
    // connection with full buffers.
    ScheduledExecutorService timers =
        Executors.newScheduledThreadPool(2, Wire.daemons(name + "-lease"));
    long periodNs = lease.toNanos() / HEARTBEATS_PER_LEASE;
    Wire.Call heartbeat = new Wire.Call(Wire.HEARTBEAT, "", "", List.of());
    for (Runnable task : List.<Runnable>of(() -> send(heartbeat), () -> expire(lease))) {
      var unused = timers.scheduleWithFixedDelay(task, 0, periodNs, TimeUnit.NANOSECONDS);
    }
    whenLost(timers::shutdown);
  }

  /** Returns a proxy for one of the root objects that the agent was started with. */
  public <T extends Remote> T root(Class<T> type) {
    return proxy(type, type.getName());
  }

  /** Returns why the connection was lost, or empty while it is up. */
  public Optional<String> loss() {
    return Optional.ofNullable(lost.getNow(null));
  }

  /** Runs an action once the connection is lost. */
  public void whenLost(Runnable action) {
    var unused = lost.thenRun(action);
  }

  @SuppressWarnings(
      "ReferenceEquality") // Creates a proxy for a remote object. A proxy is equal only to itself.
  private <T> T proxy(Class<T> type, String target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "hashCode" -> System.identityHashCode(self);
                  case "equals" -> self == arguments[0];
                  case "toString" -> type.getSimpleName() + " on " + name;
                  default -> call(target, method, arguments == null ? new Object[0] : arguments);
                }));
  }

  private @Nullable Object call(String target, Method method, Object[] arguments) throws Exception {
    List<JsonNode> values =
        Arrays.stream(arguments).<JsonNode>map(Wire.MAPPER::valueToTree).toList();
    Wire.Reply reply =
        exchange(new Wire.Call(ids.incrementAndGet(), target, method.getName(), values));
    Wire.Failure failure = reply.failure();
    if (failure != null) {
      throw failure.toException(name + ": " + redact.apply(failure.message()));
    }
    if (method.getReturnType() == void.class) {
      return null;
    }
    return Remote.class.isAssignableFrom(method.getReturnType())
        ? proxy(method.getReturnType(), reply.value().asString())
        : Wire.MAPPER.treeToValue(
            reply.value(), Wire.MAPPER.constructType(method.getGenericReturnType()));
  }

  /**
   * Sends a call and waits for its reply. The wait is not interruptible, because cleanup runs on
   * interrupted threads.
   */
  private Wire.Reply exchange(Wire.Call call) {
    CompletableFuture<Wire.Reply> reply = new CompletableFuture<>();
    waiting.put(call.id(), reply);
    try {
      // Check for a lost connection only after registering the call, so that either this thread
      // sees the loss or lose() sees the call.
      if (lost.isDone()) {
        throw new LabException(lost.join());
      }
      send(call);
      return reply.orTimeout(CALL_MAX_S, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      lose("no reply to " + call.method() + " in " + CALL_MAX_S + " s");
      throw new LabException(lost.join(), e);
    } finally {
      waiting.remove(call.id());
    }
  }

  private void send(Wire.Call call) {
    try {
      Wire.send(out, call);
    } catch (IOException e) {
      lose("it was closed");
    }
  }

  private void receive(BufferedReader in) {
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        heardNs = System.nanoTime();
        Wire.Reply reply = Wire.MAPPER.readValue(line, Wire.Reply.class);
        CompletableFuture<Wire.Reply> caller = waiting.get(reply.id());
        if (caller != null) {
          caller.complete(reply);
        }
      }
      lose("it was closed");
    } catch (IOException e) {
      lose("it was closed");
    } catch (JacksonException e) {
      lose("the agent sent something unreadable");
    }
  }

  private void expire(Duration lease) {
    if (System.nanoTime() - heardNs > lease.toNanos()) {
      lose("it was silent for " + lease.toSeconds() + " s");
    }
  }

  private void lose(String why) {
    lost.complete("lost the connection to " + name + " (" + why + ")");
    waiting.values().forEach(reply -> reply.completeExceptionally(new LabException(why)));
  }
}

package io.rvi.bench.remote;

import io.rvi.bench.host.Remote;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The agent's end of a connection to the harness. The harness holds a lease, which ends when the
 * input closes or stays silent for too long. The server then closes every object that it returned
 * to the harness.
 */
public final class RpcServer {
  private static final int CHECKS_PER_LEASE = 20;

  private final OutputStream out;
  // The objects that the harness can call. Entries stay until the lease ends, but a run adds only a
  // few per server and link.
  private final Map<String, Target> targets = new ConcurrentHashMap<>();
  private final Deque<AutoCloseable> newestFirst = new ConcurrentLinkedDeque<>();
  // Runs the calls. It needs one thread for each harness thread that is waiting for a reply.
  private final ExecutorService workers = Executors.newCachedThreadPool(Wire.daemons("agent-call"));
  private final AtomicLong references = new AtomicLong();
  private volatile long heardNs;

  private record Target(Class<?> type, Object object) {}

  /** Creates a server that writes its responses to {@code out}. */
  public RpcServer(OutputStream out) {
    this.out = out;
  }

  /** Registers an object that the harness can obtain through {@link RpcClient#root}. */
  public <T extends Remote> RpcServer offer(Class<T> type, T root) {
    targets.put(type.getName(), new Target(type, root));
    return this;
  }

  /** Serves until the input ends or is silent for the length of the lease, and then cleans up. */
  public void serve(BufferedReader in, Duration lease) throws InterruptedException {
    heardNs = System.nanoTime();
    Thread reader = Wire.daemons("agent-input").newThread(() -> receive(in));
    reader.start();
    try {
      while (reader.isAlive() && System.nanoTime() - heardNs < lease.toNanos()) {
        reader.join(lease.toMillis() / CHECKS_PER_LEASE);
      }
    } finally {
      workers.shutdownNow();
      newestFirst.forEach(RpcServer::close);
    }
  }

  private static void close(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      System.getLogger(RpcServer.class.getName())
          .log(System.Logger.Level.WARNING, "cleanup failed", e);
    }
  }

  private void receive(BufferedReader in) {
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        heardNs = System.nanoTime();
        Wire.Call call = Wire.MAPPER.readValue(line, Wire.Call.class);
        workers.execute(() -> answer(call));
      }
    } catch (IOException | JacksonException | RejectedExecutionException e) {
      System.getLogger(RpcServer.class.getName())
          .log(System.Logger.Level.WARNING, "input ended: " + e);
    }
  }

  private void answer(Wire.Call call) {
    JsonNode value = Wire.MAPPER.nullNode();
    Wire.Failure failure = null;
    try {
      value = call.id() == Wire.HEARTBEAT ? value : invoke(call);
    } catch (InvocationTargetException e) {
      failure = Wire.Failure.of(Objects.requireNonNullElse(e.getCause(), e));
    } catch (ReflectiveOperationException | RuntimeException e) {
      failure = Wire.Failure.of(e);
    }
    try {
      Wire.send(out, new Wire.Reply(call.id(), value, failure));
    } catch (IOException harnessGone) {
      // The harness is gone. The input will also end or go silent, which ends the lease.
    }
  }

  private JsonNode invoke(Wire.Call call) throws ReflectiveOperationException {
    Target target = Objects.requireNonNull(targets.get(call.target()), call.target());
    Method method =
        Arrays.stream(target.type().getMethods())
            .filter(candidate -> candidate.getName().equals(call.method()))
            .findFirst()
            .orElseThrow(() -> new NoSuchMethodException(call.method()));
    Object[] arguments = new Object[method.getParameterCount()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] =
          Wire.MAPPER.treeToValue(
              call.arguments().get(i),
              Wire.MAPPER.constructType(method.getGenericParameterTypes()[i]));
    }
    // Allow the call even if the interface is not public.
    method.setAccessible(true);
    Object result = method.invoke(target.object(), arguments);
    if (!Remote.class.isAssignableFrom(method.getReturnType())) {
      return Wire.MAPPER.valueToTree(result);
    }
    String reference = Long.toString(references.incrementAndGet());
    targets.put(reference, new Target(method.getReturnType(), result));
    if (result instanceof AutoCloseable resource) {
      newestFirst.addFirst(resource);
    }
    return Wire.MAPPER.valueToTree(reference);
  }
}

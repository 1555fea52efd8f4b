package io.rvi.client;

import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;
import io.rvi.spi.ParityItem;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The part of a client that does not depend on its backend. It holds the limits that the client's
 * partitions share, and ends every append and operation within its deadline, or when the client is
 * closed. Its public methods are thread-safe.
 */
public final class Pipeline {
  private final ClientSettings settings;
  private final Loop loop;
  private final Budget budget;
  private final NodeWindows windows;
  private final Set<Appender> appenders = ConcurrentHashMap.newKeySet();
  private final Set<Operation<?>> operations = new HashSet<>();
  private volatile boolean closed;

  /** Creates the pipeline of one client. The caller stops the loop after {@link #close}. */
  public Pipeline(ClientSettings settings, Loop loop) {
    this.settings = settings;
    this.loop = loop;
    this.budget = new Budget(settings.pendingBytesMax());
    this.windows = new NodeWindows(settings, appenders::size);
  }

  /** The parity items that are built into this client. */
  public static Map<ParityItem, String> parity() {
    return Map.of(
        ParityItem.RETRIES, "until request.deadline", ParityItem.RETRY_PAUSE, Backoff.DESCRIPTION);
  }

  /** The client's settings. */
  public ClientSettings settings() {
    return settings;
  }

  /** The client's thread. */
  public Loop loop() {
    return loop;
  }

  Budget budget() {
    return budget;
  }

  NodeWindows windows() {
    return windows;
  }

  boolean isClosed() {
    return closed;
  }

  /** The deadline of an append or operation that starts now. */
  public long deadline() {
    return loop.now() + settings.lifetimeNanos();
  }

  /**
   * Creates the appender of a partition, which must be its only one in this client.
   *
   * @param name the partition's name in messages
   */
  public Appender appender(String name, Route route) {
    Appender appender = new Appender(name, route, this);
    appenders.add(appender);
    return appender;
  }

  /** Starts an operation that has the whole of {@code request.deadline}. */
  public <T> CompletableFuture<T> operate(String what, Consumer<Operation<T>> attempt) {
    return operate(what, deadline(), Optional::empty, attempt);
  }

  /**
   * Starts an operation on the loop.
   *
   * @param what a description for messages, such as "read of topic orders"
   * @param obstacle tells, when the deadline passes, why no leader has been found, if that is known
   * @param attempt makes one attempt, which should lead to {@link Operation#succeed}, {@link
   *     Operation#fail} or {@link Operation#again}
   */
  public <T> CompletableFuture<T> operate(
      String what,
      long endNanos,
      Supplier<Optional<String>> obstacle,
      Consumer<Operation<T>> attempt) {
    Operation<T> operation =
        new Operation<>(what, loop, endNanos, obstacle, attempt, operations::remove);
    if (!loop.execute(() -> begin(operation))) {
      operation.outcome().completeExceptionally(closedFailure());
    }
    return operation.outcome();
  }

  private void begin(Operation<?> operation) {
    if (closed) {
      operation.fail(closedFailure());
    } else {
      operations.add(operation);
      operation.start();
    }
  }

  private RequestFailedException closedFailure() {
    return new RequestFailedException(ErrorCode.CLOSED, settings.closedMessage());
  }

  /**
   * Refuses all further work, and queues a task that fails what is pending. It does not wait for
   * that task, and may be called again.
   *
   * @param disconnect runs at the end of that task
   */
  public void close(Runnable disconnect) {
    closed = true;
    loop.execute(
        () -> {
          appenders.forEach(Appender::close);
          List.copyOf(operations).forEach(operation -> operation.fail(closedFailure()));
          disconnect.run();
        });
  }
}

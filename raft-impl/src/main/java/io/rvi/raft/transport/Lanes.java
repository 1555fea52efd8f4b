package io.rvi.raft.transport;

import io.rvi.raft.link.Frame;
import io.rvi.raft.link.NetworkThread;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * Passes the requests of one connection to their groups, in order. Only the network thread accesses
 * this object's state.
 *
 * <p>An append is <i>routine</i> if it is sure not to block, and the network thread handles such an
 * append itself. Every other request joins its group's queue, called a <i>lane</i>, and later
 * requests of that group queue behind it. A thread pool processes each lane in order. A group that
 * waits for its disk thus delays no other group, until its entries use up their {@link Budget}.
 */
final class Lanes {
  /** Receives the reply to a request, or its failure, on any thread. It is called exactly once. */
  interface Outcome extends BiConsumer<@Nullable MessageLite, @Nullable Throwable> {}

  private record Request(Frame frame, Outcome outcome) {}

  private final NetworkThread network;
  private final RequestHandler handler;
  private final Runnable onAdvance;

  /**
   * The queued requests of each group. A lane exists only while it has requests, and its first
   * request is the one being handled.
   */
  private final Map<ByteString, Queue<Request>> lanes = new HashMap<>();

  private int queued;

  /** Creates lanes that call {@code onAdvance} when requests have left them. */
  Lanes(NetworkThread network, RequestHandler handler, Runnable onAdvance) {
    this.network = network;
    this.handler = handler;
    this.onAdvance = onAdvance;
  }

  int size() {
    return queued;
  }

  void add(Frame frame, Outcome outcome) {
    Request request = new Request(frame, outcome);
    ByteString group = RequestHandler.group(frame.body());
    Queue<Request> lane = lanes.get(group);
    if (lane == null && handleIfRoutine(request)) {
      return;
    }
    queued++;
    lanes.computeIfAbsent(group, first -> new ArrayDeque<>()).add(request);
    if (lane == null) {
      handleOnPool(group, request);
    }
  }

  private boolean handleIfRoutine(Request request) {
    CompletableFuture<? extends MessageLite> reply;
    try {
      reply = handler.handleIfRoutine(request.frame());
    } catch (RuntimeException | OutOfMemoryError e) {
      reply = CompletableFuture.failedFuture(e);
    }
    if (reply != null) {
      var unused = reply.whenComplete(request.outcome());
    }
    return reply != null;
  }

  private void handleOnPool(ByteString group, Request request) {
    try {
      network.blocking().execute(() -> handle(group, request));
    } catch (OutOfMemoryError noThread) {
      // A lane without a worker would hold its group's requests, and their memory, forever.
      request.outcome().accept(null, noThread);
      var unused = network.submit(() -> advance(group));
    }
  }

  private void handle(ByteString group, Request request) {
    try {
      var unused = handler.handle(request.frame()).whenComplete(request.outcome());
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      request.outcome().accept(null, e);
    } finally {
      var unused = network.submit(() -> advance(group));
    }
  }

  /** Continues with a lane's remaining requests after the pool has handled the first one. */
  private void advance(ByteString group) {
    Queue<Request> lane = Objects.requireNonNull(lanes.get(group));
    do {
      queued--;
      lane.remove();
    } while (!lane.isEmpty() && handleIfRoutine(lane.element()));
    if (lane.isEmpty() || network.loop().isShuttingDown()) {
      lanes.remove(group);
    } else {
      handleOnPool(group, lane.element());
    }
    onAdvance.run();
  }
}

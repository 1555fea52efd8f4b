package io.rvi.isr.node;

import io.rvi.api.NodeId;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to ZooKeeper where the committed records of a node's logs end (R26). These reports are
 * written on a separate thread, which keeps working while the node is out of service or its event
 * loop is stuck on the disk. A write is retried until it succeeds, a newer report replaces it, or
 * the node stops.
 */
final class CommitReporter {
  private static final Logger LOG = LoggerFactory.getLogger(CommitReporter.class);
  private static final long RETRY_MS = 250;

  private final NodeId self;
  private final BlockingQueue<Write> pending = new ArrayBlockingQueue<>(1);
  private final Thread thread;
  private volatile boolean closed;

  /** A blocking write that can be repeated. */
  interface Write {
    void run() throws IOException, InterruptedException;
  }

  CommitReporter(NodeId self) {
    this.self = self;
    thread = NodeThreads.daemon(self, "report", this::run);
  }

  synchronized void submit(Write write) {
    pending.clear();
    pending.add(write);
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    }
  }

  private void run() {
    try {
      while (!closed) {
        complete(pending.take());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void complete(Write first) throws InterruptedException {
    Write write = first;
    for (boolean warned = false; !closed; warned = true) {
      try {
        write.run();
        return;
      } catch (IOException | RuntimeException e) {
        if (!warned) {
          LOG.warn(
              "node {} cannot report its committed records to ZooKeeper, and keeps trying: {}",
              self,
              e.toString());
        }
        write = Objects.requireNonNullElse(pending.poll(RETRY_MS, TimeUnit.MILLISECONDS), write);
      }
    }
  }

  void close() {
    closed = true;
    thread.interrupt();
    boolean unused = NodeThreads.hasEnded(thread, NodeRuntime.STOP_MS_MAX);
  }
}

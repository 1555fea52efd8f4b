package io.rvi.bench.history;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Streams a history to a compressed file from a background thread, so that client threads block
 * only if the disk falls far behind.
 */
public final class HistoryWriter implements AutoCloseable {
  /** The first bytes of a file, which give the name and version of the format. */
  static final byte[] MAGIC = "rvi-history-3\n".getBytes(StandardCharsets.US_ASCII);

  /**
   * The magic bytes of format version 2, which differs from the current version only in that it has
   * no {@link HistoryEvent.Deleted} event.
   */
  static final byte[] MAGIC_SECOND = "rvi-history-2\n".getBytes(StandardCharsets.US_ASCII);

  /** The magic bytes of format version 1, which is supported for reading only. */
  static final byte[] MAGIC_FIRST = "rvi-history-1\n".getBytes(StandardCharsets.US_ASCII);

  /**
   * The capacity of the queue. It holds about one second of events under heavy load, which absorbs
   * a short disk stall and takes a few MiB at most.
   */
  private static final int QUEUE_MAX = 1 << 16;

  /** The maximum number of events that the writer thread dequeues at once. */
  private static final int DRAIN_MAX = 1 << 10;

  private static final int BUFFER_BYTES = 1 << 16;

  private final Path file;
  private final DataOutputStream out;
  private final EventEncoder encoder;
  private final BlockingQueue<Slot> queue = new ArrayBlockingQueue<>(QUEUE_MAX);
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Thread thread;
  private volatile @Nullable IOException failure;

  /**
   * A queue entry, which holds either an event or the size of the records that follow. An entry
   * with neither marks the end of the history.
   */
  private record Slot(@Nullable HistoryEvent event, int payloadBytes) {
    boolean isEnd() {
      return event == null && payloadBytes == 0;
    }
  }

  /**
   * Creates a history file.
   *
   * @param file the file, which must not exist yet
   * @param begun the first event, which identifies the log
   * @throws IOException if the file cannot be written
   */
  public HistoryWriter(Path file, HistoryEvent.Begun begun) throws IOException {
    this.file = file;
    var bytes = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
    bytes.write(MAGIC);
    Deflater fast = new Deflater(Deflater.BEST_SPEED);
    this.out =
        new DataOutputStream(
            new BufferedOutputStream(
                new DeflaterOutputStream(bytes, fast, BUFFER_BYTES) {
                  @Override
                  public void close() throws IOException {
                    super.close();
                    def.end();
                  }
                },
                BUFFER_BYTES));
    this.encoder = new EventEncoder(out);
    encoder.write(begun);
    this.thread = new Thread(this::drain, "history-" + file.getFileName());
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Queues an event, and blocks if the disk is far behind. This method is thread-safe.
   *
   * @throws IllegalStateException if the writer is closed
   */
  public void record(HistoryEvent event) {
    if (closed.get()) {
      throw new IllegalStateException("the history " + file + " is closed");
    }
    put(new Slot(event, 0));
  }

  /**
   * Declares the record size for later events, so that the file can omit their hashes. Records of
   * other sizes are still allowed.
   *
   * @param bytes the size that is passed to {@link Payload#encode}
   */
  void expectPayloads(int bytes) {
    put(new Slot(null, bytes));
  }

  private void put(Slot slot) {
    boolean interrupted = false;
    while (true) {
      try {
        queue.put(slot);
        break;
      } catch (InterruptedException e) {
        interrupted = true; // Retry, because a dropped event would make the verdict wrong.
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void drain() {
    List<Slot> slots = new ArrayList<>(DRAIN_MAX);
    boolean ended = false;
    while (!ended) {
      slots.clear();
      try {
        slots.add(queue.take());
      } catch (InterruptedException e) {
        continue; // Only the end marker in the queue stops this thread.
      }
      queue.drainTo(slots, DRAIN_MAX - 1);
      ended = slots.get(slots.size() - 1).isEnd();
      write(slots);
    }
  }

  private void write(List<Slot> slots) {
    try {
      for (Slot slot : slots) {
        if (failure != null || slot.isEnd()) {
          return;
        }
        if (slot.event() == null) {
          encoder.payloadBytes(slot.payloadBytes());
        } else {
          encoder.write(slot.event());
        }
      }
    } catch (IOException e) {
      failure = e; // close() throws this failure. Later events are discarded, so no caller blocks.
    }
  }

  /**
   * Finishes and closes the file. Closing it again has no effect.
   *
   * @throws IOException if some events could not be written, which leaves the file truncated
   */
  @Override
  public void close() throws IOException {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    put(new Slot(null, 0));
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while " + file + " was being closed", e);
    }
    try (out) {
      IOException failed = failure;
      if (failed != null) {
        throw new IOException("could not write all of the history " + file, failed);
      }
      encoder.end();
    }
  }
}

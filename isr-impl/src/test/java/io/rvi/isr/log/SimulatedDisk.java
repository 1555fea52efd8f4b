package io.rvi.isr.log;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;

/**
 * A thread-safe in-memory disk that tracks flushed and unflushed data separately, and fails on
 * request. The creation of a directory is always durable.
 */
final class SimulatedDisk implements Disk {
  private static final int SECTOR_BYTES = 512;

  /** A file's current content and its flushed content. */
  private static final class Content {
    byte[] written = new byte[0];
    byte[] flushed = new byte[0];

    /**
     * The smallest size to which the file was truncated since the last flush. A power loss undoes
     * either all of these truncations or none of them.
     */
    int cutTo = Integer.MAX_VALUE;

    void flush(byte[] captured) {
      flushed = captured;
      cutTo = Integer.MAX_VALUE;
    }
  }

  private final TreeMap<Path, Content> entries = new TreeMap<>();
  private Map<Path, Content> flushedEntries = new HashMap<>();
  private int writesLeft = Integer.MAX_VALUE;
  private int forcesLeft = Integer.MAX_VALUE;
  private boolean failOnce;
  private boolean forcesBreak;
  private long bytesFree = Long.MAX_VALUE;
  private CountDownLatch stall = new CountDownLatch(0);
  private int forces;
  private Runnable onOpen = () -> {};
  private final Set<OpenFile> open = new HashSet<>();
  private List<Path> fsyncs = new ArrayList<>();

  /**
   * Fails a write after {@code more} successful ones. Unless {@code onlyOnce} is set, all later
   * writes fail too.
   */
  synchronized void failWriteAfter(int more, boolean onlyOnce) {
    writesLeft = more;
    failOnce = onlyOnce;
  }

  /** Makes all later flushes throw an unchecked exception instead of an IOException. */
  synchronized void breakForces() {
    forcesBreak = true;
  }

  /**
   * Fails a flush after {@code more} successful ones. Unless {@code onlyOnce} is set, all later
   * flushes fail too.
   */
  synchronized void failForceAfter(int more, boolean onlyOnce) {
    forcesLeft = more;
    failOnce = onlyOnce;
  }

  /**
   * Limits the free space. A write that exceeds the free space stores as many bytes as fit, and
   * then fails.
   */
  synchronized void fillUp(long bytesLeft) {
    bytesFree = bytesLeft;
  }

  /** Clears the injected write, flush and disk-full faults. */
  synchronized void repair() {
    writesLeft = Integer.MAX_VALUE;
    forcesLeft = Integer.MAX_VALUE;
    bytesFree = Long.MAX_VALUE;
  }

  /** Makes flushes wait until the returned latch is counted down. */
  synchronized CountDownLatch stallForces() {
    stall = new CountDownLatch(1);
    return stall;
  }

  /** The number of successful file flushes. */
  synchronized int forces() {
    return forces;
  }

  /** The files and directories that were flushed since the last call, in order. */
  synchronized List<Path> takeFsyncs() {
    List<Path> taken = fsyncs;
    fsyncs = new ArrayList<>();
    return taken;
  }

  /** Sets an action that runs whenever a file is opened, just before {@code open} returns. */
  synchronized void onOpen(Runnable action) {
    onOpen = action;
  }

  synchronized List<Path> openFiles() {
    return open.stream().map(file -> file.path).toList();
  }

  /** The content of a file. */
  synchronized byte[] content(Path file) {
    return content0(file).written.clone();
  }

  /** Replaces the content of a file, to simulate corruption. */
  synchronized void damage(Path file, byte[] content) {
    content0(file).written = content.clone();
    content0(file).flush(content.clone());
  }

  private Content content0(Path file) {
    return Objects.requireNonNull(entries.get(file), file.toString());
  }

  /**
   * Simulates a power loss, in which only some unflushed sectors survive. A file that grew may end
   * early, or hold zeros where a sector was lost.
   */
  synchronized void losePower(Random random) {
    entries.clear();
    flushedEntries.forEach(
        (path, content) -> {
          content.written = survivor(content, random);
          content.flush(content.written);
          entries.put(path, content);
        });
    repair();
  }

  private static byte[] survivor(Content content, Random random) {
    boolean cut = content.cutTo < content.flushed.length && random.nextBoolean();
    if (content.cutTo < content.flushed.length && !cut) {
      return content.flushed.clone();
    }
    byte[] durable = cut ? Arrays.copyOf(content.flushed, content.cutTo) : content.flushed;
    byte[] survivor = durable.clone();
    if (random.nextBoolean() || content.written.length <= durable.length) {
      return survivor;
    }
    int grown = random.nextInt(content.written.length - durable.length + 1);
    survivor = Arrays.copyOf(survivor, durable.length + grown);
    for (int at = durable.length; at < survivor.length; ) {
      int end = Math.min(survivor.length, (at / SECTOR_BYTES + 1) * SECTOR_BYTES);
      if (random.nextInt(4) > 0) {
        System.arraycopy(content.written, at, survivor, at, end - at);
      }
      at = end;
    }
    return survivor;
  }

  @Override
  public synchronized DiskFile open(Path file) {
    OpenFile opened = new OpenFile(file, entries.computeIfAbsent(file, path -> new Content()));
    open.add(opened);
    onOpen.run();
    return opened;
  }

  @Override
  public synchronized List<String> list(Path directory) {
    return entries.keySet().stream()
        .filter(path -> directory.equals(path.getParent()))
        .map(path -> path.getFileName().toString())
        .toList();
  }

  @Override
  public synchronized boolean exists(Path path) {
    return entries.keySet().stream().anyMatch(entry -> entry.startsWith(path));
  }

  @Override
  public void createDirectories(Path directory) {}

  @Override
  public synchronized void replace(Path source, Path target) throws IOException {
    Content content = entries.remove(source);
    if (content == null) {
      throw new FileNotFoundException(source.toString());
    }
    entries.put(target, content);
  }

  @Override
  public synchronized void delete(Path file) {
    entries.remove(file);
  }

  @Override
  public synchronized void forceDirectory(Path directory) throws IOException {
    countForce(directory);
    Map<Path, Content> kept = new HashMap<>(flushedEntries);
    kept.keySet().removeIf(path -> directory.equals(path.getParent()));
    entries.forEach(
        (path, content) -> {
          if (directory.equals(path.getParent())) {
            kept.put(path, content);
          }
        });
    flushedEntries = kept;
  }

  private void countForce(Path flushed) throws IOException {
    if (forcesBreak) {
      throw new IllegalStateException("simulated: no memory, say");
    }
    if (forcesLeft-- <= 0) {
      forcesLeft = failOnce ? Integer.MAX_VALUE : 0;
      throw new IOException("simulated: the flush failed");
    }
    fsyncs.add(flushed);
  }

  private final class OpenFile implements DiskFile {
    private final Path path;
    private final Content content;

    OpenFile(Path path, Content content) {
      this.path = path;
      this.content = content;
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
      synchronized (SimulatedDisk.this) {
        if (writesLeft-- <= 0) {
          writesLeft = failOnce ? Integer.MAX_VALUE : 0;
          throw new IOException("simulated: the write failed");
        }
        int wanted = bytes.remaining();
        int fits = (int) Math.min(wanted, bytesFree);
        int end = Math.toIntExact(position) + fits;
        if (content.written.length < end) {
          content.written = Arrays.copyOf(content.written, end);
        }
        bytes.get(content.written, Math.toIntExact(position), fits);
        bytesFree -= fits;
        if (fits < wanted) {
          throw new IOException("simulated: no space left on device");
        }
      }
    }

    @Override
    public int read(ByteBuffer target, long position) {
      synchronized (SimulatedDisk.this) {
        long there = Math.max(0, content.written.length - position);
        int bytes = (int) Math.min(there, target.remaining());
        if (bytes > 0) {
          target.put(content.written, Math.toIntExact(position), bytes);
        }
        return bytes;
      }
    }

    @Override
    public void force() throws IOException {
      CountDownLatch waiting;
      byte[] captured;
      synchronized (SimulatedDisk.this) {
        waiting = stall;
        captured = content.written.clone();
      }
      try {
        waiting.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException(e);
      }
      synchronized (SimulatedDisk.this) {
        countForce(path);
        content.flush(captured);
        forces++;
      }
    }

    @Override
    public void truncate(long size) {
      synchronized (SimulatedDisk.this) {
        if (size < content.written.length) {
          content.written = Arrays.copyOf(content.written, Math.toIntExact(size));
          content.cutTo = (int) Math.min(content.cutTo, size);
        }
      }
    }

    @Override
    public long size() {
      synchronized (SimulatedDisk.this) {
        return content.written.length;
      }
    }

    @Override
    public void close() {
      synchronized (SimulatedDisk.this) {
        open.remove(this);
      }
    }
  }
}

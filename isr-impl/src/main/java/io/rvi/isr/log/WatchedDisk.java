package io.rvi.isr.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A disk that publishes its operations in progress, so that a watchdog thread can detect a hang
 * without touching the disk. It can also be marked as permanently failed, so that an operation that
 * returns late is not treated as successful.
 *
 * <p>Each thread that uses the disk writes only to its own {@link Worker} entry, so an operation
 * costs two ordered stores and no lock.
 */
public final class WatchedDisk implements Disk {
  private static final String FSYNC = "fsync of";

  private final Disk disk;
  private final List<Worker> workers = new CopyOnWriteArrayList<>();

  @SuppressWarnings("ThreadLocalUsage") // A thread uses only one or two disks.
  private final ThreadLocal<Worker> mine = ThreadLocal.withInitial(this::enlist);

  /**
   * The error message with which all operations fail. It is null until {@link #fail} is called, and
   * is never cleared.
   */
  private volatile @Nullable String failure;

  private volatile @Nullable String writeError;

  /** Wraps the disk that performs the operations. */
  public WatchedDisk(Disk disk) {
    this.disk = disk;
  }

  private Worker enlist() {
    Worker enlisted = new Worker();
    workers.add(enlisted);
    return enlisted;
  }

  /** One thread's disk activity. Only that thread writes it, and any thread may read it. */
  public static final class Worker {
    /** Incremented when an operation starts and when it ends, so it is odd during an operation. */
    private final AtomicLong steps = new AtomicLong();

    // The name and path of the latest operation. They are written before {@code steps} is
    // incremented to start the operation, so a reader that has seen the increment sees these values
    // or later ones.
    private String what = "nothing";
    private Path where = Path.of("");

    private Worker() {}

    private void begin(String asked, Path at) {
      what = asked;
      where = at;
      step();
    }

    private void step() {
      steps.setRelease(steps.getPlain() + 1);
    }

    /** The number of operations that have ended. */
    public long ended() {
      return steps.getAcquire() / 2;
    }

    /** The number of operations that have started, including the one in progress, if any. */
    public long begun() {
      return (steps.getAcquire() + 1) / 2;
    }

    /** Whether the latest operation is an fsync. */
    public boolean isFsync() {
      return what.equals(FSYNC);
    }

    /** The last operation and its file or directory, such as {@code fsync of /data/x}. */
    public String work() {
      return what + " " + where;
    }
  }

  /** Returns one {@code Worker} for each thread that has ever used the disk. */
  public List<Worker> workers() {
    return List.copyOf(workers);
  }

  /**
   * Marks the disk as permanently failed, without blocking. All later operations fail, and so do
   * those in progress when they return. As with any failed write, their outcome is unknown until
   * the log is reopened (R16).
   *
   * @param reason a one-line error message
   */
  public void fail(String reason) {
    failure = reason;
  }

  /** Whether {@link #fail} has been called. */
  public boolean isFailed() {
    return failure != null;
  }

  /**
   * Describes the last write or fsync error of the underlying disk. Returns null if there was none.
   */
  public @Nullable String writeError() {
    return writeError;
  }

  private void refuseIfFailed() throws IOException {
    String reason = failure;
    if (reason != null) {
      throw new IOException(reason);
    }
  }

  /** A disk operation that returns a value. */
  private interface Operation<T> {
    T run() throws IOException;
  }

  private void run(String what, Path where, DiskLane.Work work) throws IOException {
    refuseIfFailed();
    Worker worker = mine.get();
    worker.begin(what, where);
    try {
      work.run();
    } catch (IOException e) {
      // Two kinds of failure do not count as write errors. A closed channel is not the disk's
      // fault, because truncation or retention may close a segment during its fsync. A failed
      // delete loses no data.
      if (!(e instanceof ClosedChannelException) && !what.equals("delete")) {
        writeError = what + " " + where + " failed: " + e.getMessage();
      }
      throw e;
    } finally {
      worker.step();
    }
    refuseIfFailed();
  }

  private <T> T get(String what, Path where, Operation<T> operation) throws IOException {
    T found = watch(what, where, operation);
    refuseIfFailed();
    return found;
  }

  private <T> T watch(String what, Path where, Operation<T> operation) throws IOException {
    refuseIfFailed();
    Worker worker = mine.get();
    worker.begin(what, where);
    try {
      return operation.run();
    } finally {
      worker.step();
    }
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    DiskFile opened = watch("open", file, () -> disk.open(file));
    if (isFailed()) {
      try (opened) {
        refuseIfFailed();
      }
    }
    return new WatchedFile(file, opened);
  }

  @Override
  public List<String> list(Path directory) throws IOException {
    return get("list", directory, () -> disk.list(directory));
  }

  @Override
  public boolean exists(Path path) {
    return disk.exists(path);
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    run("create", directory, () -> disk.createDirectories(directory));
  }

  @Override
  public void replace(Path source, Path target) throws IOException {
    run("rename to", target, () -> disk.replace(source, target));
  }

  @Override
  public void delete(Path file) throws IOException {
    run("delete", file, () -> disk.delete(file));
  }

  @Override
  public void forceDirectory(Path directory) throws IOException {
    run(FSYNC, directory, () -> disk.forceDirectory(directory));
  }

  /**
   * A file on the watched disk. Closing the file writes nothing, so {@code close} is not watched
   * and works even after the disk has been marked as failed.
   */
  private final class WatchedFile implements DiskFile {
    private final Path path;
    private final DiskFile file;

    WatchedFile(Path path, DiskFile file) {
      this.path = path;
      this.file = file;
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
      run("write to", path, () -> file.write(bytes, position));
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      return get("read of", path, () -> file.read(target, position));
    }

    @Override
    public void force() throws IOException {
      run(FSYNC, path, file::force);
    }

    @Override
    public void truncate(long size) throws IOException {
      run("cut of", path, () -> file.truncate(size));
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}

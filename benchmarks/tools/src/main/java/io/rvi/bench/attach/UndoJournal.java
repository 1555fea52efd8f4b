package io.rvi.bench.attach;

import io.rvi.bench.bundle.Directories;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.os.Digests;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records the actions that one run still has to undo. The journal is a directory with one file for
 * each topic to delete and each fault to heal with the user's heal command. An entry is written to
 * disk before the topic is created or the fault is injected, so that a later run finds the entry
 * after this process crashes or its machine loses power. The run holds a lock on its journal, so
 * that no other run mistakes its topics for leftovers.
 */
final class UndoJournal implements AutoCloseable {
  private static final int VERSION = 1;
  private static final String LOCK = "lock";
  private static final String EXTENSION = ".json";

  /** What is to be undone. */
  enum Kind {
    TOPIC,
    HEAL
  }

  /**
   * One entry.
   *
   * @param cluster the id that the cluster reported
   * @param target the target's name and file, for messages
   * @param text the topic's name, or the heal command as it is shown to the user
   */
  record Entry(int version, Kind kind, String cluster, String target, String text) {
    Entry(Kind kind, String cluster, String target, String text) {
      this(VERSION, kind, cluster, target, text);
    }
  }

  /** An entry and the file that holds it. */
  record Pending(Path file, Entry entry) {
    /** Removes the entry, once its action has been undone. */
    void clear() throws IOException {
      Files.deleteIfExists(file);
    }
  }

  private final Path directory;
  private final FileChannel lock;

  private UndoJournal(Path directory, FileChannel lock) {
    this.directory = directory;
    this.lock = lock;
  }

  /** Starts the journal of a new run. */
  static UndoJournal create(Path root, String run) throws IOException {
    // Other runs skip directories with a dot in their name, so they never see this journal before
    // it is locked.
    Path draft = Directories.create(root).resolve(run + ".new");
    FileChannel lock =
        FileChannel.open(
            Files.createDirectory(draft).resolve(LOCK),
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE);
    try {
      var unused = lock.lock();
      Path directory = Files.move(draft, root.resolve(run));
      Directories.sync(root);
      return new UndoJournal(directory, lock);
    } catch (IOException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Reserves the right to inject faults into a cluster for this process, until the returned channel
   * is closed.
   *
   * @return the locked channel, or empty if another run holds the reservation
   */
  static Optional<FileChannel> reserveFaults(Path root, String cluster) throws IOException {
    String name = Digests.sha256(cluster.getBytes(StandardCharsets.UTF_8)) + "." + LOCK;
    return tryLock(
        FileChannel.open(
            Directories.create(root).resolve(name),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE));
  }

  /** Takes over the journals of runs that have ended. The caller closes them. */
  static List<UndoJournal> abandoned(Path root) throws IOException {
    List<UndoJournal> journals = new ArrayList<>();
    for (Path directory : Files.isDirectory(root) ? list(root) : List.<Path>of()) {
      if (!String.valueOf(directory.getFileName()).contains(".")) {
        takeOver(directory).ifPresent(journals::add);
      }
    }
    return journals;
  }

  private static Optional<UndoJournal> takeOver(Path directory) throws IOException {
    try {
      return tryLock(FileChannel.open(directory.resolve(LOCK), StandardOpenOption.WRITE))
          .map(lock -> new UndoJournal(directory, lock));
    } catch (NoSuchFileException justRemoved) {
      return Optional.empty();
    }
  }

  /** Returns the channel if it can be locked. Otherwise closes the channel and returns empty. */
  private static Optional<FileChannel> tryLock(FileChannel channel) throws IOException {
    try {
      if (channel.tryLock() != null) {
        return Optional.of(channel);
      }
    } catch (OverlappingFileLockException e) {
      // Another run in this process holds the lock.
    }
    channel.close();
    return Optional.empty();
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /**
   * Returns the name of the journal's run. The name is random, and is part of the name of each of
   * the run's topics.
   */
  String run() {
    return String.valueOf(directory.getFileName());
  }

  /** Records an entry under a name that is unique within the run. */
  Pending add(String name, Entry entry) throws IOException {
    Path draft = directory.resolve(name + ".new");
    Files.writeString(
        draft,
        RunFiles.write(entry),
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.WRITE,
        StandardOpenOption.SYNC);
    Path file = Files.move(draft, directory.resolve(name + EXTENSION));
    // This also makes the lock file durable, without which no later run takes the journal over.
    Directories.sync(directory);
    return new Pending(file, entry);
  }

  /** Returns the entries of the given kind whose actions have not been undone yet. */
  List<Pending> pending(Kind kind) throws IOException {
    List<Pending> all = new ArrayList<>();
    for (Path file : entries()) {
      Entry entry = read(file);
      if (entry.kind() == kind) {
        all.add(new Pending(file, entry));
      }
    }
    return all;
  }

  private List<Path> entries() throws IOException {
    return list(directory).stream().filter(file -> file.toString().endsWith(EXTENSION)).toList();
  }

  private Entry read(Path file) throws IOException {
    try {
      Entry entry = RunFiles.read(Files.readString(file), Entry.class);
      // Accept a topic entry only if the topic's name contains the run's random name, so that a
      // damaged file can never cause another topic to be deleted.
      if (entry.version() == VERSION
          && (entry.kind() == Kind.HEAL
              || (run().matches("\\p{XDigit}{20}") && entry.text().contains(run())))) {
        return entry;
      }
    } catch (IllegalArgumentException malformed) {
      // Reported below.
    }
    throw new IOException(
        file + " is damaged or comes from a later release; undo what it names, and delete it");
  }

  /** Removes the journal if nothing is left to undo. Closing it again does nothing. */
  @Override
  public void close() throws IOException {
    try (lock) {
      if (lock.isOpen() && entries().isEmpty()) {
        for (Path file : list(directory)) {
          Files.delete(file);
        }
        Files.delete(directory);
      }
    }
  }
}

package io.rvi.raft.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Describes damage to a group's log on disk, and provides the checks that find it.
 *
 * <p>A log must be checked before Ratis opens it, because Ratis truncates or deletes a closed
 * segment that seems to end early, and the replica could then vote as if it had never held the lost
 * entries.
 *
 * @param file the damaged file
 * @param index the log index of the first entry that is missing or damaged
 */
public record LogDamage(Path file, long index, String what) {
  /**
   * The result of {@link #cutTornTail}.
   *
   * @param bytes the number of bytes that were truncated
   * @param damage the damage in the newest file, if any; nothing is truncated in that case
   */
  public record Cut(long bytes, Optional<LogDamage> damage) {
    private static final Cut NONE = new Cut(0, Optional.empty());
  }

  /**
   * Truncates a torn write at the end of the open segment, because Ratis would treat it as
   * corruption and refuse to start. Unless the node runs with {@code flush=none}, the entry was
   * never acknowledged, because an entry is acknowledged only after it is fully on disk.
   *
   * <p>A disk may store the sectors of a write in any order, so a hole above {@code committedIndex}
   * is a torn write too, whatever follows it.
   *
   * <p>Any other damage in that file is reported and left in place. Ratis would mistake some kinds
   * of damage for the end of the log.
   *
   * @param group the group's directory
   * @throws IOException if the file cannot be read or truncated; the message names it
   */
  public static Cut cutTornTail(Path group, long committedIndex) throws IOException {
    List<SegmentFile> files = RetainedLog.read(group).segments();
    if (files.isEmpty() || files.get(files.size() - 1).lastIndex().isPresent()) {
      return Cut.NONE;
    }
    SegmentFile newest = files.get(files.size() - 1);
    SegmentScanner scanner = SegmentScanner.open(newest);
    Optional<LogDamage> damage = in(newest, scanner);
    boolean isTorn =
        damage.isPresent()
            ? damage.get().index() > committedIndex && scanner.isAtHole()
            : scanner.state() == SegmentScanner.State.TORN;
    if (!isTorn) {
      return new Cut(0, damage);
    }
    try (FileChannel channel = FileChannel.open(newest.path(), StandardOpenOption.WRITE)) {
      long cut = channel.size() - scanner.position();
      channel.truncate(scanner.position());
      channel.force(true);
      return new Cut(cut, Optional.empty());
    }
  }

  /**
   * Finds the damage that Ratis would accept, or would reject only after discarding data: a missing
   * file, or a closed segment with fewer entries than its name says. Ratis truncates or deletes
   * such a segment, and treats it as the end of the log if no later segment has entries.
   *
   * <p>In an intact closed segment, only the entry lengths are read. The open segment is left to
   * {@link #cutTornTail}.
   *
   * @param group the group's directory
   * @return the first such damage
   * @throws IOException if a file cannot be read; the message names it
   */
  public static Optional<LogDamage> findUnnoticed(Path group) throws IOException {
    RetainedLog log = RetainedLog.read(group);
    Optional<LogDamage> gap = gap(log);
    if (gap.isPresent()) {
      return gap;
    }
    for (SegmentFile file : log.segments()) {
      Optional<Long> last = file.lastIndex();
      if (last.isPresent() && !SegmentLengths.areComplete(file, last.get())) {
        return in(file, SegmentScanner.open(file));
      }
    }
    return Optional.empty();
  }

  /**
   * Reads all files of a log in full and checks them for damage.
   *
   * @param group the group's directory
   * @return the first damage, or empty if the log is intact
   * @throws IOException if a file cannot be read; the message names it
   */
  public static Optional<LogDamage> find(Path group) throws IOException {
    return find(RetainedLog.read(group), file -> true);
  }

  /**
   * Like {@link #find(Path)}, but for a log that is in use. It skips the content of the segment
   * that is being written.
   */
  public static Optional<LogDamage> findInClosed(Path group) throws IOException {
    return find(RetainedLog.read(group), file -> file.lastIndex().isPresent());
  }

  private static Optional<LogDamage> find(RetainedLog log, Predicate<SegmentFile> read)
      throws IOException {
    Optional<LogDamage> gap = gap(log);
    if (gap.isPresent()) {
      return gap;
    }
    for (SegmentFile file : log.segments().stream().filter(read).toList()) {
      Optional<LogDamage> damage = in(file, SegmentScanner.open(file));
      if (damage.isPresent()) {
        return damage;
      }
    }
    return Optional.empty();
  }

  /**
   * Finds a gap or overlap from the file names alone. The log must start right after its snapshot,
   * or at index 0 without one, and only its last file may be open.
   */
  private static Optional<LogDamage> gap(RetainedLog log) {
    long next = log.firstIndex();
    for (SegmentFile file : log.segments()) {
      if (file.firstIndex() > next) {
        String what = "no file holds the entries " + next + " to " + (file.firstIndex() - 1);
        return Optional.of(new LogDamage(file.path(), next, what + ", which belong before it"));
      }
      if (file.firstIndex() < next) {
        return Optional.of(
            new LogDamage(file.path(), file.firstIndex(), "the file before it overlaps with it"));
      }
      // An open segment has no last index, so any file after it overlaps it.
      next = file.lastIndex().map(last -> last + 1).orElse(Long.MAX_VALUE);
    }
    return Optional.empty();
  }

  /** Scans a file and returns its first damage, if any. */
  private static Optional<LogDamage> in(SegmentFile file, SegmentScanner scanner) {
    long next = file.firstIndex();
    for (Optional<LogEntryProto> e = scanner.next(); e.isPresent(); e = scanner.next()) {
      if (e.get().getIndex() != next) {
        return Optional.of(
            new LogDamage(file.path(), next, "entry " + e.get().getIndex() + " is in its place"));
      }
      next++;
    }
    boolean damaged = scanner.state() == SegmentScanner.State.DAMAGED;
    boolean cutShort = file.lastIndex().map(last -> last + 1).orElse(next) != next;
    if (!damaged && !cutShort) {
      return Optional.empty();
    }
    String what = damaged ? scanner.complaint() : "entries are missing";
    return Optional.of(
        new LogDamage(file.path(), next, "at byte " + scanner.position() + " " + what));
  }

  @Override
  public String toString() {
    return "log file " + file + " is damaged at index " + index + ": " + what;
  }
}

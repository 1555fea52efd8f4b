package io.rvi.isr.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A log's leader epoch history, in which epochs strictly increase and start offsets never decrease.
 * The epochs file also lists epochs that have no records. All other entries can be rebuilt from the
 * log's batches (R17).
 *
 * <p>The file also stores the <em>accepted epoch</em>, which is the last epoch in which the replica
 * was a leader or follower. Truncation never lowers the accepted epoch (R19).
 */
final class Epochs {
  static final String KIND = "rvi-epochs";
  private static final int VERSION = 2;
  private static final String ACCEPTED = "accepted ";

  private final List<EpochStart> starts = new ArrayList<>();
  private long accepted = -1;

  static SideFile file(Disk disk, Path directory) {
    return new SideFile(disk, directory.resolve("epochs"), KIND, VERSION);
  }

  static Epochs read(SideFile file) throws SideFile.Unreadable, IOException {
    Epochs epochs = new Epochs();
    for (String line : file.read()) {
      String[] words = line.split(" ", -1);
      try {
        if (line.startsWith(ACCEPTED)) {
          epochs.accept(Long.parseLong(words[1]));
          continue;
        }
        epochs.starts.add(new EpochStart(Long.parseLong(words[0]), Long.parseLong(words[1])));
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        throw new SideFile.Unreadable(file.path() + " has invalid content");
      }
    }
    epochs.accept(epochs.newest());
    return epochs;
  }

  /** The content lines of the epochs file for the current state. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(ACCEPTED + accepted());
    starts.forEach(start -> lines.add(start.epoch() + " " + start.startOffset()));
    return lines;
  }

  /** The highest epoch that was accepted or found in a record, or -1 if there is none. */
  long accepted() {
    return Math.max(accepted, newest());
  }

  /** Raises the accepted epoch. A lower epoch is ignored. */
  void accept(long epoch) {
    accepted = Math.max(accepted, epoch);
  }

  List<EpochStart> starts() {
    return List.copyOf(starts);
  }

  /** The newest epoch in the history, or -1 if the history is empty. */
  long newest() {
    return starts.isEmpty() ? -1 : starts.get(starts.size() - 1).epoch();
  }

  /**
   * Records the start offset of an epoch and drops the entries that conflict with it. If the epoch
   * is already the newest one, it keeps its start offset.
   *
   * @return whether the history changed
   */
  boolean assign(long epoch, long startOffset) {
    accept(epoch);
    if (newest() == epoch) {
      return false;
    }
    starts.removeIf(start -> start.epoch() >= epoch || start.startOffset() > startOffset);
    starts.add(new EpochStart(epoch, startOffset));
    return true;
  }

  /**
   * Reconciles the history with a batch found in the log. If they disagree, for example because a
   * power loss undid a truncation, the batch wins: the history is corrected, and its entries for
   * later offsets or epochs are dropped.
   */
  void observe(long epoch, long offset) {
    accept(epoch);
    long told = -1;
    for (EpochStart start : starts) {
      if (start.startOffset() <= offset) {
        told = start.epoch();
      }
    }
    if (told != epoch) {
      starts.removeIf(start -> start.epoch() > epoch || start.startOffset() >= offset);
      if (newest() < epoch) {
        starts.add(new EpochStart(epoch, offset));
      }
    }
  }

  /**
   * Clears the history because the log is reset to a new start offset.
   *
   * @param offset above 0
   * @param epochBefore the epoch of the record before {@code offset}, or -1 if it is unknown. This
   *     epoch stays in the history.
   */
  void beginAt(long offset, long epochBefore) {
    starts.clear();
    if (epochBefore >= 0) {
      assign(epochBefore, offset - 1);
    }
  }

  /**
   * Drops the epochs that start at or after {@code offset}, when the log is truncated to that
   * offset.
   */
  boolean truncateFrom(long offset) {
    return !starts.isEmpty()
        && starts.get(starts.size() - 1).startOffset() >= offset
        && starts.removeIf(start -> start.startOffset() >= offset);
  }

  /** Drops the epochs that start beyond the log end offset. */
  boolean dropBeyond(long endOffset) {
    return starts.removeIf(start -> start.startOffset() > endOffset);
  }
}

package io.rvi.raft.ratis;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.jspecify.annotations.Nullable;

/**
 * The index of a segment, in five bytes for each entry instead of several objects. Ratis calls only
 * the methods that are overridden here; the inherited ones see an empty map.
 *
 * <p>Ratis changes the index under the log's lock, but reads it without one, and through a field
 * that is not volatile. Each change therefore publishes a new {@link Table} through a final field.
 * A segment takes no entry after it has lost one, so a slot of the arrays never changes.
 */
final class PackedRecords extends ConcurrentSkipListMap<Long, Object> {
  private static final long serialVersionUID = 1;
  private static final Members RATIS = Members.get();
  private static final int SLOTS_MIN = 16;
  private static final Table EMPTY = new Table(0, 0, new int[0], new byte[0], 0, null);

  private final AtomicReference<Table> table = new AtomicReference<>(EMPTY);

  /**
   * The first {@code size} slots of the arrays.
   *
   * @param last Ratis's own record of the last entry, which it looks up far more often than others
   */
  @SuppressWarnings("ArrayRecordComponent") // Tables are never compared.
  private record Table(
      long firstIndex, long term, int[] positions, byte[] kinds, int size, @Nullable Object last) {
    Table withSlots(int slots) {
      return new Table(
          firstIndex,
          term,
          Arrays.copyOf(positions, slots),
          Arrays.copyOf(kinds, slots),
          size,
          last);
    }

    Map.@Nullable Entry<Long, Object> entry(int at) {
      return at < 0 || at >= size ? null : Map.entry(firstIndex + at, record(at));
    }

    Object record(int at) {
      return at == size - 1 && last != null ? last : unpack(at);
    }

    /** Ratis builds a record only from an entry, of which it keeps the term, index and kind. */
    private Object unpack(int at) {
      var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(firstIndex + at);
      var withKind =
          switch (LogEntryBodyCase.forNumber(kinds[at])) {
            case STATEMACHINELOGENTRY ->
                entry.setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance());
            case CONFIGURATIONENTRY ->
                entry.setConfigurationEntry(RaftConfigurationProto.getDefaultInstance());
            case METADATAENTRY -> entry.setMetadataEntry(MetadataProto.getDefaultInstance());
            case LOGENTRYBODY_NOT_SET -> entry;
          };
      return RATIS.newRecord.create((long) positions[at], withKind.build());
    }
  }

  /**
   * Returns packed records in place of consecutive ones, or those themselves if they do not fit.
   * The records that Ratis writes do, because it starts a segment for each term, and a segment is
   * smaller than 2 GiB. The caller must keep out changes.
   */
  static ConcurrentNavigableMap<Long, Object> of(ConcurrentNavigableMap<Long, Object> records) {
    PackedRecords packed = records instanceof PackedRecords same ? same : new PackedRecords();
    for (Object record : records.values()) {
      if (!packed.add(record)) {
        return records;
      }
    }
    packed.table.updateAndGet(whole -> whole.withSlots(whole.size));
    return packed;
  }

  private Table current() {
    return Objects.requireNonNull(table.get());
  }

  /** Returns false, and adds nothing, if the record does not fit. */
  private boolean add(Object record) {
    LogEntryHeader header = RATIS.recordHeader.get(record);
    long position = RATIS.recordPosition.get(record);
    Table old = current();
    int at = old.size;
    long firstIndex = at == 0 ? header.getIndex() : old.firstIndex;
    if (position > Integer.MAX_VALUE
        || header.getIndex() != firstIndex + at
        || (at > 0 && header.getTerm() != old.term)) {
      return false;
    }
    Table roomy = at < old.kinds.length ? old : old.withSlots(Math.max(SLOTS_MIN, at + at / 2));
    roomy.positions[at] = (int) position;
    roomy.kinds[at] = (byte) header.getLogEntryBodyCase().getNumber();
    table.set(
        new Table(firstIndex, header.getTerm(), roomy.positions, roomy.kinds, at + 1, record));
    return true;
  }

  @Override
  public @Nullable Object put(Long index, Object record) {
    if (!add(record)) {
      throw new IllegalStateException("entry " + index + " does not continue its segment");
    }
    return null;
  }

  @Override
  public int size() {
    return current().size;
  }

  @Override
  public @Nullable Object get(Object index) {
    Table now = current();
    long at = (Long) index - now.firstIndex;
    return at >= 0 && at < now.size ? now.record((int) at) : null;
  }

  @Override
  public Map.@Nullable Entry<Long, Object> firstEntry() {
    return current().entry(0);
  }

  @Override
  public Map.@Nullable Entry<Long, Object> lastEntry() {
    Table now = current();
    return now.entry(now.size - 1);
  }

  @Override
  public Map.@Nullable Entry<Long, Object> pollLastEntry() {
    Table old = current();
    int left = Math.max(0, old.size - 1);
    table.set(new Table(old.firstIndex, old.term, old.positions, old.kinds, left, null));
    return old.entry(old.size - 1);
  }

  @Override
  public void clear() {
    table.set(EMPTY);
  }
}

package io.rvi.raft.ratis;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.jspecify.annotations.Nullable;

/**
 * The index of a closed segment, in five bytes for each entry instead of several objects. Ratis
 * calls only the methods that are overridden here; the inherited ones see an empty map.
 *
 * <p>Ratis reads the index without a lock, and through a field that is not volatile. Every field
 * here must therefore be final. A closed segment can only lose entries from its end, so the arrays
 * never change.
 */
final class PackedRecords extends ConcurrentSkipListMap<Long, Object> {
  private static final long serialVersionUID = 1;
  private static final Members RATIS = Members.get();

  private final long firstIndex;
  private final long term;
  private final int[] positions;
  private final byte[] kinds;
  private final AtomicInteger size;

  private PackedRecords(LogEntryHeader first, Collection<?> records) {
    this.firstIndex = first.getIndex();
    this.term = first.getTerm();
    this.positions = new int[records.size()];
    this.kinds = new byte[positions.length];
    this.size = new AtomicInteger(positions.length);
    int at = 0;
    for (Object record : records) {
      positions[at] = Math.toIntExact(RATIS.recordPosition.get(record));
      kinds[at++] = (byte) RATIS.recordHeader.get(record).getLogEntryBodyCase().getNumber();
    }
  }

  /**
   * Replaces the index of a closed segment. The caller must keep out truncations. A reader may
   * finish its lookup in the previous index, which stays whole.
   */
  static void pack(LogSegment segment) {
    Object holder = RATIS.records.get(segment);
    @SuppressWarnings("unchecked") // Ratis's class of records is hidden.
    var records = (ConcurrentNavigableMap<Long, Object>) RATIS.recordMap.get(holder);
    RATIS.recordMap.set(holder, of(records));
  }

  /**
   * Returns a packed copy of consecutive records, or the records themselves if they do not fit.
   * Those that Ratis has written do, because it starts a segment for each term, and a segment is
   * smaller than 2 GiB.
   */
  static ConcurrentNavigableMap<Long, Object> of(ConcurrentNavigableMap<Long, Object> records) {
    if (records.isEmpty()) {
      return records;
    }
    LogEntryHeader first = RATIS.recordHeader.get(records.firstEntry().getValue());
    Object last = records.lastEntry().getValue();
    boolean fits =
        RATIS.recordHeader.get(last).getTerm() == first.getTerm()
            && RATIS.recordPosition.get(last) <= Integer.MAX_VALUE;
    return fits ? new PackedRecords(first, records.values()) : records;
  }

  @Override
  public int size() {
    return size.get();
  }

  @Override
  public @Nullable Object get(Object index) {
    long at = (Long) index - firstIndex;
    return at >= 0 && at < size.get() ? record((int) at) : null;
  }

  @Override
  public Map.@Nullable Entry<Long, Object> firstEntry() {
    return size.get() == 0 ? null : entry(0);
  }

  @Override
  public Map.@Nullable Entry<Long, Object> lastEntry() {
    return lastOf(size.get());
  }

  @Override
  public Map.@Nullable Entry<Long, Object> pollLastEntry() {
    return lastOf(size.getAndUpdate(entries -> Math.max(0, entries - 1)));
  }

  @Override
  public Object put(Long index, Object record) {
    throw new IllegalStateException("can't add entry " + index + " to a closed segment");
  }

  @Override
  public void clear() {
    size.set(0);
  }

  private Map.@Nullable Entry<Long, Object> lastOf(int entries) {
    return entries == 0 ? null : entry(entries - 1);
  }

  private Map.Entry<Long, Object> entry(int at) {
    return Map.entry(firstIndex + at, record(at));
  }

  /** Ratis builds a record only from an entry, of which it keeps the term, index and kind. */
  private Object record(int at) {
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

package io.rvi.raft.tuning.internal;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Makes Ratis forget entries that will never be applied. For each entry, Ratis keeps a context that
 * holds the payload, and releases it only when Ratis itself applies or truncates the entry. Neither
 * happens when a snapshot is installed.
 */
public final class DiscardedEntries {
  private DiscardedEntries() {}

  /**
   * Makes Ratis forget entries that the caller has truncated, and reverts any voter change in them.
   */
  public static void truncated(RaftServer.Division replica, List<LogEntryProto> entries) {
    try {
      Method notify =
          replica.getClass().getDeclaredMethod("notifyTruncatedLogEntry", LogEntryProto.class);
      notify.setAccessible(true);
      for (LogEntryProto entry : entries) {
        notify.invoke(replica, entry);
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot tell Ratis of a truncation", e);
    }
  }

  /** Makes Ratis forget the entries up to the last index of an installed snapshot. */
  public static void coveredBySnapshot(RaftServer.Division replica, long index) {
    contexts(replica).keySet().removeIf(entry -> ((TermIndex) entry).getIndex() <= index);
  }

  /** Ratis's contexts, by the term and index of their entries. */
  public static Map<?, ?> contexts(RaftServer.Division replica) {
    try {
      return (Map<?, ?>) field(field(replica, "transactionManager"), "contexts");
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read the transactions of Ratis", e);
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}

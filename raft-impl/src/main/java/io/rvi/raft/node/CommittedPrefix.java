package io.rvi.raft.node;

import io.rvi.raft.storage.LogHistory;
import java.io.IOException;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The committed part of a replica's log. Every later leader has these entries too, unless the
 * majority that elected it has lost data. Even then, the entries must not be truncated, except as
 * {@code isDispensableFrom} allows.
 */
record CommittedPrefix(RaftServer.Division replica, long lastIndex) {
  /**
   * Returns the index of a committed entry that the sending leader lacks, or empty if the request
   * reveals no such entry.
   */
  OptionalLong conflictWith(AppendEntriesRequestProto request) {
    if (request.getLeaderTerm() < replica.getInfo().getCurrentTerm()) {
      return OptionalLong.empty(); // A deposed leader may lack later commits; Ratis rejects it.
    }
    long previous = request.getPreviousLog().getIndex();
    if (request.hasPreviousLog() && differs(previous, request.getPreviousLog().getTerm())) {
      return OptionalLong.of(previous);
    }
    for (LogEntryProto entry : request.getEntriesList()) {
      if (differs(entry.getIndex(), entry.getTerm())) {
        return OptionalLong.of(entry.getIndex());
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Whether the committed entries from {@code index} on may be truncated. That is the case if none
   * of them holds data or starts a change of voters. The entry that a new leader appends normally
   * does neither. May block on the disk.
   */
  boolean isDispensableFrom(long index) throws IOException {
    RaftLog log = replica.getRaftLog();
    for (long next = index; next <= lastIndex; next++) {
      LogEntryProto entry = log.get(next);
      if (entry == null
          || !entry.getStateMachineLogEntry().getLogData().isEmpty()
          || entry.getConfigurationEntry().getOldPeersCount() > 0) {
        return false;
      }
    }
    return true;
  }

  private boolean differs(long index, long term) {
    TermIndex own = index > lastIndex ? null : LogHistory.entryAt(replica, index);
    return own != null && own.getTerm() != term;
  }
}

package io.rvi.raft.fence;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Tells a leader where to resume when the end of a follower's log conflicts with the leader's log.
 *
 * <p>Ratis goes back one entry per refusal and sends a whole batch each time. A refused heartbeat
 * then moves the leader forward again, to the end of the follower's log. On a slow link, this
 * search can take minutes, during which the follower cannot be part of a quorum.
 *
 * <p>This class searches backwards exponentially. Each conflict doubles the distance from the first
 * conflict, and every refusal reports the lowest index reached so far. The last step can overshoot,
 * so that the leader resends some matching entries, but these are fewer than the entries that it
 * has to send anyway. Going back to the start of the conflicting term or to the commit index could
 * resend any number of entries: a term can span the whole log, and without {@code
 * log-metadata.enabled} Ratis forgets its commit index at a restart. Thread-safe.
 */
final class DivergedTail {
  /**
   * The state of one leader's search for the last matching entry.
   *
   * @param startIndex the index of its first conflict
   * @param conflict the earliest entry in the follower's log that is known to conflict with the
   *     leader's log
   * @param matchIndex the highest index acknowledged since the first conflict
   */
  private record Search(long leaderTerm, long startIndex, TermIndex conflict, long matchIndex) {
    long resumeIndex() {
      long distance = startIndex - conflict.getIndex();
      return Math.max(conflict.getIndex() - distance, matchIndex + 1);
    }

    Search with(TermIndex earlierConflict) {
      return new Search(leaderTerm, startIndex, earlierConflict, matchIndex);
    }

    Search acknowledged(long index) {
      return new Search(leaderTerm, startIndex, conflict, Math.max(matchIndex, index));
    }
  }

  /**
   * The current search. It is null in steady state, so that replies take no lock. Written under the
   * lock.
   */
  private volatile @Nullable Search search;

  /**
   * Returns the reply with its next index adjusted. The index is lowered if the reply is a refusal
   * and a conflict is known. It is raised if the leader has gone back to entries that this replica
   * has deleted.
   */
  AppendEntriesReplyProto withResumeIndex(
      RaftLog log, AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
    if (reply.getResult() == AppendResult.SUCCESS && search != null) {
      accepted(request.getLeaderTerm(), reply.getMatchIndex());
    }
    if (reply.getResult() == AppendResult.INCONSISTENCY
        && request.hasPreviousLog()
        && request.getPreviousLog().getIndex() < log.getSnapshotIndex()) {
      // Ratis treats a deleted entry as missing, and would keep telling the leader to go further
      // back.
      return reply.toBuilder().setNextIndex(log.getLastCommittedIndex() + 1).build();
    }
    Search current = reply.getResult() == AppendResult.INCONSISTENCY ? refused(log, request) : null;
    if (current == null) {
      return reply;
    }
    // Ratis refuses a batch that starts with a committed entry.
    long resumeIndex = Math.max(current.resumeIndex(), log.getLastCommittedIndex() + 1);
    return reply.toBuilder().setNextIndex(Math.min(reply.getNextIndex(), resumeIndex)).build();
  }

  private synchronized void accepted(long leaderTerm, long matchIndex) {
    Search known = searchBy(leaderTerm);
    search =
        known == null || matchIndex >= known.conflict().getIndex()
            ? null
            : known.acknowledged(matchIndex);
  }

  private synchronized @Nullable Search refused(RaftLog log, AppendEntriesRequestProto request) {
    long term = request.getLeaderTerm();
    Search known = searchBy(term);
    TermIndex entry = conflictingEntry(log, request);
    // The conflicting entry may have been replaced by a batch that is not acknowledged yet.
    if (known == null || !log.contains(known.conflict())) {
      search =
          entry == null
              ? null
              : new Search(term, entry.getIndex(), entry, RaftLog.INVALID_LOG_INDEX);
    } else if (entry != null && entry.getIndex() < known.conflict().getIndex()) {
      search = known.with(entry);
    }
    return search;
  }

  private @Nullable Search searchBy(long leaderTerm) {
    Search known = search;
    return known != null && known.leaderTerm() == leaderTerm ? known : null;
  }

  private static @Nullable TermIndex conflictingEntry(
      RaftLog log, AppendEntriesRequestProto request) {
    if (!request.hasPreviousLog()) {
      return null;
    }
    TermIndex own = log.getTermIndex(request.getPreviousLog().getIndex());
    return own == null || own.getTerm() == request.getPreviousLog().getTerm() ? null : own;
  }
}

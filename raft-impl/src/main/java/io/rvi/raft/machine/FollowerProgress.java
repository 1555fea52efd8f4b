package io.rvi.raft.machine;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;

/**
 * How far a follower is, as its leader knows.
 *
 * @param matchIndex the last entry that it is known to have
 * @param silentMs since when nothing was heard of it
 */
public record FollowerProgress(RaftPeerId id, long matchIndex, long silentMs) {
  /** What a follower under load is always behind by, and has within a hand-over's time. */
  private static final long ENTRIES_BEHIND_MAX = 1_000;

  /**
   * Whether it answers and is level, or nearly so.
   *
   * @param committedIndex the last entry that its leader has committed
   * @param silenceMaxMs how long one that is there may be silent
   */
  public boolean keepsUp(long committedIndex, long silenceMaxMs) {
    return silentMs <= silenceMaxMs && matchIndex + ENTRIES_BEHIND_MAX >= committedIndex;
  }

  /**
   * Of all followers of a group.
   *
   * @param info the group's replica on this node
   * @return none unless it leads
   */
  public static List<FollowerProgress> of(DivisionInfo info) {
    List<ServerRpcProto> followers = followers(info);
    long[] matchIndices = info.getFollowerMatchIndices();
    // Both are in the order of the leader's appenders, unless its voters change meanwhile.
    while (matchIndices != null && !ids(followers).equals(ids(followers(info)))) {
      followers = followers(info);
      matchIndices = info.getFollowerMatchIndices();
    }
    List<FollowerProgress> progress = new ArrayList<>();
    for (int i = 0; matchIndices != null && i < matchIndices.length; i++) {
      ServerRpcProto follower = followers.get(i);
      progress.add(
          new FollowerProgress(id(follower), matchIndices[i], follower.getLastRpcElapsedTimeMs()));
    }
    return progress;
  }

  private static List<ServerRpcProto> followers(DivisionInfo info) {
    return info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
  }

  private static List<RaftPeerId> ids(List<ServerRpcProto> followers) {
    return followers.stream().map(FollowerProgress::id).toList();
  }

  private static RaftPeerId id(ServerRpcProto follower) {
    return RaftPeerId.valueOf(follower.getId().getId());
  }
}

package io.rvi.raft.machine;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;

/**
 * A follower's replication progress, as seen by its leader.
 *
 * @param matchIndex the index of the last entry that the follower is known to have
 * @param silentMs the time since the follower's last response
 */
public record FollowerProgress(RaftPeerId id, long matchIndex, long silentMs) {
  /**
   * The number of entries by which a follower may lag and still count as caught up. Such a lag is
   * normal under load, and the follower can make it up during a leadership transfer.
   */
  private static final long ENTRIES_BEHIND_MAX = 1_000;

  /**
   * Returns whether the follower is responsive and caught up, or nearly caught up.
   *
   * @param committedIndex the leader's commit index
   * @param silenceMaxMs the longest time that a live follower may go without responding
   */
  public boolean keepsUp(long committedIndex, long silenceMaxMs) {
    return silentMs <= silenceMaxMs && matchIndex + ENTRIES_BEHIND_MAX >= committedIndex;
  }

  /**
   * Returns the progress of all followers of a group, or an empty list if this node does not lead
   * the group.
   *
   * @param info the group's replica on this node
   */
  public static List<FollowerProgress> of(DivisionInfo info) {
    List<ServerRpcProto> followers = followers(info);
    long[] matchIndices = info.getFollowerMatchIndices();
    // Both lists follow the order of the leader's appenders. Read them again if the voters changed
    // between the two calls.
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

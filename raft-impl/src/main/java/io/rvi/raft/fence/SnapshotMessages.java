package io.rvi.raft.fence;

import io.rvi.raft.storage.Snapshot;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;

/** The snapshot messages. A snapshot is sent as a single chunk in one Ratis message. */
public final class SnapshotMessages {

  private SnapshotMessages() {}

  /** Builds the request with which the leader of {@code term} sends a snapshot to a follower. */
  public static InstallSnapshotRequestProto request(
      RaftServer.Division leader, long term, RaftPeerId follower, Snapshot snapshot) {
    return InstallSnapshotRequestProto.newBuilder()
        .setServerRequest(
            RaftRpcRequestProto.newBuilder()
                .setRequestorId(leader.getId().toByteString())
                .setReplyId(follower.toByteString())
                .setRaftGroupId(
                    ProtoUtils.toRaftGroupIdProtoBuilder(leader.getMemberId().getGroupId())))
        .setLeaderTerm(term)
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder()
                .setTermIndex(snapshot.last().toProto())
                .addFileChunks(
                    FileChunkProto.newBuilder().setData(ByteString.copyFrom(snapshot.encode()))))
        .build();
  }

  /**
   * Whether the follower's log now continues after the snapshot. The leader must not treat this as
   * an acknowledgement, or a joining replica would count as caught up before it has a single
   * record.
   */
  public static boolean isAccepted(InstallSnapshotReplyProto reply) {
    return reply.getResult() == InstallSnapshotResult.SUCCESS
        || reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED;
  }

  static Snapshot snapshot(InstallSnapshotRequestProto request) throws IOException {
    if (request.getSnapshotChunk().getFileChunksCount() != 1) {
      throw new IOException("the leader's snapshot is not a single chunk");
    }
    try {
      return Snapshot.parse(request.getSnapshotChunk().getFileChunks(0).getData().toByteArray());
    } catch (IOException e) {
      throw new IOException("the leader's snapshot is invalid: " + e.getMessage(), e);
    }
  }
}

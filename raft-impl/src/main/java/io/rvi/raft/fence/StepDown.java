package io.rvi.raft.fence;

import java.io.IOException;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.slf4j.LoggerFactory;

/** Makes a leader step down without naming a successor. */
public final class StepDown {
  private StepDown() {}

  /** Asks the replica to step down, and returns without waiting for it. */
  public static void request(RaftServer.Division replica) {
    RaftGroupMemberId leader = replica.getMemberId();
    TransferLeadershipRequest request =
        new TransferLeadershipRequest(
            ClientId.randomId(),
            leader.getPeerId(),
            leader.getGroupId(),
            0,
            null,
            replica.properties().maxRpcTimeoutMs());
    try {
      var unused = replica.getRaftServer().transferLeadershipAsync(request);
    } catch (IOException e) {
      LoggerFactory.getLogger(StepDown.class).warn("{}: can't step down: {}", leader, e.toString());
    }
  }
}

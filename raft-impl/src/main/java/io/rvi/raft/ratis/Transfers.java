package io.rvi.raft.ratis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;

/**
 * Starts leadership transfers. Ratis never forgets one that fails at once (RATIS-2834), and a
 * leader refuses all writes during a transfer.
 */
public final class Transfers {
  private static final Members RATIS = Members.get();

  private Transfers() {}

  /** Like {@link RaftServer#transferLeadershipAsync}. */
  public static CompletableFuture<RaftClientReply> start(
      RaftServer server, TransferLeadershipRequest request) throws IOException {
    RaftServer.Division leader = server.getDivision(request.getRaftGroupId());
    return server
        .transferLeadershipAsync(request)
        .whenComplete((reply, failure) -> forgetEnded(leader));
  }

  private static void forgetEnded(RaftServer.Division leader) {
    @SuppressWarnings("unchecked") // Nothing but null is stored through it.
    var pending = (AtomicReference<Object>) RATIS.pendingTransfer.get(RATIS.transfers.get(leader));
    Object transfer = pending.get();
    if (transfer != null
        && RATIS.transferReply.call(transfer) instanceof CompletableFuture<?> reply
        && reply.isDone()) {
      pending.compareAndSet(transfer, null);
    }
  }
}

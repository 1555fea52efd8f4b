package io.rvi.raft;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Names;
import java.util.List;
import java.util.function.BiPredicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Drops Raft protocol messages between the nodes in this JVM. The nodes still answer queries. */
final class DroppedMessages {
  /** Ratis calls these hooks with the receiver and the sender of a message. */
  private static final List<String> RECEIVERS =
      List.of("RaftServerImpl.appendEntries", "RaftServerImpl.requestVote");

  private DroppedMessages() {}

  static void dropNone() {
    RECEIVERS.forEach(CodeInjectionForTesting::remove);
  }

  /**
   * Fails the appends, heartbeats and vote requests on each link for which the predicate is true.
   */
  static void drop(BiPredicate<NodeId, NodeId> link) {
    for (String receiver : RECEIVERS) {
      CodeInjectionForTesting.put(
          receiver,
          (to, from, arguments) -> {
            if (link.test(Names.node((RaftPeerId) from), Names.node((RaftPeerId) to))) {
              throw new Dropped();
            }
            return false;
          });
    }
  }

  /**
   * The exception that is thrown for a dropped message. It has no stack trace, because Ratis logs
   * every such exception.
   */
  private static final class Dropped extends RuntimeException {
    private static final long serialVersionUID = 1;

    Dropped() {
      super("dropped by the test", null, false, false);
    }
  }
}

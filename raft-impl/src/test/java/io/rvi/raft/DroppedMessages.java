package io.rvi.raft;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.Names;
import java.util.List;
import java.util.function.BiPredicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Drops Raft's own messages between the nodes in this JVM, which still answer queries. */
final class DroppedMessages {
  /** Ratis calls these hooks with the receiver and the sender of a message. */
  private static final List<String> RECEIVERS =
      List.of("RaftServerImpl.appendEntries", "RaftServerImpl.requestVote");

  private DroppedMessages() {}

  static void dropNone() {
    RECEIVERS.forEach(CodeInjectionForTesting::remove);
  }

  /** Fails the entries, heartbeats and vote requests between some senders and receivers. */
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

  /** Has no stack trace, because Ratis logs each one. */
  private static final class Dropped extends RuntimeException {
    private static final long serialVersionUID = 1;

    Dropped() {
      super("dropped by the test", null, false, false);
    }
  }
}

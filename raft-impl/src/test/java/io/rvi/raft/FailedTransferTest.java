package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.ratis.InlinePool;
import io.rvi.raft.ratis.Transfers;
import io.rvi.raft.replica.TestGroups;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class FailedTransferTest {
  @Test
  void shouldTakeWritesAfterATransferThatFailedAtOnce(@TempDir Path root) throws Exception {
    try (ScriptedGroup group = new ScriptedGroup(root)) {
      group.set("failureDetection", "5min");
      RaftServer.Division leader = group.start(1, 1, 2, 3);
      RaftServer.Division target = group.start(2, 1, 2, 3);
      group.send(1, ScriptedGroup.configuration(List.of(), group.peers(1, 2, 3))).get();
      group.elect(1);
      group.start(3, 1, 2, 3);
      await(
          "both followers to have the log",
          () ->
              Arrays.stream(leader.getInfo().getFollowerMatchIndices())
                  .allMatch(index -> index == leader.getRaftLog().getNextIndex() - 1));
      TestGroups.close(List.of(target));
      var request =
          new TransferLeadershipRequest(
              ClientId.randomId(),
              leader.getId(),
              leader.getMemberId().getGroupId(),
              0,
              target.getId(),
              600_000);

      Runnable restore = InlinePool.install(leader);
      var transfer = Transfers.start(leader.getRaftServer(), request);
      restore.run();

      assertThat(transfer.get().isSuccess()).isFalse();
      assertThat(ScriptedGroup.write(leader).get().getException()).isNull();
    }
  }
}

package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static io.rvi.raft.ScriptedGroup.write;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.ratis.EntryReader;
import io.rvi.raft.ratis.ReplicaLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which threads commit and apply a leader's entries. */
@Tag("slow")
final class HandoffsTest {
  private static final int WRITES = 200;
  private static final String RATIS_THREAD = "StateMachineUpdater";

  private final Machine machine = new Machine();
  private ScriptedGroup group;

  private record Applied(long index, String thread) {}

  private static final class Machine extends BaseStateMachine {
    final Queue<Applied> applied = new ConcurrentLinkedQueue<>();
    volatile boolean fails;

    @Override
    public void initialize(RaftServer server, RaftGroupId id, RaftStorage storage)
        throws IOException {
      super.initialize(server, id, storage);
      ReplicaLog.installForPartition(server.getDivision(id), storage);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      applied.add(
          new Applied(transaction.getLogEntry().getIndex(), Thread.currentThread().getName()));
      if (fails) {
        throw new IllegalStateException("on purpose");
      }
      return super.applyTransaction(transaction);
    }
  }

  @BeforeEach
  void createGroup(@TempDir Path root) throws IOException {
    group = new ScriptedGroup(root);
    group.set("flush", "none");
  }

  @AfterEach
  void closeGroup() throws IOException {
    group.close();
  }

  @Test
  void shouldApplyOnTheThreadThatHasCommitted() throws Exception {
    RaftServer.Division leader = elect(new Disk());

    for (int i = 0; i < WRITES; i++) {
      assertThat(write(leader).get().isSuccess()).isTrue();
    }

    assertThat(machine.applied).map(Applied::thread).anyMatch(name -> !name.contains(RATIS_THREAD));
  }

  @Test
  void shouldLeaveEntriesThatMustBeReadFromTheDiskToRatis() throws Exception {
    group.set("raft.server.log.segment.cache.size.max", "1B");
    group.set("replicationWindow", 1);
    Disk follower = new Disk();
    RaftServer.Division leader = elect(follower);
    follower.flush = new CompletableFuture<>();
    long index = leader.getRaftLog().getNextIndex();
    CompletableFuture<RaftClientReply> reply = write(leader);
    await(
        "the eviction",
        () ->
            leader.getRaftLog().getFlushIndex() == index
                && new EntryReader(leader.getRaftLog()).cached(index) == null);

    follower.flush.complete(null);

    assertThat(reply.get().isSuccess()).isTrue();
    assertThat(machine.applied)
        .filteredOn(one -> one.index() == index)
        .singleElement()
        .matches(one -> one.thread().contains(RATIS_THREAD));
  }

  /** The writer needs the replica's lock to commit, while a request holds it to queue an entry. */
  @Test
  void shouldApplyEachEntryOnceAndInOrderWhileTheWritersQueueIsFull() throws Exception {
    group.set("raft.server.log.queue.element-limit", 6);
    group.set("raft.server.log.segment.size.max", "1KiB");
    RaftServer.Division leader = elect(new Disk());
    List<CompletableFuture<RaftClientReply>> replies = new ArrayList<>();

    for (int i = 0; i < 10 * WRITES; i++) {
      replies.add(write(leader));
    }

    for (CompletableFuture<RaftClientReply> reply : replies) {
      assertThat(reply.get().isSuccess()).isTrue();
    }
    assertThat(machine.applied)
        .map(Applied::index)
        .isSorted()
        .doesNotHaveDuplicates()
        .hasSizeGreaterThanOrEqualTo(replies.size());
  }

  @Test
  void shouldCloseTheReplicaAndNotRepeatAnEntryThatHasFailed() throws Exception {
    RaftServer.Division leader = elect(new Disk());
    assertThat(write(leader).get().isSuccess()).isTrue();
    machine.fails = true;

    var unused = write(leader);

    await("the replica to close", () -> !leader.getInfo().isAlive());
    assertThat(machine.applied).map(Applied::index).doesNotHaveDuplicates();
  }

  private RaftServer.Division elect(Disk follower) throws Exception {
    RaftServer.Division leader = group.start(1, machine, 1, 2);
    group.start(2, follower, 1, 2);
    group.send(1, entries(1, 0, 0, 1)).get();
    group.elect(1);
    return leader;
  }
}

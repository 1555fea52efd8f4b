package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.link.Connection;
import io.rvi.raft.link.Frame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a bad connection or a slow disk delays no other work. */
@Tag("slow")
final class TcpIsolationTest {
  private static final Duration WAIT_MAX = Duration.ofSeconds(30);
  private static final String ON_VOTE = "RaftServerImpl.requestVote";

  private final Disk disk = new Disk();
  private ScriptedGroup group;

  @BeforeEach
  void createGroup(@TempDir Path root) throws IOException {
    group = new ScriptedGroup(root);
  }

  @AfterEach
  void closeGroup() throws IOException {
    SentRequests.release();
    disk.flush.complete(null);
    group.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "474554202f20485454502f312e31", // An HTTP request.
        "72030400000000000000017fffffff", // A later version, and too long for a refusal.
        "72020400000000000000017fffffff", // Too long.
        "72020400000000000000010000000107", // An invalid body.
        "720203000000000000000100000000" // A reply.
      })
  void shouldCloseOnlyTheConnectionOfAMalformedFrame(String hex) throws Exception {
    group.start(1, 1, 2, 3);
    Connection other = group.connect(1);
    assertThat(append(other, entries(1, 0, 0, 1)).get()).isZero();

    try (Socket bad = new Socket(group.endpoint(1).host(), group.endpoint(1).port())) {
      bad.setSoTimeout((int) WAIT_MAX.toMillis());
      bad.getOutputStream().write(HexFormat.of().parseHex(hex));
      assertThat(bad.getInputStream().read()).isEqualTo(-1);
    }

    assertThat(append(other, entries(1, 1, 1, 2)).get()).isOne();
  }

  @Test
  void shouldServeTheSameConnectionWhileAGroupWaitsForItsDisk() throws Exception {
    group.set("raft.server.log.queue.element-limit", 12);
    RaftServer.Division follower = group.start(1, disk, 1, 2, 3);
    Connection connection = group.connect(1);
    assertThat(append(connection, entries(1, 0, 0, 1)).get()).isZero();
    disk.flush = new CompletableFuture<>();
    var unused = append(connection, entries(1, 1, 1, 2));
    await("an unwritten entry", () -> follower.getRaftLog().getNextIndex() == 2);

    // when there are more entries than the log writer's queue holds
    for (int index = 2; index < 99; index++) {
      unused = append(connection, entries(1, 1, index, index + 1));
    }
    CompletableFuture<Long> last = append(connection, entries(1, 1, 99, 100));

    // then
    assertThat(connection.await(Frame.Kind.PING, Empty.getDefaultInstance(), WAIT_MAX))
        .isEqualTo(Empty.getDefaultInstance());
    assertThat(last).isNotDone();
    disk.flush.complete(null);
    assertThat(last.get()).isEqualTo(99);
  }

  /** A vote holds the replica's lock from before the leader steps down until it is on the disk. */
  @Test
  void shouldNotWaitForAVoteWhenAFollowerAcknowledges() throws Exception {
    RaftServer.Division leader = group.start(1, 1, 2);
    group.start(2, disk, 1, 2);
    group.send(1, entries(1, 0, 0, 1)).get();
    group.elect(1);
    Connection connection = group.connect(1);
    disk.flush = new CompletableFuture<>();
    long index = leader.getRaftLog().getNextIndex();
    var unused = ScriptedGroup.write(leader);
    CompletableFuture<Boolean> locked = new CompletableFuture<>();
    CompletableFuture<Boolean> stored = new CompletableFuture<>();
    CodeInjectionForTesting.put(
        ON_VOTE,
        (local, remote, arguments) -> {
          synchronized (leader) {
            locked.complete(true);
            return stored.join();
          }
        });
    try {
      RequestVoteRequestProto vote =
          RequestVoteRequestProto.newBuilder().setServerRequest(ScriptedGroup.header(2, 1)).build();
      group.connect(1).call(Frame.Kind.VOTE, vote, WAIT_MAX, (reply, failure) -> {});
      locked.get();

      disk.flush.complete(null);
      await("the acknowledgement", () -> leader.getInfo().getFollowerMatchIndices()[0] == index);

      assertThat(
              CompletableFuture.supplyAsync(() -> ping(connection))
                  .get(WAIT_MAX.toSeconds() / 3, TimeUnit.SECONDS))
          .isEqualTo(Empty.getDefaultInstance());
    } finally {
      CodeInjectionForTesting.remove(ON_VOTE);
      stored.complete(true);
    }
  }

  /** Needs a timeout of its own, because a call's timer runs on a network thread. */
  private static Object ping(Connection connection) {
    try {
      return connection.await(Frame.Kind.PING, Empty.getDefaultInstance(), WAIT_MAX);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldFailTheAppendsOfAReplicaThatClosesWithoutAnswering() throws Exception {
    RaftServer.Division follower = group.start(1, disk, 1, 2, 3);
    disk.flush = new CompletableFuture<>();
    CompletableFuture<Long> unwritten = append(group.connect(1), entries(1, 0, 0, 1));
    await("an unwritten entry", () -> follower.getRaftLog().getNextIndex() == 1);

    CompletableFuture<Void> closing = CompletableFuture.runAsync(follower::close);

    assertThat(unwritten).failsWithin(WAIT_MAX).withThrowableThat().withMessageContaining("closed");
    disk.flush.complete(null);
    closing.get();
  }

  @Test
  void shouldFillTheWindowAndStillExchangeHeartbeatsWhileAFollowersDiskHangs() throws Exception {
    group.set("replicationWindow", 3);
    RaftServer.Division leader = group.start(1, 1, 2);
    group.start(2, disk, 1, 2);
    group.send(1, entries(1, 0, 0, 1)).get();
    group.elect(1);
    AtomicInteger batches = new AtomicInteger();
    AtomicInteger heartbeats = new AtomicInteger();
    SentRequests.intercept(
        (local, remote, arguments) ->
            arguments[0] instanceof AppendEntriesRequestProto request
                && (request.getEntriesCount() > 0 ? batches : heartbeats).incrementAndGet() > 0);
    disk.flush = new CompletableFuture<>();

    List<CompletableFuture<RaftClientReply>> writes = new ArrayList<>();
    for (int i = 1; i <= 6; i++) {
      writes.add(ScriptedGroup.write(leader));
      int expected = Math.min(i, 3);
      await(expected + " batches", () -> batches.get() >= expected);
    }
    // Wait for ten more heartbeats. If they went unanswered, the leader would step down before it
    // had sent that many.
    int before = heartbeats.get();
    await("further heartbeats", () -> heartbeats.get() >= before + 10);

    assertThat(batches).hasValue(3);
    disk.flush.complete(null);
    for (CompletableFuture<RaftClientReply> write : writes) {
      assertThat(write.get().isSuccess()).isTrue();
    }
  }

  /** Sends an append request, and completes with the acknowledged index. */
  private static CompletableFuture<Long> append(
      Connection connection, AppendEntriesRequestProto.Builder request) {
    CompletableFuture<Long> result = new CompletableFuture<>();
    connection.call(
        Frame.Kind.APPEND,
        request.setServerRequest(ScriptedGroup.header(3, 1)).build(),
        WAIT_MAX,
        (reply, failure) -> {
          if (reply instanceof AppendEntriesReplyProto answer) {
            result.complete(answer.getMatchIndex());
          } else {
            result.completeExceptionally(failure);
          }
        });
    return result;
  }
}

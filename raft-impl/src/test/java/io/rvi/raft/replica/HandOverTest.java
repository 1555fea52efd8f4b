package io.rvi.raft.replica;

import static io.rvi.raft.Fakes.answering;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LeaderInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class HandOverTest {
  private static final RaftPeerId SELF = RaftPeerId.valueOf("n1");
  private static final RaftPeerId TWO = RaftPeerId.valueOf("n2");
  private static final RaftPeerId THREE = RaftPeerId.valueOf("n3");
  private static final List<RaftPeerId> FOLLOWERS = List.of(TWO, THREE);

  /** The last index that the leader has committed and applied. */
  private static final long COMMITTED = 100;

  /** The last entry of the leader's log. */
  private static final long LAST = 110;

  private final AtomicBoolean leading = new AtomicBoolean(true);
  private final List<RaftPeerId> targets = new ArrayList<>();
  private int stepDowns;
  private boolean ready = true;
  private Function<RaftPeerId, CompletableFuture<Boolean>> serves =
      node -> CompletableFuture.completedFuture(true);
  private long configurationIndex;
  private List<RaftPeerId> voters = List.of(SELF, TWO, THREE);

  @Test
  void shouldPassOverAFollowerThatLacksEntriesThoughItAnsweredLast() {
    // given
    Map<RaftPeerId, Long> applied = Map.of(TWO, COMMITTED, THREE, COMMITTED);
    RaftServer.Division division = division(new long[] {3, 0}, new long[] {COMMITTED, 40});

    // when
    handOver(applied, FOLLOWERS).all(List.of(division));

    // then
    assertThat(targets).containsExactly(TWO);
    assertThat(leading).isFalse();
  }

  @Test
  void shouldPassOverAFollowerThatStillAppliesItsLog() {
    // given
    Map<RaftPeerId, Long> applied = Map.of(TWO, 7L, THREE, COMMITTED);
    RaftServer.Division division =
        division(new long[] {0, 3}, new long[] {COMMITTED + 9, COMMITTED});

    // when
    handOver(applied, FOLLOWERS).all(List.of(division));

    // then
    assertThat(targets).containsExactly(THREE);
  }

  @Test
  void shouldTryTheNextFollowerWhenOneDoesNotTakeOver() {
    // given
    Map<RaftPeerId, Long> applied = Map.of(TWO, COMMITTED, THREE, COMMITTED);
    RaftServer.Division division =
        division(new long[] {0, 0}, new long[] {COMMITTED + 1, COMMITTED});

    // when
    handOver(applied, List.of(THREE)).all(List.of(division));

    // then
    assertThat(targets).containsExactly(TWO, THREE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldEndOnlyWhenTheSuccessorServes(boolean namesTheSuccessor) {
    Deque<Boolean> answers = new ArrayDeque<>(List.of(false, false, true));
    serves = node -> CompletableFuture.completedFuture(node.equals(TWO) && answers.remove());
    HandOver handOver = handOver(Map.of(TWO, COMMITTED, THREE, 3L), FOLLOWERS);
    RaftServer.Division division = division(new long[] {0, 0}, new long[] {LAST, 3});

    if (namesTheSuccessor) {
      handOver.ifCaughtUp(division, TWO);
    } else {
      handOver.all(List.of(division));
    }

    assertThat(answers).isEmpty();
  }

  @Test
  void shouldNotWaitForSuccessorsThatHaveStopped() {
    List<RaftPeerId> asked = new ArrayList<>();
    serves =
        node -> {
          asked.add(node);
          return CompletableFuture.failedFuture(new IOException("connection refused"));
        };

    handOver(Map.of(TWO, COMMITTED, THREE, COMMITTED), FOLLOWERS)
        .all(List.of(division(new long[] {0, 0}, new long[] {LAST, LAST})));

    assertThat(asked).isEqualTo(FOLLOWERS);
  }

  @Test
  void shouldTellNobodyToLeadWhenThereIsNoFollower() {
    handOver(Map.of(), List.of()).all(List.of(division(new long[0], new long[0])));

    assertThat(targets).isEmpty();
  }

  @Test
  void shouldStepDownWhenItCannotCommitTheFirstEntryOfItsTerm() {
    ready = false;

    handOverInVain(COMMITTED, LAST);

    assertThat(stepDowns).isOne();
  }

  @Test
  void shouldStepDownWhenItCannotCommitAVoterChange() {
    configurationIndex = COMMITTED + 1;

    handOverInVain(LAST, COMMITTED);

    assertThat(stepDowns).isOne();
  }

  @Test
  void shouldStepDownWhileANewVoterIsCatchingUp() {
    voters = List.of(SELF, TWO);

    handOverInVain(LAST, 3);

    assertThat(stepDowns).isOne();
  }

  @Test
  void shouldTryATransferBeforeSteppingDown() {
    voters = List.of(SELF, TWO);

    handOver(Map.of(TWO, COMMITTED, THREE, 3L), FOLLOWERS)
        .all(List.of(division(new long[] {0, 0}, new long[] {LAST, 3})));

    assertThat(targets).containsExactly(TWO);
    assertThat(stepDowns).isZero();
  }

  @Test
  void shouldKeepLeadingWhenOnlyTheFollowersRefuse() {
    handOverInVain(LAST, LAST);

    assertThat(leading).isTrue();
  }

  @Test
  void shouldNotStepDownUnlessAVoterHasItsWholeLog() {
    ready = false;
    voters = List.of(SELF, TWO);

    handOverInVain(LAST - 1, LAST);

    assertThat(leading).isTrue();
  }

  private void handOverInVain(long... matchIndices) {
    handOver(Map.of(TWO, COMMITTED, THREE, COMMITTED), List.of())
        .all(List.of(division(new long[] {0, 0}, matchIndices)));
  }

  /**
   * Creates a handover in which the {@code willing} followers accept the leadership, and all other
   * followers refuse it at once.
   */
  private HandOver handOver(Map<RaftPeerId, Long> applied, List<RaftPeerId> willing) {
    RaftServer server =
        (RaftServer)
            Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(),
                new Class<?>[] {RaftServer.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "getId" -> SELF;
                      case "getProperties" -> new RaftProperties();
                      case "transferLeadershipAsync" ->
                          transfer((TransferLeadershipRequest) arguments[0], willing);
                      default -> throw new UnsupportedOperationException(method.toString());
                    });
    HandOver.Peers asking =
        new HandOver.Peers() {
          @Override
          public CompletableFuture<Long> applied(RaftPeerId node, RaftGroupId group) {
            return CompletableFuture.completedFuture(applied.get(node));
          }

          @Override
          public CompletableFuture<Boolean> serves(RaftPeerId node, RaftGroupId group) {
            return serves.apply(node);
          }

          @Override
          public void close() {}
        };
    return new HandOver(server, () -> asking, () -> false, RaftServer::transferLeadershipAsync);
  }

  private CompletableFuture<?> transfer(
      TransferLeadershipRequest request, List<RaftPeerId> willing) {
    targets.add(request.getNewLeader());
    if (willing.contains(request.getNewLeader())) {
      leading.set(false);
    }
    return CompletableFuture.failedFuture(new IllegalStateException("nobody reads this"));
  }

  private CompletableFuture<?> stepDown() {
    stepDowns++;
    leading.set(false);
    return new CompletableFuture<>();
  }

  private RaftServer.Division division(long[] silentMs, long[] matchIndices) {
    LeaderInfoProto.Builder followers = LeaderInfoProto.newBuilder();
    for (int i = 0; i < silentMs.length; i++) {
      followers.addFollowerInfo(
          ServerRpcProto.newBuilder()
              .setId(RaftPeerProto.newBuilder().setId(FOLLOWERS.get(i).toByteString()))
              .setLastRpcElapsedTimeMs(silentMs[i]));
    }
    Supplier<Boolean> isLeader = leading::get;
    DivisionInfo info =
        answering(
            DivisionInfo.class,
            Map.of(
                "isLeader", isLeader,
                "isLeaderReady", ready,
                "getRoleInfoProto", RoleInfoProto.newBuilder().setLeaderInfo(followers).build(),
                "getFollowerMatchIndices", matchIndices,
                "getLastAppliedIndex", COMMITTED));
    Supplier<CompletableFuture<?>> stepDown = this::stepDown;
    List<RaftPeer> peers =
        voters.stream().map(id -> RaftPeer.newBuilder().setId(id).build()).toList();
    return answering(
        RaftServer.Division.class,
        Map.of(
            "getMemberId",
            RaftGroupMemberId.valueOf(SELF, RaftGroupId.randomId()),
            "getInfo",
            info,
            "getRaftLog",
            answering(
                RaftLog.class,
                Map.of("getLastCommittedIndex", COMMITTED, "getNextIndex", LAST + 1)),
            "getRaftConf",
            answering(
                RaftConfiguration.class,
                Map.of("getLogEntryIndex", configurationIndex, "getCurrentPeers", peers)),
            "properties",
            answering(DivisionProperties.class, Map.of("maxRpcTimeoutMs", 600)),
            "getRaftServer",
            answering(RaftServer.class, Map.of("transferLeadershipAsync", stepDown))));
  }
}

package io.rvi.bench.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Waits;
import io.rvi.contract.UndisturbedTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Runs the fault injection tests against backend {@code raft}. */
final class RaftFaultsTest extends BackendFaults {
  /** How long a node receives nothing. This is many times a follower's election timeout. */
  private static final Duration DEAF_FOR = Duration.ofSeconds(10);

  RaftFaultsTest() {
    super("raft");
  }

  /**
   * Checks that the client looks for a newer leader when its leader is cut off, even if its first
   * append has only just completed.
   */
  @Test
  void shouldNotWaitForAnAnswerOfALeaderThatIsCutOff() throws Exception {
    // given a client whose request timeout is almost a minute
    Map<String, String> patient =
        Map.of("request.deadline", "60s", "raft.client.rpc.request.timeout", "50s");
    try (LogClient client = cluster().connect("patient", patient)) {
      ReplicatedLog log = client.open("t", 0);
      log.append(new byte[10]).get();

      // when
      Injected isolated =
          FaultKind.fault(new FaultSpec("isolate", Map.of("aim", "leader")))
              .inject(new FaultContext(cluster(), "t", 0, new SplittableRandom(1)));
      try {
        // then
        assertThat(log.append(new byte[10]).get(30, TimeUnit.SECONDS).offset()).isPositive();
      } finally {
        isolated.heal();
      }
    }
  }

  @UndisturbedTest
  void shouldKeepLeaderAndTermWhileAFollowerIsAloneAndOnceItIsNot() throws Exception {
    checkThatLeaderAndTermStay(false);
  }

  @UndisturbedTest
  void shouldKeepLeaderAndTermWhileAFollowerCanSendButNotReceive() throws Exception {
    checkThatLeaderAndTermStay(true);
  }

  /**
   * Checks that a node that receives nothing does not raise the term of the other nodes, although
   * it keeps starting elections.
   */
  private void checkThatLeaderAndTermStay(boolean isHeard) throws Exception {
    // given
    FaultContext scene = new FaultContext(cluster(), "t", 0, new SplittableRandom(1));
    awaitHealth();
    TopicDescription.Partition before = partition();
    NodeId leader = before.leader().orElseThrow();
    List<NodeId> others = new ArrayList<>(cluster().nodes());
    others.remove(leader);
    NodeId deaf = others.remove(0);
    FaultSpec alone = new FaultSpec("isolate", Map.of("aim", deaf.toString()));
    // Isolate the node briefly first, so that it requests votes and connects to its peers now. A
    // connection that it first opened during the long cut below would be unusable.
    suffer(scene, List.of(alone), Duration.ofSeconds(3));
    long heard = heardFrom(deaf, leader);

    // when
    suffer(
        scene,
        isHeard ? List.of(silence(leader, deaf), silence(others.get(0), deaf)) : List.of(alone),
        DEAF_FOR);

    // then
    if (isHeard) {
      assertThat(heardFrom(deaf, leader)).isGreaterThan(heard);
    }
    assertThat(partition().leader()).contains(leader);
    assertThat(partition().epoch()).isEqualTo(before.epoch());
  }

  private void awaitHealth() {
    assertThat(new Health(cluster(), "t").await(PATIENCE)).isEmpty();
  }

  private long heardFrom(NodeId from, NodeId to) {
    return cluster()
        .connections()
        .orElseThrow()
        .traffic(Party.node(from), Party.node(to))
        .passedBytes();
  }

  /** Injects faults for the given time, heals them and waits until the cluster is healthy. */
  private void suffer(FaultContext scene, List<FaultSpec> faults, Duration lasting)
      throws Exception {
    List<Injected> injected = new ArrayList<>();
    try {
      for (FaultSpec fault : faults) {
        injected.add(FaultKind.fault(fault).inject(scene));
      }
      Waits.pace(System.nanoTime() + lasting.toNanos());
      assertThat(injected).allMatch(one -> one.landed().landed());
    } finally {
      for (Injected one : injected) {
        one.heal();
      }
    }
    awaitHealth();
  }

  private static FaultSpec silence(NodeId from, NodeId to) {
    return new FaultSpec("cut-one-way", Map.of("aim", from.toString(), "to", to.toString()));
  }

  private TopicDescription.Partition partition() {
    return cluster().describe("t").orElseThrow().partitions().get(0);
  }
}

package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.api.TopicDescription.ReplicaState;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.trial.DropoutDetector.Sign;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests which descriptions of a topic show that a replica dropped out. */
final class ReplicaWatchTest {
  private static final NodeId LEADER = new NodeId(1);
  private static final NodeId FOLLOWER = new NodeId(2);
  private static final Set<NodeId> BOTH = Set.of(LEADER, FOLLOWER);
  private static final Duration DETECTION = Duration.ofMillis(100);
  private static final long SILENT = -1;

  private final DropoutDetector membership = new DropoutDetector(DETECTION);

  @Test
  void shouldSeeAReplicaThatHasReturnedByTheEndOfTheRound() throws InterruptedException {
    AtomicInteger looks = new AtomicInteger();
    try (ReplicaWatch watch =
        ReplicaWatch.start(
            () -> Optional.of(topic(looks.getAndIncrement() == 0 ? Set.of(LEADER) : BOTH, 9, 9)),
            () -> true,
            DETECTION)) {
      assertThat(BoundedWait.until(() -> looks.get() > 1, Duration.ofSeconds(30))).isTrue();

      assertThat(watch.finish()).containsExactly(entry(FOLLOWER, Sign.LEFT));
    }
  }

  @Test
  void shouldForgiveASilenceShorterThanFailureDetection() {
    membership.observe(topic(BOTH, 9, SILENT), 0);
    membership.observe(topic(BOTH, 9, 9), 1);
    membership.observe(topic(BOTH, 9, SILENT), 2);
    membership.observe(topic(BOTH, 9, SILENT), 3);
    assertThat(membership.dropouts()).isEmpty();
    assertThat(membership.awaitsResponse()).isTrue();

    membership.observe(topic(BOTH, 9, SILENT), 2 + DETECTION.toNanos());

    assertThat(membership.dropouts()).containsExactly(entry(FOLLOWER, Sign.UNRESPONSIVE));
  }

  @Test
  void shouldTellAVoterThatStandsStillFromOneThatLags() {
    long detectionNs = DETECTION.toNanos();
    membership.observe(topic(BOTH, 10, 1), 0);
    membership.observe(topic(BOTH, 20, 2), detectionNs);
    membership.observe(topic(BOTH, 30, 2), 2 * detectionNs - 1);
    assertThat(membership.dropouts()).isEmpty();

    membership.observe(topic(BOTH, 40, 2), 2 * detectionNs);

    assertThat(membership.dropouts()).containsExactly(entry(FOLLOWER, Sign.STUCK));
  }

  @Test
  void shouldNotLetOtherRepetitionsOutvoteADropout() {
    List<Mark> marked = List.of(Mark.NOT_STEADY, Mark.REPLICA_DROPPED, Mark.NOT_READ_BACK);

    assertThat(Mark.ofMedian(List.of(marked, List.of(), List.of())))
        .containsExactly(Mark.REPLICA_DROPPED, Mark.NOT_READ_BACK);
  }

  private static TopicDescription topic(Set<NodeId> inSync, long end, long followerEnd) {
    List<ReplicaState> states = new ArrayList<>(List.of(new ReplicaState(LEADER, 1, end, end)));
    if (followerEnd != SILENT) {
      states.add(new ReplicaState(FOLLOWER, 1, followerEnd, followerEnd));
    }
    return new TopicDescription(
        "t",
        List.of(
            new TopicDescription.Partition(
                0, Optional.of(LEADER), 1, List.of(LEADER, FOLLOWER), inSync, end, end, states)));
  }
}

package io.rvi.isr.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.contract.UndisturbedTest;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.testkit.LocalZooKeeper;
import io.rvi.isr.testkit.Relay;
import java.util.Collections;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that live nodes keep their sessions, and therefore their ISR membership. See pitfalls Z22
 * and Z23 in the package Javadoc.
 */
@Tag("slow")
class SessionKeepingTest {
  private LocalZooKeeper zooKeeper;

  @BeforeEach
  void startZooKeeper() {
    zooKeeper = LocalZooKeeper.start(100);
  }

  @AfterEach
  void stopZooKeeper() {
    zooKeeper.close();
  }

  @UndisturbedTest
  @DisplayName("Z22: the client sleeps up to a second before it reconnects")
  void shouldKeepItsSessionThroughManyBrokenConnections() {
    try (Relay link = Relay.to(zooKeeper.port());
        Participant node = started(link.address(), 1)) {
      long session = node.sessionId();

      for (int broken = 1; broken <= 25; broken++) {
        link.drop();
        int times = broken;
        Eventually.until(
            () -> "back for the " + times + "th time: " + node.session,
            () -> node.session.contains("lost") || times(node, "resumed") == times);
      }

      assertThat(node.session).doesNotContain("lost");
      assertThat(node.sessionId()).isEqualTo(session);
    }
  }

  @UndisturbedTest
  @DisplayName("Z23: sessions outlive the ensemble's absence, which clients take for their end")
  void shouldKeepSessionsAndOfficeWhileTheEnsembleIsGoneForLonger() {
    try (Participant first = started(zooKeeper.connectString(), 1);
        Participant second = started(zooKeeper.connectString(), 2)) {
      Eventually.until(() -> "a controller", () -> !first.won.isEmpty());

      // when
      zooKeeper.stop();
      passTwoSessionTimeouts();
      zooKeeper.restart();
      Eventually.until(
          () -> "back: " + first.session + second.session, () -> isBack(first) && isBack(second));

      // then
      assertThat(first.session).containsExactly("suspended", "resumed");
      assertThat(second.session).containsExactly("suspended", "resumed");
      assertThat(first.incarnations).hasSize(1);
      assertThat(second.incarnations).hasSize(1);
      assertThat(first.resigned).isEmpty();
      assertThat(second.won).isEmpty();
    }
  }

  @UndisturbedTest
  void shouldRegisterAgainWhenItsSessionExpiredWhileItWasOutOfReach() {
    try (Relay link = Relay.to(zooKeeper.port());
        Participant node = started(link.address(), 1)) {
      Eventually.until(() -> "in office", () -> !node.won.isEmpty());
      long expired = node.sessionId();

      // when both the client and the ensemble expire the session
      link.cut();
      passTwoSessionTimeouts();
      Eventually.until(() -> "expired", () -> zooKeeper.ownerOf("/rvi/test/nodes/1") == 0);
      link.heal();

      // then
      Eventually.until(
          () -> "another life: " + node.incarnations, () -> node.incarnations.size() == 2);
      assertThat(node.session).containsExactly("suspended", "lost");
      assertThat(node.sessionId()).isNotEqualTo(expired);
      Eventually.until(() -> "in office again: " + node.won, () -> node.won.size() == 2);
    }
  }

  /**
   * Simulates a process pause, after which the ZooKeeper client expires the session before it
   * notices any disconnect.
   */
  @Test
  void shouldBeSuspendedWhenTheClientGivesUpASessionWithoutAWordOfTheConnection() {
    try (Relay link = Relay.to(zooKeeper.port());
        Participant node = started(link.address(), 1)) {
      // when
      link.loseAnswers();
      Objects.requireNonNull(node.coordination.session())
          .handle()
          .getTestable()
          .injectSessionExpiration();

      // then
      Eventually.until(() -> "suspended", () -> node.session.contains("suspended"));
      link.heal();
      Eventually.until(() -> "back: " + node.session, () -> isBack(node));
    }
  }

  private static Participant started(String connectString, int node) {
    return Participant.started(connectString, node, Participant.SHORT_SESSION);
  }

  private static void passTwoSessionTimeouts() {
    long since = System.nanoTime();
    Eventually.until(
        () -> "two session timeouts have passed",
        () -> System.nanoTime() - since > 2 * Participant.SHORT_SESSION.toNanos());
  }

  private static boolean isBack(Participant node) {
    return node.session.contains("lost") || node.session.contains("resumed");
  }

  private static int times(Participant node, String event) {
    return Collections.frequency(node.session, event);
  }
}

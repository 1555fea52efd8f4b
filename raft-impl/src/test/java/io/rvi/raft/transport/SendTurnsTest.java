package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the order in which senders with endless backlogs get a connection that fills up. */
final class SendTurnsTest {
  private final SendTurns turns = new SendTurns();
  private final List<String> sent = new ArrayList<>();
  private int room;

  private final class Backlog implements SendTurns.Sender {
    private final String name;

    Backlog(String name) {
      this.name = name;
    }

    @Override
    public boolean takeTurn() {
      boolean sends = room > 0;
      if (sends) {
        room--;
        sent.add(name);
      }
      turns.await(this);
      return sends;
    }

    @Override
    public boolean isRunning() {
      return !name.equals("stopped");
    }
  }

  @Test
  void shouldGiveEveryRunningSenderATurnBeforeAnyGetsAnother() {
    List.of("a", "stopped", "b", "c").forEach(name -> turns.await(new Backlog(name)));
    turns.forgetStopped();

    for (int drained : List.of(1, 0, 1, 2, 1, 1)) {
      room = drained;
      turns.advance();
    }

    assertThat(sent).containsExactly("a", "b", "c", "a", "b", "c");
  }

  @Test
  void shouldCountAsBlockedOnlyWhileEveryReadIsInProgress() {
    long now = 0;
    while (turns.mayRead()) {
      assertThat(turns.blockedNanos(100)).isZero();
      turns.readBegan(++now);
    }
    assertThat(turns.blockedNanos(now + 7)).isEqualTo(7);

    turns.readEnded();

    assertThat(turns.mayRead()).isTrue();
  }
}

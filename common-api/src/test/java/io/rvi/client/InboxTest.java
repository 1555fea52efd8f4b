package io.rvi.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.Test;

class InboxTest {
  private final List<PendingAppend> refused = new ArrayList<>();
  private final PendingAppend first = new PendingAppend(new FakeLoop(), new byte[1], 0);
  private final PendingAppend second = new PendingAppend(new FakeLoop(), new byte[1], 0);

  /**
   * The second append arrives, as if from another thread, just before the loop rejects the first.
   */
  @Test
  void shouldEndWhatWasPutBehindAnAppendThatTheLoopRejects() {
    // given
    EndingLoop loop = new EndingLoop(true);
    Inbox inbox = new Inbox(Loop.of(loop, () -> false), () -> {}, refused::add);
    loop.meanwhile = () -> inbox.put(second);

    // when
    inbox.put(first);

    // then
    assertThat(refused).containsExactly(first, second);
  }

  @Test
  void shouldEndWhatALoopAcceptedAndForgotAsItEnded() {
    // given
    Inbox inbox = new Inbox(Loop.of(new EndingLoop(false), () -> false), () -> {}, refused::add);

    // when
    inbox.put(first);
    inbox.put(second);

    // then
    assertThat(refused).containsExactly(first, second);
  }

  /** An event loop that shuts down while a task is being submitted. */
  private static final class EndingLoop extends ScheduledThreadPoolExecutor {
    private final boolean rejects;
    private Runnable meanwhile = () -> {};

    EndingLoop(boolean rejects) {
      super(0);
      this.rejects = rejects;
    }

    @Override
    public void execute(Runnable task) {
      meanwhile.run();
      if (rejects) {
        throw new RejectedExecutionException("ended");
      }
    }

    @Override
    public boolean isShutdown() {
      return true;
    }
  }
}

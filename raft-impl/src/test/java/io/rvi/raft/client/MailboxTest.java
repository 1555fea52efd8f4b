package io.rvi.raft.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MailboxTest {
  private final List<String> done = new ArrayList<>();

  @Test
  void shouldDoOnceForABurstWhatEachOfItsTasksAsksFor() {
    Mailbox mailbox = new Mailbox(() -> done.add("idle"));

    mailbox.execute(
        () -> {
          done.add("first");
          for (int i = 0; i < 3; i++) {
            mailbox.execute(() -> done.add("next"));
          }
        });
    mailbox.execute(() -> done.add("last"));

    assertThat(done).containsExactly("first", "next", "next", "next", "idle", "last", "idle");
  }

  @Test
  void shouldGoOnAfterATaskThatFails() {
    Mailbox mailbox =
        new Mailbox(
            () -> {
              done.add("idle");
              throw new IllegalStateException("on purpose");
            });

    mailbox.execute(
        () -> {
          throw new IllegalStateException("on purpose");
        });
    mailbox.execute(() -> done.add("task"));

    assertThat(done).containsExactly("idle", "task", "idle");
  }
}

package io.rvi.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jna.NativeLibrary;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Reads a thread's scheduling settings from the kernel. Each test uses its own threads. */
@EnabledOnOs(OS.LINUX)
final class PromptThreadTest {
  private static final int SCHED_OTHER = 0;
  private static final int SCHED_FIFO = 1;
  private static final int POLICY = 0xff;
  private static final int PR_GET_TIMERSLACK = 30;

  @Test
  void shouldGoBeforeOrdinaryThreadsWhileItSendsAndNoLonger() throws Exception {
    boolean[] granted = {false};
    int[] policies =
        inThread(
            () -> {
              int inside;
              try (LoadClock.Promptness prompt = LoadClock.system().prompt()) {
                granted[0] = prompt.realTime();
                inside = policy();
              }
              return new int[] {inside, policy()};
            });

    assertThat(policies).containsExactly(granted[0] ? SCHED_FIFO : SCHED_OTHER, SCHED_OTHER);
  }

  @Test
  void shouldNotHandItsPriorityToThreadsThatItStarts() throws Exception {
    int child =
        inThread(
            () -> {
              try (LoadClock.Promptness prompt = LoadClock.system().prompt()) {
                assertThat(prompt).isNotNull();
                return inThread(PromptThreadTest::policy);
              }
            });

    assertThat(child).isEqualTo(SCHED_OTHER);
  }

  @Test
  void shouldLeaveTimersAsTheyWere() throws Exception {
    int[] slacks =
        inThread(
            () -> {
              int before = timerSlackNs();
              int inside;
              try (LoadClock.Promptness prompt = LoadClock.system().prompt()) {
                assertThat(prompt).isNotNull();
                inside = timerSlackNs();
              }
              return new int[] {before, inside, timerSlackNs()};
            });

    assertThat(slacks[1]).isLessThanOrEqualTo(1);
    assertThat(slacks[2]).isEqualTo(slacks[0]).isGreaterThan(1);
  }

  private static int timerSlackNs() {
    Object[] question = {PR_GET_TIMERSLACK, 0L, 0L, 0L, 0L};
    return NativeLibrary.getInstance("c").getFunction("prctl").invokeInt(question);
  }

  private static int policy() {
    Object[] callingThread = {0};
    return NativeLibrary.getInstance("c").getFunction("sched_getscheduler").invokeInt(callingThread)
        & POLICY;
  }

  private static <T> T inThread(Callable<T> task) throws Exception {
    FutureTask<T> future = new FutureTask<>(task);
    new Thread(future, "prompt-thread-test").start();
    return future.get();
  }
}

package io.rvi.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/**
 * Marks a test with timing so tight that a machine pause can break it. If it fails and a pause was
 * observed, it is retried, for at most three attempts in total.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(UndisturbedTest.Tries.class)
public @interface UndisturbedTest {
  /**
   * Starts another attempt only if the previous attempt failed and a machine pause was observed
   * during it.
   */
  final class Tries implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
      return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
        ExtensionContext context) {
      return Stream.iterate(new Try(1, null), Try::isDue, Try::next).map(one -> one);
    }
  }

  /** One attempt. Its failure is reported unless a pause was observed and attempts remain. */
  final class Try
      implements TestTemplateInvocationContext,
          BeforeEachCallback,
          TestExecutionExceptionHandler,
          AfterEachCallback {
    private static final int LAST = 3;
    private static final long STEP_NANOS = 5_000_000;

    /**
     * The shortest delay that counts as a machine pause. It is longer than a normal scheduling
     * delay.
     */
    private static final long PAUSE_NANOS = 50_000_000;

    private final int number;
    private final @Nullable Try before;
    private boolean spoilt;
    private volatile boolean ended;
    private volatile long longestPauseNanos;

    private Try(int number, @Nullable Try before) {
      this.number = number;
      this.before = before;
    }

    private boolean isDue() {
      return before == null || before.spoilt;
    }

    private Try next() {
      return new Try(number + 1, this);
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
      return List.of(this);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
      Thread watch = new Thread(this::watchPauses, "pauses");
      watch.setDaemon(true);
      watch.start();
    }

    @Override
    public void afterEach(ExtensionContext context) {
      ended = true;
    }

    private void watchPauses() {
      long seen = System.nanoTime();
      while (!ended) {
        LockSupport.parkNanos(STEP_NANOS);
        long now = System.nanoTime();
        longestPauseNanos = Math.max(longestPauseNanos, now - seen - STEP_NANOS);
        seen = now;
      }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      long pauseNanos = longestPauseNanos;
      if (number == LAST || pauseNanos < PAUSE_NANOS) {
        throw failure;
      }
      spoilt = true;
      Assumptions.abort(
          "the machine paused for "
              + pauseNanos / 1_000_000
              + " ms in try "
              + number
              + ", which ended with "
              + failure);
    }
  }
}

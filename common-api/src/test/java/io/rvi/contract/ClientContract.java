package io.rvi.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.UnknownOutcomeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lifecycle of a client on a healthy cluster. */
@Tag("clients")
@Tag("slow")
abstract class ClientContract extends ContractPart {
  /**
   * The time limit for an operation that the API promises to finish "within seconds". It includes a
   * margin for a busy machine.
   */
  private static final Duration SECONDS = Duration.ofSeconds(20);

  @Test
  void shouldRefuseEveryOperationOnceClosed() throws Exception {
    // given
    LogClient client = client();
    ReplicatedLog log = freshLog(client);

    // when
    client.close();
    client.close();

    // then every operation fails, even on a partition that was never opened before
    for (ReplicatedLog any : List.of(log, client.open(log.topic(), 1))) {
      LogException append = Outcomes.failure(any.append(new byte[1]));
      assertThat(append).isInstanceOf(NotCommittedException.class);
      assertThat(append.code()).isEqualTo(ErrorCode.CLOSED);
    }
    assertThat(Outcomes.failure(log.read(0, 1, Consistency.COMMITTED)).code())
        .isEqualTo(ErrorCode.CLOSED);
    assertThat(Outcomes.failure(log.highWatermark(Consistency.COMMITTED)).code())
        .isEqualTo(ErrorCode.CLOSED);
    assertThat(Outcomes.failure(client.describe(log.topic())).code()).isEqualTo(ErrorCode.CLOSED);
    assertThat(Outcomes.failure(client.createTopic(freshName(), 1, 1)).code())
        .isEqualTo(ErrorCode.CLOSED);
  }

  @Test
  void shouldEndEveryAppendInFlightWhenClosed() throws Exception {
    // given
    LogClient client = client();
    ReplicatedLog log = freshLog(client);
    Outcomes.append(log, "first");
    List<CompletableFuture<Appended>> pending = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      pending.add(log.append(Outcomes.bytes("r" + i)));
    }

    // when
    long startNanos = System.nanoTime();
    client.close();
    Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
    client.close();

    // then each append has one of the three outcomes
    assertThat(took).isLessThan(SECONDS);
    Await.until("1000 appends ended", () -> pending.stream().allMatch(CompletableFuture::isDone));
    ReplicatedLog other = client().open(log.topic(), 0);
    List<String> texts = Outcomes.readTexts(other, Outcomes.append(other, "last").offset() + 1);
    for (int i = 0; i < pending.size(); i++) {
      checkClosed(pending.get(i), "r" + i, texts);
    }
  }

  private static void checkClosed(
      CompletableFuture<Appended> append, String text, List<String> texts) {
    if (!append.isCompletedExceptionally()) {
      assertThat(texts.get((int) append.join().offset())).isEqualTo(text);
      return;
    }
    LogException failure = Outcomes.failure(append);
    assertThat(failure).isInstanceOfAny(NotCommittedException.class, UnknownOutcomeException.class);
    assertThat(failure.code()).isEqualTo(ErrorCode.CLOSED);
    long copies = texts.stream().filter(text::equals).count();
    assertThat(copies)
        .as("copies of " + text + ", which ended as " + failure)
        .isLessThanOrEqualTo(failure instanceof NotCommittedException ? 0 : 1);
  }

  @Test
  void shouldLeaveOtherClientsAloneWhenClosed() throws Exception {
    // given
    LogClient staying = client();
    ReplicatedLog log = freshLog(staying);
    LogClient leaving = client();
    Outcomes.append(leaving.open(log.topic(), 0), "theirs");

    // when
    leaving.close();

    // then
    Outcomes.append(log, "ours");
    assertThat(Outcomes.readTexts(log, 2)).containsExactly("theirs", "ours");
  }

  @Test
  void shouldEndEachAppendAsCommittedOrOverloadedWhenItsBoundIsSmall() throws Exception {
    // given
    Map<String, String> given = new HashMap<>(PATIENT);
    given.put("pendingBytes", "10KiB");
    LogClient client = shared().connect(freshName(), given);
    ReplicatedLog log = freshLog(client);

    // when
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      byte[] payload = new byte[1024];
      payload[0] = (byte) i;
      payload[1] = (byte) (i >>> 8);
      appends.add(log.append(payload));
    }

    // then
    Await.until("ended", () -> appends.stream().allMatch(CompletableFuture::isDone));
    List<Integer> committed = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      if (appends.get(i).isCompletedExceptionally()) {
        LogException failure = Outcomes.failure(appends.get(i));
        assertThat(failure).isInstanceOf(NotCommittedException.class);
        assertThat(failure.code()).isEqualTo(ErrorCode.OVERLOADED);
      } else {
        committed.add(i);
      }
    }
    assertThat(committed).isNotEmpty();
    assertThat(
            Outcomes.read(log, committed.size()).stream()
                .map(one -> (one.payload()[0] & 0xff) | (one.payload()[1] & 0xff) << 8))
        .containsExactlyElementsOf(committed);
    assertThat(Outcomes.append(log, "free again").offset()).isEqualTo(committed.size());
  }

  @Test
  void shouldNotAdviseWaitingForARecordThatCanNeverFit() throws Exception {
    // given
    Map<String, String> given = new HashMap<>(PATIENT);
    given.put("pendingBytes", "10KiB");
    ReplicatedLog log = freshLog(shared().connect(freshName(), given));

    // when
    CompletableFuture<Appended> append = log.append(new byte[(10 << 10) + 1]);
    Await.until("ended", append::isDone);

    // then the record is either accepted alone or refused for good
    if (append.isCompletedExceptionally()) {
      LogException failure = Outcomes.failure(append);
      assertThat(failure).isInstanceOf(NotCommittedException.class);
      assertThat(failure.code()).isEqualTo(ErrorCode.RECORD_TOO_LARGE);
      assertThat(failure).hasMessageContaining("pendingBytes");
    }
    assertThat(Outcomes.append(log, "next").offset())
        .isEqualTo(append.isCompletedExceptionally() ? 0 : 1);
  }

  @Test
  void shouldFailACallbackThatWaitsForAnAppend() throws Exception {
    // given
    assumeSharedClient();
    ReplicatedLog log = freshLog(client());
    Thread test = Thread.currentThread();
    Supplier<CompletableFuture<?>> append = () -> log.append(new byte[1]);
    Supplier<CompletableFuture<?>> read = () -> log.highWatermark(Consistency.COMMITTED);

    for (Supplier<CompletableFuture<?>> first : List.of(append, read)) {
      // when a callback waits, unless it was attached so late that this thread runs it
      CompletableFuture<?> callback;
      do {
        callback =
            first
                .get()
                .thenRun(
                    () -> {
                      if (!Thread.currentThread().equals(test)) {
                        log.append(new byte[1]).thenApply(Appended::offset).join();
                      }
                    });
      } while (callback.isDone() && !callback.isCompletedExceptionally());

      // then
      assertThat(callback)
          .failsWithin(SECONDS)
          .withThrowableThat()
          .withCauseInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  void shouldServeContinuationsThatAppendAgain() throws Exception {
    // given
    ReplicatedLog log = freshLog(client());

    // when each append is sent from the previous one's completion callback
    CompletableFuture<Appended> chain = log.append(Outcomes.bytes("r0"));
    for (int i = 1; i < 100; i++) {
      String text = "r" + i;
      chain = chain.thenCompose(before -> log.append(Outcomes.bytes(text)));
    }

    // then
    assertThat(Outcomes.result(chain).offset()).isEqualTo(99);
  }
}

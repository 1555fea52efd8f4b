package io.rvi.client;

import io.rvi.api.ErrorCode;
import io.rvi.client.Attempt.Stored;
import io.rvi.client.FakeRoute.Sent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A leader behind a link of limited speed, which stores a producer's batches in sequence and at
 * most once. The first four bytes of a record identify it.
 */
final class FakeLeader {
  private record Numbers(int epoch, long sequence) {}

  final List<Integer> log = new ArrayList<>();

  /** The attempts that the present connection has yet to answer. */
  final List<Sent> inFlight = new ArrayList<>();

  long bytesPerSecond = Long.MAX_VALUE;
  long replyNanos = 1_000_000;

  /** Answers every batch, without storing it, while it is set. */
  @Nullable Consumer<Attempt> refusal;

  private final FakeLoop loop;
  private final Map<Numbers, Integer> offsets = new HashMap<>();

  /** The producer's next numbers, or null while the leader does not know the producer. */
  private @Nullable Numbers expected;

  private int forgottenEnd;
  private long linkFreeNanos;

  FakeLeader(FakeLoop loop, FakeRoute route) {
    this.loop = loop;
    this.linkFreeNanos = loop.now();
    route.onSend = this::carry;
  }

  /** Holds up everything that is sent from now on, for a time. */
  void stall(long nanos) {
    linkFreeNanos = loop.now() + backlogNanos() + nanos;
  }

  /** Replaces the connection. What was on the old one still arrives, but gets no answer. */
  void reconnect() {
    List<Sent> lost = List.copyOf(inFlight);
    inFlight.clear();
    linkFreeNanos = loop.now();
    lost.forEach(sent -> sent.attempt().retry(Stored.MAYBE, ErrorCode.LEADER_CHANGED, "lost"));
  }

  void forgetProducer() {
    expected = null;
    offsets.clear();
    forgottenEnd = log.size();
  }

  private long backlogNanos() {
    return Math.max(0, linkFreeNanos - loop.now());
  }

  private void carry(Sent sent) {
    inFlight.add(sent);
    stall(sent.bytes() * 1_000_000_000L / bytesPerSecond);
    loop.after(
        backlogNanos(),
        () -> {
          Consumer<Attempt> answer = refusal == null ? judge(sent) : refusal;
          loop.after(
              replyNanos,
              () -> {
                if (inFlight.remove(sent)) {
                  answer.accept(sent.attempt());
                }
              });
        });
  }

  private Consumer<Attempt> judge(Sent sent) {
    if (expected == null && sent.offsetMin() < forgottenEnd) {
      int highWatermark = log.size();
      return attempt -> attempt.unknownProducer(highWatermark);
    }
    Numbers numbers = new Numbers(sent.epoch(), sent.sequence());
    if (numbers.equals(expected) || (sent.epoch() > epoch() && sent.sequence() == 0)) {
      offsets.put(numbers, log.size());
      sent.payloads().forEach(payload -> log.add(ByteBuffer.wrap(payload).getInt()));
      expected = new Numbers(sent.epoch(), sent.sequence() + sent.payloads().size());
    }
    Integer offset = sent.epoch() == epoch() ? offsets.get(numbers) : null;
    return offset == null ? FakeLeader::outOfSequence : attempt -> attempt.committed(offset, 1);
  }

  private int epoch() {
    return expected == null ? -1 : expected.epoch();
  }

  private static void outOfSequence(Attempt attempt) {
    if (!attempt.isOldest()) {
      attempt.retry(Stored.NO, ErrorCode.LEADER_CHANGED, "a gap");
    } else if (attempt.mayBeDuplicate()) {
      attempt.giveUp(Stored.NO, ErrorCode.LEADER_CHANGED, "a gap");
    } else {
      attempt.retryInNewSequence(ErrorCode.LEADER_CHANGED, "a gap");
    }
  }
}

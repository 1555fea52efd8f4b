package io.rvi.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A route that numbers records in epochs, and leaves the end of each attempt to the test. */
final class FakeRoute implements Route {
  /** One attempt, with the numbers that its batch had then. */
  record Sent(Attempt attempt, int epoch, long sequence, long offsetMin, List<byte[]> payloads) {
    long bytes() {
      return payloads.stream().mapToLong(payload -> payload.length).sum();
    }
  }

  final List<Sent> sent = new ArrayList<>();
  Consumer<Sent> onSend = sent::add;

  /** The error with which lookups fail, or null while there is a leader. */
  @Nullable ErrorCode lookupError;

  boolean hasMemory = true;
  int unreleased;
  int suspicions;
  private int epoch;
  private long nextSequence;

  List<Integer> recordCounts() {
    return sent.stream().map(one -> one.payloads().size()).toList();
  }

  Attempt attempt(int index) {
    return sent.get(index).attempt();
  }

  @Override
  public @Nullable NodeId leader() {
    return lookupError == null ? new NodeId(1) : null;
  }

  @Override
  public CompletableFuture<?> find() {
    return lookupError == null
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(new RequestFailedException(lookupError, "not found"));
  }

  @Override
  public void lookForSuccessor() {
    suspicions++;
  }

  @Override
  public Optional<String> obstacle() {
    return Optional.empty();
  }

  @Override
  public Encoded encode(List<byte[]> payloads, long offsetMin) {
    if (!hasMemory) {
      throw new OutOfMemoryError("on purpose");
    }
    Batch batch = new Batch(payloads);
    batch.renumber();
    unreleased++;
    return batch;
  }

  @Override
  public void startNewSequence() {
    epoch++;
    nextSequence = 0;
  }

  private final class Batch implements Encoded {
    private final List<byte[]> payloads;
    private int batchEpoch;
    private long sequence;
    private boolean released;

    Batch(List<byte[]> payloads) {
      this.payloads = payloads;
    }

    @Override
    public void send(Attempt attempt) {
      assertThat(released).isFalse();
      onSend.accept(new Sent(attempt, batchEpoch, sequence, attempt.offsetMin(), payloads));
    }

    @Override
    public void renumber() {
      batchEpoch = epoch;
      sequence = nextSequence;
      nextSequence += payloads.size();
    }

    @Override
    public void release() {
      assertThat(released).isFalse();
      released = true;
      unreleased--;
    }
  }
}

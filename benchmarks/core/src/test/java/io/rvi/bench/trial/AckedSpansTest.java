package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rvi.api.Appended;
import io.rvi.bench.trial.AckedSpans.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks how acknowledgements are merged into spans. */
final class AckedSpansTest {
  @Test
  void shouldFormTheSameSpansInAnyOrderOfAcknowledgements() {
    List<Long> offsets = new ArrayList<>(LongStream.range(0, 600).boxed().toList());
    offsets.remove(300);
    List<Span> inOrder = all(1_000, offsets);

    Collections.shuffle(offsets, new Random(1));

    assertThat(all(1_000, offsets)).isEqualTo(inOrder);
    assertThat(inOrder)
        .extracting(Span::first, Span::end)
        .containsExactly(tuple(0L, 256L), tuple(256L, 300L), tuple(301L, 512L), tuple(512L, 600L));
  }

  @Test
  void shouldCountAnOffsetThatWasAcknowledgedTwice() {
    assertThat(all(1_000, List.of(0L, 1L, 2L, 1L)))
        .extracting(Span::records, Span::reused)
        .containsExactly(tuple(3L, 1L));
  }

  @Test
  void shouldKeepItsMemoryBoundedWhenNoOffsetsAreConsecutive() {
    List<Long> offsets = LongStream.range(0, 200_000).map(i -> 2 * i).boxed().toList();

    assertThat(all(200_000, offsets).size()).isEqualTo(1 << 17);
  }

  @Test
  void shouldLeaveTheTailForTheNextCheck() {
    AckedSpans spans = tracking(1_000, LongStream.range(0, 300).boxed().toList());

    assertThat(spans.take(0)).extracting(Span::end).containsExactly(256L);
    assertThat(spans.take(0)).isEmpty();
    spans.end();
    assertThat(spans.take(0)).extracting(Span::end).containsExactly(300L);
  }

  private static List<Span> all(double appends, List<Long> offsets) {
    AckedSpans spans = tracking(appends, offsets);
    spans.end();
    return spans.take(0);
  }

  private static AckedSpans tracking(double appends, List<Long> offsets) {
    AckedSpans spans = new AckedSpans(appends);
    for (long offset : offsets) {
      spans.track(0, 7 * offset, CompletableFuture.completedFuture(new Appended(offset, 1))).join();
    }
    return spans;
  }
}

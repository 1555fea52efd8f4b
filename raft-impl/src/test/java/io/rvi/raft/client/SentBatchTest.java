package io.rvi.raft.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.ErrorCode;
import io.rvi.api.NotCommittedException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class SentBatchTest {
  @Test
  void shouldNotHaveEndedWhileARecordOfItHasNot() {
    // given records from two threads, queued in the opposite order of their append calls
    PendingBudget budget = new PendingBudget(1_000);
    PendingRecord later = new PendingRecord(new byte[1], 20, budget);
    PendingRecord earlier = new PendingRecord(new byte[1], 10, budget);
    SentBatch batch = new SentBatch(UUID.randomUUID(), 0, 0, List.of(later, earlier));

    // when the deadline of the earlier one passes
    earlier.fail(new NotCommittedException(ErrorCode.DEADLINE_EXCEEDED, "late"));

    // then
    assertThat(batch.ended()).isFalse();
    later.fail(new NotCommittedException(ErrorCode.DEADLINE_EXCEEDED, "late"));
    assertThat(batch.ended()).isTrue();
  }
}

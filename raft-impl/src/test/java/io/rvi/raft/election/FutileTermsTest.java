package io.rvi.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.election.FutileTerms.Role;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how long a leader may lack a majority before it steps down. That time grows after terms in
 * which it committed nothing.
 */
final class FutileTermsTest {
  private final FutileTerms terms = new FutileTerms();

  @Test
  void shouldWaitLongerInEachTermUpToALimitButOnlyAsLeader() {
    List<Integer> factors = new ArrayList<>();
    for (long term = 1; term <= 5; term++) {
      factors.add(terms.observe(Role.LEADS_WITHOUT_COMMIT, term, 0));
      assertThat(terms.observe(Role.FOLLOWS, term, 0)).isEqualTo(1);
    }
    assertThat(factors).containsExactly(1, 4, 16, 64, 64);
  }

  @Test
  void shouldNotCountATermWithACommit() {
    terms.observe(Role.LEADS_WITHOUT_COMMIT, 1, 0);
    terms.observe(Role.LEADS, 1, 0);
    terms.observe(Role.FOLLOWS, 1, 0);
    assertThat(terms.observe(Role.LEADS_WITHOUT_COMMIT, 2, 0)).isEqualTo(1);
  }

  @Test
  void shouldReturnToTheConfiguredWaitAMinuteAfterTheLastFutileTerm() {
    terms.observe(Role.LEADS_WITHOUT_COMMIT, 1, 0);
    assertThat(terms.observe(Role.LEADS, 2, 0)).isEqualTo(4);
    assertThat(terms.observe(Role.LEADS, 2, FutileTerms.MEMORY.toNanos())).isEqualTo(4);
    assertThat(terms.observe(Role.LEADS, 2, FutileTerms.MEMORY.toNanos() + 1)).isEqualTo(1);
  }
}

package io.rvi.raft.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import org.junit.jupiter.api.Test;

/** Tests the explanations in a client's error when a group has no leader. */
final class ExplanationsTest {
  private final Explanations explanations = new Explanations();

  @Test
  void shouldReportEachDistinctExplanationOnceInNodeOrder() {
    explanations.put(new NodeId(2), "n3 must lead");
    explanations.put(new NodeId(3), "nobody is elected");
    explanations.put(new NodeId(1), "nobody is elected");

    assertThat(explanations.summary())
        .hasValue("according to n1, n3: nobody is elected; according to n2: n3 must lead");
  }

  @Test
  void shouldKeepOnlyTheLatestExplanationOfANode() {
    explanations.put(new NodeId(1), "n2 is silent");
    explanations.put(new NodeId(2), "n1 is silent");

    explanations.put(new NodeId(1), "n2 is opening");
    explanations.put(new NodeId(2), "");

    assertThat(explanations.summary()).hasValue("according to n1: n2 is opening");
  }

  @Test
  void shouldReportNothingOnceCleared() {
    explanations.put(new NodeId(1), "n2 is silent");

    explanations.clear();

    assertThat(explanations.summary()).isEmpty();
  }
}

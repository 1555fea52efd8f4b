package io.rvi.bench.jmh;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rvi.bench.remote.HostSpec;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Checks that the messages of a JMH fork reveal no host name. These messages end up in a bundle's
 * JMH log.
 */
final class ClusterParamsTest {
  @Test
  void shouldGiveOnlyTheNeutralNameOfAnUnusableHost() {
    HostSpec first = new HostSpec("alpha", new HostSpec.Login("", "", ""), "", "~", "java", false);
    HostSpec second = first.at("ann@bravo");

    assertThatIOException()
        .isThrownBy(() -> LabParams.requireConnected(List.of(first, second), Set.of(second)))
        .withMessage("cannot use host2; run rvi doctor for the cause")
        .withNoCause();
  }
}

package io.rvi.bench.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Lab;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the minimum age at which retention may delete a record. The history checker relies on this
 * age, and so does the check that reads a load's acknowledged records back.
 */
final class RetentionPolicyTest {
  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldDeriveTheMinimumAgeFromTheDeadline(String backend) {
    Map<String, String> settings =
        Map.of(RetentionPolicy.BYTES_KEY, "1KiB", "request.deadline", "3s");

    assertThat(RetentionPolicy.of(Lab.backend(backend), settings))
        .contains(new RetentionPolicy(1_024, 0, 6_000));
    assertThat(RetentionPolicy.of(Lab.backend(backend), Map.of()))
        .contains(new RetentionPolicy(0, 0, 20_000));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 100, false",
    "100, 0, 19, false",
    "100, 0, 20, true",
    "1000000000, 0, 20, true",
    "0, 60000, 59, false",
    "0, 60000, 60, true"
  })
  void shouldJudgeALogOfUnknownSizeByAge(long bytes, long ageMs, long seconds, boolean allowed) {
    RetentionPolicy policy = new RetentionPolicy(bytes, ageMs, 20_000);

    assertThat(policy.mayDelete(Duration.ofSeconds(seconds).toNanos(), Double.POSITIVE_INFINITY))
        .isEqualTo(allowed);
  }
}

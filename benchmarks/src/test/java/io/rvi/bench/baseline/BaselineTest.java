package io.rvi.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rvi.api.Flush;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.host.Place;
import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class BaselineTest {
  private static final Duration SHORT = Duration.ofMillis(200);

  @TempDir private Path base;

  static Stream<Arguments> baselines() {
    return Stream.of(
        Arguments.of(new BaselineSpec(1, 0, Flush.NONE, 100)),
        Arguments.of(new BaselineSpec(3, 2, Flush.NONE, 1_024)),
        Arguments.of(new BaselineSpec(3, 1, Flush.GROUP, 1_024)));
  }

  @ParameterizedTest
  @MethodSource("baselines")
  @Tag("thorough")
  void shouldCarryEachOperationThroughAndLeaveNothingBehind(BaselineSpec spec) throws Exception {
    // when
    try (LocalHost local = new LocalHost();
        RunningBaseline baseline =
            new RunningBaseline(spec, Testbed.LOCAL, local.place(base), RunningBaseline.DIRECT)) {
      baseline.warmUp(SHORT);
      assertThat(baseline.closed(SHORT).getTotalCount()).isPositive();
      assertThat(
              baseline
                  .paced(new Arrivals.Constant(200), SHORT, () -> {})
                  .counts()
                  .of(Outcome.COMMITTED))
          .isEqualTo(40);
    }

    // then
    assertThat(base).isEmptyDirectory();
    assertThat(ProcessHandle.current().descendants()).noneMatch(ProcessHandle::isAlive);
  }

  @ParameterizedTest
  @CsvSource({"1, NONE", "3, NONE", "3, GROUP"})
  void shouldPassOnManyBatchesAtATimeAndLeaveNothingBehind(int replicas, Flush flush)
      throws Exception {
    // given
    BaselineSpec spec = new BaselineSpec(replicas, replicas - 1, flush, 64 << 10);

    // when
    try (LocalHost local = new LocalHost()) {
      List<Place> places = List.of(local.place(base));
      assertThat(SaturatedBaseline.perSecond(spec, 5, places, SimulatedDisk.NONE, SHORT, SHORT))
          .isPositive();
    }

    // then
    assertThat(base).isEmptyDirectory();
    assertThat(ProcessHandle.current().descendants()).noneMatch(ProcessHandle::isAlive);
  }

  @Test
  void shouldRefuseToWaitForMoreFollowersThanThereAre() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new BaselineSpec(3, 3, Flush.NONE, 100))
        .withMessageContaining("3 nodes cannot wait for 3 followers");
  }
}

package io.rvi.bench.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.load.Calibration;
import io.rvi.bench.load.Calibrator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the simulated disk. Asserting a lower bound on a time is safe, because a busy machine can
 * only lengthen a delay.
 */
@Tag("slow")
final class SimulatedDiskTest {
  @TempDir private Path temp;

  @Test
  void shouldStallExactlyTheGivenShare() {
    long[] table = FsyncDelay.parse("uniform(1ms, 2ms) + 30ms at 0.5%").table();

    assertThat(LongStream.of(table).filter(ns -> ns >= 31_000_000).count())
        .isEqualTo(table.length / 200);
    assertThat(LongStream.of(table).min().orElseThrow()).isBetween(1_000_000L, 1_010_000L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "", "-1ms", "2ms + 30ms", "2ms + 30ms at 101%", "5s", "recorded(a)"})
  void shouldRefuseAnInvalidDelay(String text) {
    assertThatThrownBy(() -> FsyncDelay.KEY.parse(text)).hasMessageContaining("fsyncDelay");
  }

  @Test
  void shouldCalibrateTheDelayedDisk() throws Exception {
    SimulatedDisk disk = SimulatedDisk.of("50ms");

    Calibration found = new Calibrator(temp, 64, Duration.ofMillis(10), disk).measure();

    assertThat(found.fsync().quantileUs(0)).isGreaterThan(49_000);
    assertThat(temp).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldChargeChannelsAndMappingsAndKeepTheirExceptions(boolean hasRealSyncs)
      throws IOException {
    SimulatedDisk disk = SimulatedDisk.of("1ms");

    assertThat(run(hasRealSyncs ? disk.withRealSyncs() : disk, SyncingProgram.CHARGES))
        .isEqualTo(
            "new 2, overwritten 1, grown 2, mapped 1, suspended 1,"
                + " ClosedByInterruptException, ClosedChannelException");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldReachTheRealDiskOnlyIfAskedTo() throws IOException {
    SimulatedDisk disk = SimulatedDisk.of("1ms");

    assertThat(run(disk, SyncingProgram.UNSYNCABLE)).isEqualTo("synced");
    assertThat(run(disk.withRealSyncs(), SyncingProgram.UNSYNCABLE)).isEqualTo("IOException");
  }

  private String run(SimulatedDisk disk, String task) throws IOException {
    List<String> arguments = List.of(task, temp.resolve("data").toString());
    try (LocalHost host = new LocalHost();
        Child jvm = host.startJvm(disk.jvmFlags(), SyncingProgram.class.getName(), arguments)) {
      return jvm.awaitLine(task);
    }
  }

  @Test
  void shouldNoticeAJvmWhoseFsyncsAreNotDelayed() throws IOException {
    Path file = Files.createFile(temp.resolve("data"));

    assertThatThrownBy(() -> SimulatedDisk.NONE.measure(file, 64))
        .hasMessageContaining("fsyncDelay has no effect");
  }
}

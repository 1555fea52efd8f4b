package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.SmallDisk;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.contract.OpenFiles;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests work directories that are unfit for a run. */
@Tag("slow")
final class WorkDirectoryTest {
  @TempDir Path temp;

  @Test
  void shouldRefuseMoreDataThanFits() {
    SmallRun.of(
            "doctor", temp, "replicas=3", "recordBytes=1MiB", "ratePerSecond=1000", "duration=1h")
        .expect(
            ExitCode.MACHINE,
            "UNFIT  disk",
            "MiB free, at least 10803016 MiB needed",
            "log.retention.bytes");
  }

  @ParameterizedTest
  @CsvSource({"bytes=1GiB, 1040", "bytes=0B, 3601016", "ms=10min, 600016", "ms=168h, 3601016"})
  void shouldCountOnlyDataThatIsRetained(String retention, int neededMiB) {
    SmallRun doctor =
        SmallRun.of(
            "doctor",
            temp,
            "recordBytes=1MiB",
            "ratePerSecond=1000",
            "duration=1h",
            "isr.log.retention." + retention);

    assertThat(doctor.output()).contains("at least " + neededMiB + " MiB needed");
  }

  @Test
  void shouldRefuseAMissingBootTokenFile() {
    SmallRun.of("run", temp, "isr.storage.boot.token=" + temp.resolve("missing"))
        .expect(ExitCode.MACHINE, "storage.boot.token: no file");
  }

  @Test
  void shouldKeepRatisFromSplittingThePathAtAComma() throws StartException {
    try (Lab lab = Lab.open(temp.resolve("isr,raft"))) {
      assertThatThrownBy(() -> lab.start(ClusterSpec.of("raft", 1, Topology.EMBEDDED)))
          .hasMessageContaining("without a comma");
    }
    assertThat(temp).isEmptyDirectory();
  }

  @Test
  void shouldRefuseAFile() throws IOException {
    Files.createFile(temp.resolve("work"));

    SmallRun.of("run", temp).expect(ExitCode.MACHINE, "is not writable", "work=DIR");
  }

  @Test
  void shouldRefuseAFullDisk() throws IOException {
    try (SmallDisk disk = SmallDisk.in(temp)) {
      disk.volume().fill();

      SmallRun.of("run", temp, "work=" + disk.volume().mountPoint().resolve("w"))
          .expect(ExitCode.MACHINE, "with 0 MiB free", "work=DIR");
    }
  }

  @Test
  void shouldLeaveNoFileOpenOnceTheLabIsClosed() throws IOException, StartException {
    try (SmallDisk disk = SmallDisk.in(temp)) {
      // Repeat the check, because ZooKeeper closes its log on another thread, so a file that is
      // closed too late would show only some of the time.
      for (int i = 0; i < 5; i++) {
        try (Lab lab = Lab.open(disk.volume().mountPoint().resolve("w"))) {
          lab.start(ClusterSpec.of("isr", 1, Topology.EMBEDDED));
        }

        assertThat(OpenFiles.under(disk.volume().mountPoint())).isEmpty();
      }
    }
  }

  @Test
  void shouldFailTheCellThatFillsTheDisk() throws IOException {
    try (SmallDisk disk = SmallDisk.in(temp)) {
      // Leave just enough space to start, so that even a slow machine fills the disk.
      Path mount = disk.volume().mountPoint();
      long spare = Files.getFileStore(mount).getUsableSpace() - (19 << 20);
      Files.write(mount.resolve("other"), new byte[Math.toIntExact(spare)]);

      SmallRun.of(
              "run",
              temp,
              "topology=embedded",
              "ratePerSecond=50",
              "saturation=4s",
              "recordBytes=16KiB",
              "isr.request.deadline=3s",
              "work=" + mount.resolve("w"))
          .expect(ExitCode.RUN_INVALID, "INVALID", "FAILED", "No space left on device");
    }
  }
}

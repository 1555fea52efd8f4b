package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads quotas from directories that mimic the kernel's cgroup layout. */
final class CpuQuotaTest {
  @TempDir Path mount;

  @Test
  void shouldFindTheQuotaOfAnAncestorInVersionTwo() throws IOException {
    write("slice/job/cpu.max", "max 100000\n");
    write("slice/cpu.max", "120000 100000\n");
    write("slice/cpu.stat", "usage_usec 5\nnr_periods 90\nnr_throttled 7\nthrottled_usec 1\n");

    assertThat(CpuQuota.read(List.of("0::/slice/job"), mount)).isEqualTo(new CpuQuota(1.2, 7));
  }

  @Test
  void shouldFindAContainersQuotaAtTheRootInVersionOne() throws IOException {
    write("cpu/cpu.cfs_quota_us", "50000\n");
    write("cpu/cpu.cfs_period_us", "100000\n");
    write("cpu/cpu.stat", "nr_periods 9\nnr_throttled 3\n");

    assertThat(CpuQuota.read(List.of("3:cpuset:/docker/a", "2:cpu,cpuacct:/docker/a"), mount))
        .isEqualTo(new CpuQuota(0.5, 3));
  }

  @Test
  void shouldSeeNoQuotaWhereItIsUnlimited() throws IOException {
    write("cpu/cpu.cfs_quota_us", "-1\n");
    write("cpu/cpu.cfs_period_us", "100000\n");

    assertThat(CpuQuota.read(List.of("1:cpu:/", "0::/"), mount)).isEqualTo(new CpuQuota(null, 0));
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(mount.resolve(file).getParent());
    Files.writeString(mount.resolve(file), text);
  }
}

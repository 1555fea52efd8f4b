package io.rvi.bench.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The CPU quotas of this process's cgroup and its ancestors, for cgroup v1 or v2.
 *
 * @param cores the lowest quota, or null if there is none
 * @param throttledPeriods the total number of periods in which these cgroups were throttled
 */
public record CpuQuota(@Nullable Double cores, long throttledPeriods) {
  private static final CpuQuota NONE = new CpuQuota(null, 0);

  /** Reads the current values. */
  public static CpuQuota now() throws IOException {
    Optional<Path> membership = Linux.file("/proc/self/cgroup");
    return membership.isEmpty()
        ? NONE
        : read(Files.readAllLines(membership.get()), Path.of("/sys/fs/cgroup"));
  }

  /** Reads the quotas, given the lines of {@code /proc/self/cgroup} and the cgroup mount point. */
  static CpuQuota read(List<String> membership, Path mount) throws IOException {
    CpuQuota all = NONE;
    for (String line : membership) {
      String[] fields = line.split(":", 3);
      if (fields.length < 3
          || !(fields[1].isEmpty() || List.of(fields[1].split(",")).contains("cpu"))) {
        continue;
      }
      // Skip cgroup directories that do not exist, because a container may see its own cgroup as
      // the root.
      Path root = fields[1].isEmpty() ? mount : mount.resolve("cpu");
      for (Path group = Path.of(root + fields[2]).normalize();
          group != null && group.startsWith(root);
          group = group.getParent()) {
        all = all.with(group);
      }
    }
    return all;
  }

  private CpuQuota with(Path group) throws IOException {
    List<String> limit = new ArrayList<>(words(group.resolve("cpu.max")));
    limit.addAll(words(group.resolve("cpu.cfs_quota_us")));
    limit.addAll(words(group.resolve("cpu.cfs_period_us")));
    if (limit.size() != 2 || !limit.get(0).matches("\\d+")) {
      return this;
    }
    double own = Double.parseDouble(limit.get(0)) / Double.parseDouble(limit.get(1));
    List<String> stat = words(group.resolve("cpu.stat"));
    int at = stat.indexOf("nr_throttled");
    return new CpuQuota(
        cores == null ? own : Math.min(cores, own),
        throttledPeriods + (at < 0 ? 0 : Long.parseLong(stat.get(at + 1))));
  }

  private static List<String> words(Path file) throws IOException {
    return Files.isReadable(file)
        ? List.of(Files.readString(file).strip().split("\\s+"))
        : List.of();
  }
}

package io.rvi.bench.doctor;

import io.rvi.api.Flush;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Environment;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.doctor.PreflightChecks.Grade;
import io.rvi.bench.doctor.PreflightChecks.Result;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.PlannedRun;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the work directory is writable and has enough free space. The estimate of the
 * required space is a lower bound, because warm-ups and full-speed loads write more on a faster
 * machine.
 */
final class DiskCheck {
  /** The space reserved for logs, metadata and unpacked native libraries. */
  private static final long RESERVE_BYTES = 16L << 20;

  private final RunConfig config;
  private final Plan plan;

  DiskCheck(PlannedRun run) {
    this.config = run.config();
    this.plan = run.plan();
  }

  Result result() {
    Path place = BundleWriter.nearestExisting(config.work());
    if (!Files.isDirectory(place) || !Files.isWritable(place)) {
      return result(Grade.UNFIT, "is not writable; set -P work=DIR to a writable directory");
    }
    for (String backend : config.grid().backends()) {
      if (value(backend, "storage.boot.token") instanceof String file
          && !file.isEmpty()
          && !Files.isRegularFile(Path.of(file))) {
        return new Result(
            "disk",
            Grade.UNFIT,
            "storage.boot.token: no file " + file + "; create it or unset the key");
      }
    }
    try {
      return space(place);
    } catch (IOException e) {
      return result(Grade.UNFIT, "cannot be examined: " + e.getMessage());
    }
  }

  /** Returns the disk space that one host needs, given that it holds one replica of each topic. */
  long bytesPerHost() {
    return needed(cell -> 1);
  }

  private long needed(ToIntFunction<Cell> copies) {

    // Only the largest step counts, because each step's cluster is deleted before the next step
    // starts.
    double largest = plan.steps().stream().mapToDouble(step -> bytes(step, copies)).max().orElse(0);
    return (long) (RESERVE_BYTES + largest);
  }

  private Result space(Path place) throws IOException {
    boolean holdsData = !config.topology().isRemote();
    long needed = holdsData ? needed(Cell::replicas) : RESERVE_BYTES;
    FileStore store = Files.getFileStore(place);
    long free = store.getUsableSpace();
    String text =
        "is on "
            + store.type()
            + " with "
            + (free >> 20)
            + " MiB free, at least "
            + (needed >> 20)
            + " MiB needed";
    if (free < needed) {
      return result(
          Grade.UNFIT,
          text
              + "; "
              + (holdsData && hasRetention()
                  ? "limit the logs with " + RetentionPolicy.BYTES_KEY + ", "
                  : "")
              + "set -P work=DIR to a larger disk, or lower "
              + (hasHighRate() ? "highRatePerSecond, " : "")
              + "ratePerSecond, duration or recordBytes");
    }
    if (!holdsData) {
      return result(Grade.FINE, text);
    }
    text += " plus what warm-ups and full-speed loads write";
    if (Environment.isInMemory(place)) {
      boolean flushes = config.grid().flushes().stream().anyMatch(flush -> flush != Flush.NONE);
      return result(flushes ? Grade.POOR : Grade.FINE, text + "; in memory: fsync costs nothing");
    }
    return result(Grade.FINE, text);
  }

  private boolean hasRetention() {
    return config.grid().backends().stream().anyMatch(backend -> retention(backend).isPresent());
  }

  private Optional<RetentionPolicy> retention(String backend) {
    return RetentionPolicy.of(Lab.backend(backend), config.settingsOf(backend).given());
  }

  private boolean hasHighRate() {
    return LoadLevel.of(plan).contains(LoadLevel.HIGH);
  }

  private double bytes(Step step, ToIntFunction<Cell> copies) {
    List<Cell> cells = step instanceof Step.LoadStep load ? load.cells() : List.of();
    return cells.stream().mapToDouble(cell -> copies.applyAsInt(cell) * replicaBytes(cell)).sum();
  }

  private double replicaBytes(Cell cell) {
    LoadSpec loadSpec = plan.loadSpec();
    long millis = loadSpec.warmUp().plus(loadSpec.measured()).toMillis();
    RetentionPolicy policy = retention(cell.backend()).orElse(RetentionPolicy.KEEP_ALL);
    if (policy.ageMs() > 0) {
      millis = Math.min(millis, policy.ageMs());
    }
    // Count only the highest rate. Retention may delete the records of the lower rates, so this
    // gives a lower bound.
    double rate = Collections.max(LoadLevel.of(plan)).loadSpec(plan).ratePerSecond();
    double bytes = rate * millis / 1e3 * cell.recordBytes();
    return policy.bytes() > 0
        ? Math.min(bytes, (double) policy.bytes() * Layouts.of(loadSpec).partitions())
        : bytes;
  }

  /** Returns the value of a backend's setting, or null if the backend has no such key. */
  private @Nullable Object value(String backend, String key) {
    return Lab.backend(backend).settings().stream()
        .filter(setting -> setting.key().equals(key))
        .findFirst()
        .<Object>map(setting -> config.settingsOf(backend).get(setting))
        .orElse(null);
  }

  private Result result(Grade grade, String text) {
    return new Result("disk", grade, "work directory " + config.work() + " " + text);
  }
}

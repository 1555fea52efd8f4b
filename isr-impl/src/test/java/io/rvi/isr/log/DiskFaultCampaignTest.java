package io.rvi.isr.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Performs seeded runs that each consist of random writes, one disk fault and a restart. No record
 * that was acknowledged under the run's flush mode may be lost without a report, and no damaged
 * record may be served. A failed start must name the file and offset. A log that restarts undamaged
 * must accept more writes and keep them.
 */
@Tag("slow")
class DiskFaultCampaignTest {
  private static final Path DIRECTORY = Path.of("/data/p");

  private static final List<DiskFault> FAULTS = List.of(DiskFault.values());
  private static final List<Flush> FLUSHES = List.of(Flush.values());

  @Test
  void shouldLoseNothingUnreportedAndServeNothingDamaged() throws Exception {
    campaign(0, 2_000);
  }

  @Test
  @Tag("nightly")
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void shouldLoseNothingUnreportedInAsManyRunsAsANightTakes() throws Exception {
    campaign(2_000, 100_000);
  }

  private static void campaign(int firstSeed, int runs) {
    Map<DiskFault, Integer> reported = new EnumMap<>(DiskFault.class);
    for (int seed = firstSeed; seed < firstSeed + runs; seed++) {
      DiskFault fault = FAULTS.get(seed % FAULTS.size());
      try {
        reported.merge(fault, new Run(seed, fault).run() ? 1 : 0, Integer::sum);
      } catch (Exception | AssertionError e) {
        throw new AssertionError("seed " + seed + ", " + fault, e);
      }
    }
    // Check that the faults took effect, because the runs would otherwise prove nothing.
    for (DiskFault fault : DiskFault.values()) {
      assertThat(reported.get(fault)).as("reports of %s", fault).matches(fault::fits);
    }
  }

  /** One run: a log, and the records that were written to it and acknowledged. */
  private static final class Run {
    private final Random random;
    private final DiskFault fault;
    private final Flush flush;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<String> written = new ArrayList<>();
    private TestLog log;
    private long epoch;

    Run(int seed, DiskFault fault) throws LogFailure {
      this.random = new Random(seed);
      this.fault = fault;
      this.flush = FLUSHES.get(random.nextInt(FLUSHES.size()));
      this.log = TestLog.open(disk, DIRECTORY);
    }

    /** Returns whether the log reported damage. */
    boolean run() throws IOException {
      write(10 + random.nextInt(120));
      if (fault.whileRunning()) {
        fault.strike(disk, DIRECTORY, random);
        writeUntilItFails();
      }
      long acknowledged = acknowledged();
      stop();
      long promised = promised();
      if (!fault.whileRunning()) {
        fault.strike(disk, DIRECTORY, random);
      }
      if (!restart()) {
        return true;
      }
      boolean reported = !readsWell();
      if (fault == DiskFault.POWER_LOSS && flush != Flush.NONE) {
        assertThat(reported).as("damage by a power loss though all was flushed").isFalse();
      }
      boolean known = reported || (fault == DiskFault.POWER_LOSS && flush == Flush.NONE);
      long expected = fault.leavesATrace() ? acknowledged : Math.min(acknowledged, promised);
      if (!known) {
        assertThat(log.log().startOffset()).isZero();
        assertThat(log.log().endOffset()).isGreaterThanOrEqualTo(expected);
        goOn();
      }
      return reported;
    }

    private void write(int steps) throws LogFailure {
      for (int step = 0; step < steps; step++) {
        switch (random.nextInt(12)) {
          case 0 -> log.settle();
          case 1 -> log.runPooled();
          case 2 -> log.log().checkpoint(Math.min(acknowledged(), log.log().endOffset()));
          case 3 -> log.log().startEpoch(++epoch, () -> {});
          default -> append();
        }
      }
    }

    private void append() throws LogFailure {
      int count = 1 + random.nextInt(4);
      long offset = log.log().endOffset();
      log.appendAs(epoch, count, random.nextInt(400));
      for (int i = 0; i < count; i++) {
        written.add("r" + (offset + i) + "-" + epoch);
      }
      switch (flush) {
        case NONE -> {}
        case GROUP -> log.log().flush();
        case EACH -> log.log().flushAlone();
      }
    }

    /** The number of records that a partition with only this replica would have acknowledged. */
    private long acknowledged() {
      return flush == Flush.NONE ? written.size() : Math.max(0, log.flushed());
    }

    private void writeUntilItFails() {
      try {
        while (log.failure() == null && written.size() < 2_000) {
          write(1);
        }
      } catch (LogFailure e) {
        assertThat(e).hasMessageContaining(DIRECTORY.toString());
      }
      assertThat(log.failure()).as("the fault was met").isNotNull();
    }

    private void stop() throws LogFailure {
      if (!fault.whileRunning() && fault != DiskFault.POWER_LOSS && random.nextBoolean()) {
        log.settle();
        log.log().close();
      } else {
        log.log().abandon();
      }
      assertThat(disk.openFiles()).isEmpty();
      disk.repair();
    }

    /**
     * Returns the higher of the recovery point and the high watermark in the checkpoint. The
     * records below that offset are known to be flushed or committed.
     */
    private long promised() throws IOException {
      try {
        Checkpoint noted = Checkpoint.read(Checkpoint.file(disk, DIRECTORY));
        return Math.max(noted.recoveryPoint(), noted.highWatermark());
      } catch (SideFile.Unreadable e) {
        throw new IllegalStateException(e);
      }
    }

    /**
     * Reopens the log and returns whether it opened. If it did not, asserts that the error message
     * names the directory and an offset.
     */
    private boolean restart() {
      try {
        log =
            fault == DiskFault.POWER_LOSS
                ? TestLog.openAfterPowerLoss(disk, DIRECTORY)
                : TestLog.open(disk, DIRECTORY);
        return true;
      } catch (LogFailure e) {
        assertThat(e).hasMessageContaining(DIRECTORY.toString()).hasMessageContaining("offset");
        return false;
      }
    }

    /** Reads all records and returns whether no damage was found. */
    private boolean readsWell() {
      boolean well = log.log().recovery().damage().isEmpty();
      for (long offset = log.log().startOffset(); offset < log.log().endOffset(); offset++) {
        try {
          byte[] payload = log.records(offset, offset + 8, 1).get(0).payload();
          assertThat(text(payload)).isEqualTo(written.get((int) offset));
        } catch (LogFailure e) {
          assertThat(e).hasMessageContaining(DIRECTORY.toString()).hasMessageContaining("offset");
          well = false;
        }
      }
      return well;
    }

    private static String text(byte[] payload) {
      String text = new String(payload, StandardCharsets.UTF_8);
      int dot = text.indexOf('.');
      return dot < 0 ? text : text.substring(0, dot);
    }

    /** Writes more records, restarts cleanly, and checks that all records are present. */
    private void goOn() throws LogFailure {
      written.subList((int) log.log().endOffset(), written.size()).clear();
      epoch = Math.max(epoch, log.log().recovery().acceptedEpoch());
      write(20);
      log.settle();
      log.log().close();
      log = TestLog.open(disk, DIRECTORY);
      assertThat(log.texts(0)).isEqualTo(written);
    }
  }
}

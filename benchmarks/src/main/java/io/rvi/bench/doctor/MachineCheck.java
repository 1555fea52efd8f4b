package io.rvi.bench.doctor;

import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.host.DataFiles;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.load.Calibrator;
import io.rvi.bench.remote.RemoteHost;
import io.rvi.bench.run.FleetRecord;
import io.rvi.bench.run.HarnessNoise;
import io.rvi.bench.run.MachineSurvey;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Calibrates the machine before a run: fsync time, loopback round trip and scheduling hiccups. */
public final class MachineCheck {
  /**
   * The maximum length of each of the three measurements in a short calibration, which all presets
   * except {@code standard} and {@code full} use. Including the harness's overhead, the three
   * measurements take 2 s in total.
   */
  private static final Duration SHORT = Duration.ofMillis(300);

  private static final Duration LONG = Duration.ofSeconds(3);

  /**
   * Limits a short calibration: each measurement lasts at most the configured load duration divided
   * by this value.
   */
  private static final int CELL_SHARE = 10;

  private final RunConfig config;
  private final Testbed testbed;

  public MachineCheck(RunConfig config, Testbed testbed) {
    this.testbed = testbed;
    this.config = config;
  }

  /** Measures the machines, and the noise of the harness. The work directory must exist. */
  public MachineSurvey survey() throws IOException, StartException, InterruptedException {
    Calibration own = calibrate(each());
    Path scratch = Files.createTempDirectory("rvi-noise");
    try (Lab lab = Lab.open(config.work(), testbed)) {
      own = own.withNoise(HarnessNoise.measure(lab, scratch, recordBytes()).orElse(null));
    } finally {
      DataFiles.deleteTree(scratch);
    }
    return withHosts(own, each());
  }

  /** Measures the machines briefly, for a command whose loads another JVM generates. */
  public MachineSurvey surveyForForks() throws IOException, StartException, InterruptedException {
    return withHosts(calibrate(SHORT), SHORT);
  }

  private Calibration calibrate(Duration each)
      throws IOException, StartException, InterruptedException {
    return new Calibrator(config.work(), recordBytes(), each, testbed.disk()).measure();
  }

  private MachineSurvey withHosts(Calibration own, Duration each) throws IOException {
    List<RemoteHost> remote = testbed.fleet().hosts();
    if (remote.isEmpty()) {
      return new MachineSurvey(own, null);
    }
    FleetRecord hosts = FleetRecord.measure(remote, recordBytes(), each);
    return new MachineSurvey(hosts.calibration(own), hosts);
  }

  private int recordBytes() {
    return config.recordSizes().get(0);
  }

  private Duration each() {
    if (config.preset() == Preset.STANDARD || config.preset() == Preset.FULL) {
      return LONG;
    }
    Duration share = config.value(RunKeys.DURATION).dividedBy(CELL_SHARE);
    return share.compareTo(SHORT) < 0 ? share : SHORT;
  }
}

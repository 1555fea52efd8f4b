package io.rvi.bench.run;

import io.rvi.bench.load.Calibration;
import org.jspecify.annotations.Nullable;

/**
 * What was measured of a run's machines before its first trial.
 *
 * @param hosts null unless the nodes run on remote hosts
 */
public record MachineSurvey(Calibration calibration, @Nullable FleetRecord hosts) {}

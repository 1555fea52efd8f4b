package io.rvi.bench.experiment.distance;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;

/**
 * A design that is measured on a separate cluster in one repetition. A design is a cell together
 * with its windows, which limit the requests in flight. The windows are either as configured or
 * matched, which means widened to limits that are chosen in the same way for every backend.
 *
 * @param place the planned cell, whose directory holds the raw files for both configured and
 *     matched windows
 * @param cell the planned cell with the settings for {@code windows} applied
 */
record Contender(Plan.Extra place, Cell cell, Windows windows) {}

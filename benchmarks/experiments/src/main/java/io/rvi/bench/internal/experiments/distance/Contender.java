package io.rvi.bench.internal.experiments.distance;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;

/**
 * A design that gets a cluster in one repetition.
 *
 * @param place the planned cell, whose directory holds the raw files of both kinds of windows
 * @param cell the planned cell with these windows among its settings
 */
record Contender(Plan.Extra place, Cell cell, Windows windows) {}

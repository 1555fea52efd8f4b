package io.rvi.bench.internal.tools.predict;

import io.rvi.bench.experiment.Cell;

/** A latency that was measured at a known round trip between nodes, to check the model against. */
record Observation(Cell cell, double roundTripMs, double p50Ms, double p99Ms) {}

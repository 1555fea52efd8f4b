package io.rvi.bench.predict;

import io.rvi.bench.plan.Cell;

/** A latency that was measured at a known round trip between nodes, to check the model against. */
record Observation(Cell cell, double roundTripMs, double p50Ms, double p99Ms) {}

package io.rvi.bench.lab;

import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.remote.Fleet;

/**
 * The machines and the disk on which servers run. A run gives the same testbed to its clusters, its
 * baselines and its calibration, so that their times can be compared.
 */
public record Testbed(Fleet fleet, SimulatedDisk disk) {
  /** This machine with its real disk. */
  public static final Testbed LOCAL = new Testbed(Fleet.NONE, SimulatedDisk.NONE);
}

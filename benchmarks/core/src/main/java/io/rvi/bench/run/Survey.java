package io.rvi.bench.run;

import io.rvi.bench.host.Remote;
import io.rvi.bench.load.Calibration;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** Measures one machine. The measurements run on that machine. */
public interface Survey extends Remote {
  /** Describes the machine's hardware, system, JVM and data disk, as in a bundle's environment. */
  JsonNode describe() throws IOException;

  /**
   * Measures the machine's fsync times, loopback round trips and scheduling delays. The duration
   * {@code each} applies to each of the three measurements.
   */
  Calibration calibrate(int recordBytes, Duration each) throws IOException;

  /**
   * Starts an echo server for one connection, and returns its endpoint. The server closes if nobody
   * connects soon.
   */
  Endpoint echo() throws IOException;

  /** Times round trips of a record to an {@link #echo}. */
  Calibration.Sample roundTrips(Endpoint echo, int recordBytes, Duration length) throws IOException;
}

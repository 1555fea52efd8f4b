package io.rvi.bench.internal.engine.survey;

import io.rvi.bench.internal.host.Remote;
import io.rvi.bench.load.Calibration;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** Measurements of one machine, made on that machine. */
public interface Survey extends Remote {
  /** Its hardware, system, JVM and data disk, as in a bundle's environment. */
  JsonNode describe() throws IOException;

  /** Its fsync and scheduling delays; each of three parts takes {@code each}. */
  Calibration calibrate(int recordBytes, Duration each) throws IOException;

  /** Echoes one connection at the returned endpoint, which closes if nobody connects soon. */
  Endpoint echo() throws IOException;

  /** Times round trips of a record to an {@link #echo}. */
  Calibration.Sample roundTrips(Endpoint echo, int recordBytes, Duration length) throws IOException;
}

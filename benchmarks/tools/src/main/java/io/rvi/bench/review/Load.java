package io.rvi.bench.review;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.model.Sizing;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The write load that the reader of a review expects. It also computes the payload bytes that a
 * cluster transfers and stores under that load.
 */
public record Load(double recordsPerSecond, int recordBytes) {
  /** The value used if the reader gave no load. */
  public static final Load NONE = new Load(0, 0);

  private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");

  boolean isGiven() {
    return recordsPerSecond > 0;
  }

  /**
   * Whether a run's load was roughly this load or heavier, so that a limit met in the run is also
   * met under this load.
   */
  boolean isCoveredBy(Load run) {
    return recordsPerSecond <= run.recordsPerSecond * MeasuredNetwork.TOLERANCE
        && recordBytes <= run.recordBytes * MeasuredNetwork.TOLERANCE;
  }

  /**
   * Whether a run's load was roughly this load or lighter, so that a limit missed in the run is
   * also missed under this load.
   */
  boolean covers(Load run) {
    return !isGiven() || run.isCoveredBy(this);
  }

  private double bytesPerSecond() {
    return recordsPerSecond * recordBytes;
  }

  /**
   * Returns the bytes per second that the leaders of all partitions together send to their
   * followers.
   */
  double leaderBytesPerSecond(Sizing sizing) {
    return bytesPerSecond() * (sizing.replicas() - 1);
  }

  /**
   * Returns the bytes per second that leaders send to followers in other zones, assuming that each
   * replica leads equally often.
   */
  double crossZoneBytesPerSecond(Sizing sizing, int zones) {
    int replicas = sizing.replicas();
    int pairs =
        Sizing.placement(replicas, zones).stream().mapToInt(own -> own * (replicas - own)).sum();
    return bytesPerSecond() * pairs / replicas;
  }

  /**
   * Returns the bytes stored per day, assuming that each replica writes every record once and keeps
   * it.
   */
  double storedBytesPerDay(Sizing sizing) {
    return bytesPerSecond() * sizing.replicas() * Duration.ofDays(1).toSeconds();
  }

  /** Returns a description such as {@code 40000 records/s of 1024 B}. */
  String words() {
    return Digits.plain(recordsPerSecond) + " records/s of " + recordBytes + " B";
  }

  /**
   * Formats a byte count to three significant digits. It uses decimal units, because networks and
   * disks are sold in those units.
   */
  static String bytes(double count) {
    BigDecimal value = BigDecimal.valueOf(count).round(new MathContext(3));
    int unit = 0;
    while (value.doubleValue() >= 1_000 && unit < UNITS.size() - 1) {
      value = value.movePointLeft(3);
      unit++;
    }
    return Digits.plain(value.doubleValue()) + " " + UNITS.get(unit);
  }

  ObjectNode json(Sizing sizing, int zones) {
    return Json.object()
        .put("leaderBytesPerSecond", leaderBytesPerSecond(sizing))
        .put("crossZoneBytesPerSecond", crossZoneBytesPerSecond(sizing, zones))
        .put("storedBytesPerDay", storedBytesPerDay(sizing));
  }
}

package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.render.Sentence;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Map;
import java.util.stream.Stream;

/** Phrases that several parts of a review share. */
final class Words {
  private static final Map<String, String> BACKENDS =
      Map.of(
          "isr",
          "rvi's ISR",
          "raft",
          "Raft",
          "kafka",
          "Kafka",
          "ratis",
          "Ratis",
          "zookeeper",
          "ZooKeeper",
          "mysql",
          "MySQL");

  static final String CONTROLLERS_UP = "controllers stayed up";

  private Words() {}

  static String backend(Cell cell) {
    return backend(cell.backend());
  }

  static String backend(String name) {
    return BACKENDS.getOrDefault(name, name);
  }

  /** Names the system behind a figure, such as {@code Raft on gRPC}. */
  static String system(MeasuredFigure reading) {
    String transport = reading.system().transport();
    return backend(reading.cell()) + (transport.isEmpty() ? "" : " on " + transport);
  }

  /** Names the systems of one run's figures that had a choice of transports. */
  static String transport(Stream<MeasuredFigure> readings) {
    return Sentence.names(
        readings.filter(one -> !one.system().transport().isEmpty()).map(Words::system));
  }

  /** Describes a figure's system and flush class, such as {@code Raft on gRPC with fsync}. */
  static String design(MeasuredFigure reading) {
    return system(reading) + " " + Figures.flush(reading.cell().flushInEffect());
  }

  /** Describes a cell's backend and flush class, such as {@code Raft with fsync}. */
  static String design(Cell cell) {
    return backend(cell) + " " + Figures.flush(cell.flushInEffect());
  }

  /** Describes the size of a cell, such as {@code 3 replicas, min ISR 2}. */
  static String size(Cell cell) {
    return Figures.count(cell.replicas(), "replica", "replicas")
        + (Replication.of(cell) == Replication.IN_SYNC_SET ? ", min ISR " + cell.minInSync() : "");
  }

  static String size(Sizing design) {
    return Figures.count(design.replicas(), "replica", "replicas")
        + (Family.of(design) == Family.ISR ? ", min ISR " + design.copies() : "");
  }

  /** Describes the size of a cell, leaving out its min ISR if that equals the recommended one. */
  static String size(Cell cell, Sizing recommended) {
    return cell.minInSync() == recommended.copies()
        ? Figures.count(cell.replicas(), "replica", "replicas")
        : size(cell);
  }

  /** One request in flight can limit the rate, and is not Kafka's own default. */
  static String inFlight(MeasuredFigure reading) {
    return reading.hasOneRequestInFlight() ? "one request in flight" : "";
  }

  static String ms(double value) {
    return Digits.plain(value) + " ms";
  }

  /** Rounds to two significant digits, which is all the precision that a calibration supports. */
  static double rough(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(2)).doubleValue();
  }

  static String records(int count) {
    return Figures.count(count, "record", "records");
  }

  /** Describes an event in a clause that can follow the word "when". */
  static String event(DurabilityEvent event, Source run) {
    return switch (event) {
      case FOLLOWER -> "a follower lost power";
      case LEADER -> "the leader lost power";
      case ACK_SET -> "all acknowledging replicas lost power while the others were down";
      case ALL -> "all replicas lost power";
      case ACKER_WITH_LAGGARDS ->
          "all replicas were down and one lost power"
              + (run.leftOrderToChance(event) ? "" : " before the leader crashed");
      case ACKER_LAST -> "all replicas were down and the last to fail lost power";
      case LAST_STANDING -> "all other replicas were down and the leader lost power";
      case UNCLEAN_ELECTION ->
          "the last in-sync replica crashed, with unclean leader election enabled";
      case TRUNCATION -> "all replicas crashed and were set to truncate to the high watermark";
    };
  }
}

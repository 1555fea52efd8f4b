package io.rvi.bench.report.internal.review;

import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.Figures;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Phrases that several parts of a review share. */
final class Words {
  private static final Map<String, String> BACKENDS =
      Map.of(
          "isr", "ISR",
          "raft", "Raft",
          "kafka", "Kafka",
          "ratis", "Ratis",
          "zookeeper", "ZooKeeper",
          "mysql", "MySQL");

  private static final List<String> NUMBERS =
      List.of("no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine");

  private Words() {}

  static String number(int count) {
    return count < NUMBERS.size() ? NUMBERS.get(count) : Integer.toString(count);
  }

  /** Joins those that are not empty. */
  static String sentences(Stream<String> sentences) {
    return sentences.filter(one -> !one.isEmpty()).collect(Collectors.joining(" "));
  }

  static String backend(String name) {
    return BACKENDS.getOrDefault(name, name);
  }

  static String plain(double value) {
    return Figures.plain(value);
  }

  static String ms(double value) {
    return plain(value) + " ms";
  }

  /** Two digits, which is all that a model or a calibration supports. */
  static double rough(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(2)).doubleValue();
  }

  /** The least number of two digits that is not below a value. */
  static double roundUp(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(2, RoundingMode.CEILING)).doubleValue();
  }

  static String crashes(int count) {
    return count == 0 ? "no crash" : Figures.count(count, "crash", "crashes");
  }

  static String diskLosses(int count) {
    return count == 0 ? "no disk loss" : Figures.count(count, "disk loss", "disk losses");
  }

  /** One node's power loss is named with its whole scenario, without which it loses nothing. */
  static String powerLoss(DurabilityEvent event) {
    return switch (event) {
      case ALL -> "a power loss on all nodes";
      case LEADER -> "a power loss on the leader";
      default -> "a follower's power loss while another lags and the leader crashes";
    };
  }

  static String records(int count) {
    return Figures.count(count, "acknowledged record", "acknowledged records");
  }

  static String trials(int count) {
    return Figures.count(count, "trial", "trials");
  }

  /** The clause that names the doubts about a figure; empty without any. */
  static String unreliable(List<String> doubts) {
    return doubts.isEmpty() ? "" : ", but is unreliable (" + String.join(", ", doubts) + ")";
  }
}

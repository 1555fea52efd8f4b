package io.rvi.bench.report.internal;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.spi.ReplicationProtocol;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Backends whose values of one metric are clearly higher than those of the others. */
public record Contrast(MetricByBackend high, MetricByBackend low) {

  /**
   * Splits the backends at the widest gap between their intervals, or their values where they have
   * none; empty unless that gap is at least a factor.
   */
  public static Optional<Contrast> of(MetricByBackend readings, double factor) {
    Optional<Contrast> widest = Optional.empty();
    for (MetricByBackend.Reading first : readings.all()) {
      Contrast split =
          new Contrast(
              readings.where(one -> one.value() >= first.value()),
              readings.where(one -> one.value() < first.value()));
      if (!split.low.isEmpty() && split.gap() >= widest.map(Contrast::gap).orElse(factor)) {
        widest = Optional.of(split);
      }
    }
    return widest;
  }

  /** The factor between both sides, at least. Nothing is known to exceed a lower bound. */
  public double gap() {
    double floor =
        high.all().stream().mapToDouble(one -> Figures.low(one.figure())).min().orElse(0);
    return floor
        / low.all().stream()
            .mapToDouble(
                one ->
                    one.figure().atLeast() ? Double.POSITIVE_INFINITY : Figures.high(one.figure()))
            .max()
            .orElse(0);
  }

  /**
   * The protocol is the cause if theory expects the difference and it separates the protocols. If
   * backends of one protocol stand on both sides, their implementations are. Either needs a design
   * on each side that differs in nothing else.
   *
   * @param expectedHigh the protocol for which theory expects the higher values
   */
  public Cause cause(ReplicationProtocol expectedHigh) {
    Set<ReplicationProtocol> above = protocols(high);
    Set<ReplicationProtocol> below = protocols(low);
    if (above.contains(ReplicationProtocol.UNDECLARED)
        || below.contains(ReplicationProtocol.UNDECLARED)) {
      return Cause.UNKNOWN;
    }
    if (!high.data().differences().isEmpty() || !hasPair((one, other) -> true)) {
      return Cause.SETTINGS;
    }
    if (!Collections.disjoint(above, below)) {
      return hasPair(this::shareProtocol) ? Cause.IMPLEMENTATION : Cause.SETTINGS;
    }
    return above.contains(expectedHigh) ? Cause.PROTOCOL : Cause.UNKNOWN;
  }

  /** Whether two backends on opposite sides have equal flush classes and records, and are alike. */
  private boolean hasPair(BiPredicate<Row, Row> areAlike) {
    return high.rows().stream()
        .anyMatch(
            one ->
                low.rows().stream()
                    .anyMatch(
                        other ->
                            !one.backend().equals(other.backend())
                                && one.flush().equals(other.flush())
                                && one.recordBytes() == other.recordBytes()
                                && areAlike.test(one, other)));
  }

  private boolean shareProtocol(Row one, Row other) {
    ReportData data = high.data();
    return data.protocol(one.backend()) == data.protocol(other.backend())
        && data.minIsr(one).equals(data.minIsr(other));
  }

  private static Set<ReplicationProtocol> protocols(MetricByBackend readings) {
    return readings.rows().stream()
        .map(row -> readings.data().protocol(row.backend()))
        .collect(Collectors.toSet());
  }
}

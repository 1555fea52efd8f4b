package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.MeasuredSystem;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.stats.Mark;
import io.rvi.spi.CommonSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A measured figure of one cell. The figure lacks a value only if the offered rate was not
 * sustained.
 */
record MeasuredFigure(Source source, Cell cell, CitedFigure figure) {
  /** Kafka's default timers, which rvi overrides unless a run sets them explicitly. */
  private static final Map<String, Integer> KAFKA_TIMERS_MS =
      Map.of(
          "broker.session.timeout", 9_000,
          "broker.heartbeat.interval", 2_000,
          "replica.lag.time.max", 30_000);

  int count() {
    return (int) Figures.value(figure);
  }

  boolean hasValue() {
    return figure.value() != null;
  }

  /** Returns the reading of another metric for the same cell and experiment. */
  Optional<MeasuredFigure> sibling(String metric) {
    return source.read(figure.id().experiment(), metric).stream()
        .filter(one -> one.cell.equals(cell))
        .findFirst();
  }

  /** Returns the system of the figure's cell, as this run recorded it. */
  MeasuredSystem system() {
    return source.system(cell.backend());
  }

  /**
   * Returns the figure's load, such as {@code 100 appends/s}, or an empty string if no load
   * applies.
   */
  String load() {
    return source.data().meanings().basis(figure).load();
  }

  List<String> doubts() {
    return source.doubts(figure);
  }

  boolean isWithheld() {
    return source.citing(figure).withholding().isPresent();
  }

  boolean isQuotable() {
    return source.isQuotable(figure);
  }

  /** Returns the value and its unit as cited text, without the figure's warning marks. */
  Sentence cite() {
    return cite(
        hasValue()
            ? figure.shortText().replace(Mark.suffix(figure.marks()), "")
            : "missed the rate");
  }

  Sentence cite(String text) {
    return source.cite(figure, text);
  }

  Sentence atRate() {
    return cite().say(load().isEmpty() ? "" : " at " + load());
  }

  /**
   * Describes the run's timers, as in {@code failure detection 600ms}. Returns an empty string if
   * the run does not state them.
   */
  String detection() {
    if (hasKafkasTimers()) {
      return "Kafka's default timers";
    }
    return source.detection(cell.backend()).map(time -> "failure detection " + time).orElse("");
  }

  boolean hasKafkasTimers() {
    Map<String, String> settings = cell.settings();
    return Family.ISR.isProduct(cell)
        && "30000".equals(settings.get("producer.request.timeout.ms"))
        && KAFKA_TIMERS_MS.entrySet().stream()
            .allMatch(
                timer ->
                    Source.parseMs(settings.getOrDefault(timer.getKey(), "0ms"))
                        == timer.getValue());
  }

  /** Returns the failure detection time in milliseconds, or 0 if it is unknown. */
  double detectionMs() {
    try {
      return source.detection(cell.backend()).map(Source::parseMs).orElse(0.0);
    } catch (IllegalArgumentException notATime) {
      return 0;
    }
  }

  /**
   * Whether the zone trial took down all of the largest of the three zones, that is, the zone with
   * the most replicas.
   */
  boolean lostWholeZone() {
    return source.data().rules().losesWholeZone(cell.replicas());
  }

  /**
   * Returns the remark to show beside the number of disk losses survived. It is an empty string
   * unless records were lost or unavailable in a harder trial, whose whole failure it then names.
   */
  String outage() {
    String failure = " when all nodes crashed and " + count() + " never returned";
    if (sibling("permanent-loss.lost").filter(lost -> lost.count() > 0).isPresent()) {
      return "records lost" + failure;
    }
    return sibling("permanent-loss.served").filter(served -> served.count() == 0).isPresent()
        ? "records kept, but offline" + failure
        : "";
  }

  /**
   * Checks whether power-loss trials that lost no records prove that the design survives the event.
   * Returns empty if they do, and otherwise the reason why they do not.
   */
  Optional<String> flaw(DurabilityEvent event) {
    Function<String, Optional<Integer>> count =
        name -> sibling(event.label() + "." + name).map(MeasuredFigure::count);
    int trials = count.apply("trials").orElse(0);
    if (count.apply("unavailable").orElse(0) > 0 || count.apply("served").orElse(trials) < trials) {
      return Optional.of("not all read back");
    }
    if (!Family.syncs(cell) && count.apply("erasing").equals(Optional.of(0))) {
      return Optional.of("nothing was erased");
    }
    return event.promise(cell) == DurabilityEvent.Promise.KEPT
        ? Optional.empty()
        : Optional.of("can lose in theory");
  }

  boolean hasOneRequestInFlight() {
    String given = cell.settings().get(CommonSettings.IN_FLIGHT.key());
    return given == null
        ? Family.ISR.isProduct(cell)
            && Family.syncs(cell)
            && source.data().rules().limitsKafkaWithFsync()
        : given.equals("1");
  }
}

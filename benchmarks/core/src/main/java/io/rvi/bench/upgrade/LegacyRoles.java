package io.rvi.bench.upgrade;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.FigureContext;
import io.rvi.bench.figure.FigureContext.PowerLoss;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityPlan.WriteBack;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Infers the {@link FigureContext} of a figure, which {@code basis.json} lacks before version 3. It
 * is looked up by metric, which is safe because a released metric never changes its meaning.
 */
final class LegacyRoles {
  /** Maps each count to the metric of its total. */
  private static final Map<Pattern, String> TOTALS =
      Map.of(
          Pattern.compile("durability/([\\w-]+)\\.(lost|lost\\.by-payload|erased|unavailable)"),
          "$1.acked",
          Pattern.compile(
              "durability/([\\w-]+)\\.(losing|erasing|served|resumed(\\.\\w+-intact)?)"),
          "$1.trials",
          Pattern.compile("tolerance/acked\\.(lost|duplicated)"),
          "acked.checked",
          Pattern.compile("tolerance/colocated\\.lost\\.measured"),
          "colocated.at-risk.measured",
          Pattern.compile("tolerance/([\\w-]+)\\.served"),
          "$1.restarts",
          Pattern.compile("deployment/records\\.lost"),
          "records.at-risk",
          Pattern.compile("rate/([\\d.]+)\\.(held|missed)"),
          "$1.trials",
          Pattern.compile("outage/([\\w-]+)\\.above-3-detections"),
          "$1.trials");

  private static final Pattern JMH_BASELINE = Pattern.compile("jmh/\\w+\\.floor\\..+");

  private static final Pattern AGAINST_BASELINE =
      Pattern.compile(
          "ratio/p50\\.against-baseline.*|(floor|slow)/.+\\.(overhead|ratio)"
              + "|jmh/\\w+\\.(p50|p99|rate)\\.ratio.*");

  /** The words for the level of delay in each experiment that has several. */
  private static final Map<String, String> LEVELS =
      Map.of("slow", "a slow follower (#)", "distance", "added round trip #");

  private final List<Cell> cells;
  private final PowerLoss powerLoss;

  /** Reads the cells and the write-back from a plan of any version. */
  LegacyRoles(JsonNode plan) {
    cells = RunFiles.cells(plan);
    JsonNode writeBack = plan.at("/durability/writeBack");
    powerLoss =
        new PowerLoss(
            writeBack.isObject()
                ? new WriteBack(
                    Duration.parse(writeBack.path("period").asString()),
                    writeBack.path("simulated").asBoolean(false))
                : null);
  }

  /** Returns the planned cells of this name. They differ only in their settings. */
  List<Cell> variants(String name) {
    return cells.stream().filter(cell -> cell.name().equals(name)).toList();
  }

  FigureContext context(FigureId id, Basis.Subject subject) {
    Optional<DurabilityEvent> event =
        Stream.of(DurabilityEvent.values())
            .filter(one -> one.label().equals(subject.part()))
            .filter(one -> subject.experiment().equals("durability"))
            .findFirst();
    Role role = role(id, subject);
    return new FigureContext(
        role,
        role == Role.CLUSTER ? against(id, subject) : List.of(),
        total(id),
        event.map(one -> one.label() + ".served").orElse(""),
        level(id, subject),
        event.filter(DurabilityEvent::takesPower).isPresent() ? powerLoss : null);
  }

  private static Role role(FigureId id, Basis.Subject subject) {
    if (subject.cells().isEmpty() || JMH_BASELINE.matcher(key(id)).matches()) {
      return Role.BASELINE;
    }
    return AGAINST_BASELINE.matcher(key(id)).matches() ? Role.AGAINST_BASELINE : Role.CLUSTER;
  }

  /** JMH and the earliest bundles do not store the other cell, so only the id names it. */
  private List<String> against(FigureId id, Basis.Subject subject) {
    Stream<String> others = subject.cells().stream().filter(name -> !name.equals(id.cell()));
    List<Cell> planned = variants(id.cell());
    if (planned.isEmpty()) {
      // An existing cluster is in no plan. Nor is a theoretical cell, which has no ratios.
      return id.experiment().equals("attach") ? others.toList() : List.of();
    }
    Cell own = planned.get(0);
    Optional<String> stored = others.filter(name -> !variants(name).isEmpty()).findFirst();
    // A cell with matched windows has the name of the same cell as it was configured.
    boolean isAgainstItself =
        (id.metric() + ".").contains("-matched.p50.against-" + own.backend() + ".");
    if (stored.isPresent() || isAgainstItself) {
      return List.of(stored.orElse(own.name()));
    }
    // If a JMH command varied min ISR, the id does not say which value the other backend had.
    return cells.stream()
        .filter(one -> isAgainst(id, own, one))
        .map(Cell::name)
        .distinct()
        .toList();
  }

  /** Whether a figure of {@code own} is a ratio to {@code other}, a cell of another backend. */
  private static boolean isAgainst(FigureId id, Cell own, Cell other) {
    String flush =
        other.flush() == own.flush()
            ? ""
            : "-flush-" + other.flush().name().toLowerCase(Locale.ROOT);
    return other.replicas() == own.replicas()
        && other.recordBytes() == own.recordBytes()
        && !other.backend().equals(own.backend())
        && (id.metric() + ".").contains(".against-" + other.backend() + flush + ".");
  }

  private static String total(FigureId count) {
    for (Map.Entry<Pattern, String> total : TOTALS.entrySet()) {
      Matcher metric = total.getKey().matcher(key(count));
      if (metric.matches()) {
        StringBuilder name = new StringBuilder();
        metric.appendReplacement(name, total.getValue());
        return name.toString();
      }
    }
    return "";
  }

  private static String level(FigureId id, Basis.Subject subject) {
    String level = subject.part().replace("-matched", "");
    if (id.metric().matches(".*-matched\\.p50\\.against-\\w+(-flush-\\w+)?(\\.within-run)?")) {
      level += ", only the first design with raised limits";
    }
    return level.isEmpty() ? "" : LEVELS.getOrDefault(id.experiment(), "").replace("#", level);
  }

  private static String key(FigureId id) {
    return id.experiment() + "/" + id.metric();
  }
}

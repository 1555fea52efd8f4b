package io.rvi.bench.experiment.slow;

import io.rvi.bench.analysis.SlowRow;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.Columns;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A delayed follower increases the median latency. This record splits the increase into three
 * parts: the protocol's round trip, the part that disappears when all backends get the same large
 * limits on messages in flight ("matched windows"), and the remainder. The trials with configured
 * and with matched windows run on different clusters, so each increase is measured against its own
 * cluster's median before the delay.
 *
 * @param cell the cell, with the matched windows among its settings
 */
record WindowSplit(Cell cell, SlowRow configured, SlowRow matched) {
  static final String PROTOCOL = "added.protocol.theory";
  static final String WINDOWS = "added.windows";
  static final String REST = "added.rest";

  static final List<String> LEGEND =
      List.of(
          "The delays are repeated on fresh clusters with the replicationWindow and client inFlight"
              + " shown; the parity table has the configured values. added: the settled median"
              + " minus the median before the delay.",
          "protocol: the added round trip, if an acknowledgement must wait for a delayed follower."
              + " windows: how much less was added with matched windows. rest: what remains, which"
              + " includes waiting for the still finite windows. Noise can make the last two"
              + " negative.");

  /**
   * Returns a split for each delay that has valid trials with both configured and matched windows.
   */
  static List<WindowSplit> of(Plan plan, List<SlowRow> configured, List<SlowRow> matched) {
    List<WindowSplit> splits = new ArrayList<>();
    for (SlowRow row : matched) {
      Cell cell = matchedCell(plan, row);
      configured.stream()
          .filter(one -> one.cell().equals(row.cell()) && one.level().equals(row.level()))
          .filter(one -> one.trials() > 0 && row.trials() > 0)
          .forEach(one -> splits.add(new WindowSplit(cell, one, row)));
    }
    return splits;
  }

  static Cell matchedCell(Plan plan, SlowRow row) {
    return plan.extras().stream()
        .filter(trial -> trial.experiment().equals(SlowAnalysis.NAME))
        .map(Plan.Extra::cell)
        .filter(one -> one.name().equals(row.cell()))
        .findFirst()
        .orElseThrow();
  }

  static Columns<WindowSplit> columns() {
    Columns<WindowSplit> c = new Columns<>(row -> SlowColumns.idPrefix(row.configured, ""));
    c.about(row -> SlowColumns.words(row.configured.level()));
    c.show("cell", row -> row.configured.cell()).csv("cell");
    c.show("level", row -> row.configured.level().label()).csv("level");
    c.show("window", row -> row.setting(CommonSettings.REPLICATION_WINDOW))
        .csv("replication_window")
        .wide();
    c.show("inFlight", row -> row.setting(CommonSettings.IN_FLIGHT)).csv("in_flight").wide();
    c.show("added", row -> row.part(() -> added(row.configured)))
        .csv("added_ms")
        .cite("added")
        .means("What the delay added to the median append latency.");
    c.show("protocol", WindowSplit::protocol)
        .csv("protocol_ms")
        .cite(PROTOCOL)
        .means("The added round trip that an acknowledgement must wait for, in theory.");
    c.show("windows", row -> row.part(() -> added(row.configured) - added(row.matched)))
        .csv("windows_ms")
        .cite(WINDOWS)
        .means("How much less the delay added with matched windows.");
    c.show("rest", WindowSplit::rest)
        .csv("rest_ms")
        .cite(REST)
        .means("What the delay added beyond the round trip, with matched windows.");
    return c;
  }

  private String setting(Setting<Integer> key) {
    return cell.settings().getOrDefault(key.key(), key.defaultText());
  }

  private Figure protocol() {
    Figure part = cell.declaresProtocol() ? part(this::roundTripMs) : undeclared();
    return part.value() == null ? part : Figure.of(roundTripMs(), "ms", 0);
  }

  private Figure rest() {
    return cell.declaresProtocol() ? part(() -> added(matched) - roundTripMs()) : undeclared();
  }

  private static Figure undeclared() {
    return Figure.missing("ms", "needs a declared protocol");
  }

  private double roundTripMs() {
    boolean waits =
        switch (cell.declaration().protocol()) {
          case IN_SYNC_SET -> true;
          case MAJORITY -> cell.replicas() - configured.level().followers() <= cell.replicas() / 2;
          case UNDECLARED -> false;
        };
    return waits ? configured.addedRoundTripMs() : 0;
  }

  private Figure part(Supplier<Double> ms) {
    // Report no value after an eviction or an election, because appends may then have waited for
    // different replicas.
    if (Stream.of(configured, matched).anyMatch(row -> row.evictions() + row.leaderChanges() > 0)) {
      return Figure.missing("ms", "the in-sync set or the leader changed");
    }
    if (Stream.of(configured, matched)
        .flatMap(row -> Stream.of(row.p50Before(), row.p50Settled()))
        .anyMatch(median -> median.value() == null || median.atLeast())) {
      return Figure.missing("ms", "a median is missing or only a lower bound");
    }
    return Figure.of(ms.get(), "ms", Math.min(configured.trials(), matched.trials()))
        .withMarks(configured.p50Settled().marks())
        .withMarks(matched.p50Settled().marks());
  }

  private static double added(SlowRow row) {
    return Objects.requireNonNull(row.p50Settled().value())
        - Objects.requireNonNull(row.p50Before().value());
  }
}

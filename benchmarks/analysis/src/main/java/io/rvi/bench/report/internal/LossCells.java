package io.rvi.bench.report.internal;

import io.rvi.bench.analysis.internal.Scenarios;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.Headlines.Role;
import io.rvi.bench.report.internal.document.Table;
import java.util.List;
import java.util.stream.Collectors;

/** The table cells that say what is left after disk losses and after one node's power loss. */
record LossCells(Headlines headlines) {
  /** Such as {@code acknowledged on 3 copies}; empty if unknown. */
  String copies(Row row) {
    return headlines
        .measured(Role.COPIES_AT_ACK, row)
        .map(one -> "acknowledged on " + Figures.count((int) Figures.value(one), "copy", "copies"))
        .orElse("");
  }

  /** With all replicas in sync, and in the worst case. */
  Table.Cell afterDiskLosses(Row row) {
    String inSync =
        served(
            row,
            Role.DISK_LOSSES_IN_SYNC_SERVED,
            Role.DISK_LOSS_IN_SYNC_RESTARTS,
            Role.DISK_LOSS_IN_SYNC_RECORDS_LOST);
    String worst =
        served(row, Role.DISK_LOSSES_SERVED, Role.DISK_LOSS_RESTARTS, Role.DISK_LOSS_RECORDS_LOST);
    return inSync.equals("-") && worst.equals("-")
        ? Designs.MISSING
        : Table.Cell.of(inSync + " / " + worst);
  }

  private String served(Row row, Role served, Role tried, Role lost) {
    if (count(row, tried) == 0) {
      return "-";
    }
    if (count(row, lost) > 0) {
      return "lost data";
    }
    return count(row, served) == count(row, tried) ? "yes" : "no";
  }

  Table.Cell onePowerLoss(Row row) {
    int trials = count(row, Role.ONE_POWER_TRIALS);
    if (trials == 0) {
      return Designs.MISSING;
    }
    int losses = count(row, Role.ONE_POWER_LOSSES);
    boolean isShown =
        count(row, Role.ONE_POWER_SERVED) == trials
            && (!row.flush().equals("none") || count(row, Role.ONE_POWER_ERASURES) > 0);
    String records = losses > 0 ? "lost data" : isShown ? "kept" : "not shown";
    String detail =
        ConditionsText.join(
            count(row, Role.ONE_POWER_RECORDS_LOST)
                + " of "
                + count(row, Role.ONE_POWER_RECORDS_ACKED)
                + " records lost",
            "in " + losses + " of " + Figures.count(trials, "trial", "trials"),
            headlines
                .measured(Role.ONE_POWER_RESUME_TIME, row)
                .map(time -> "writes " + time.shortText() + " after the restart")
                .orElse(""));
    return new Table.Cell(ConditionsText.join(records, writes(row, trials)), List.of(), detail);
  }

  /** The worst outcome of any trial; empty if the bundle does not say. */
  private String writes(Row row, int trials) {
    if (headlines.measured(Role.ONE_POWER_RESUMED_WITH_INTACT, row).isEmpty()) {
      return "";
    }
    int late = count(row, Role.ONE_POWER_RESUMED_WITH_INTACT);
    if (late + count(row, Role.ONE_POWER_RESUMED_WITHOUT_INTACT) < trials) {
      return "offline";
    }
    return late > 0 ? "waits" : "resumes";
  }

  /** Explains the columns that some of these rows have; each sentence starts with a space. */
  String legend(List<Row> rows) {
    String scenarios =
        rows.stream()
            .filter(row -> count(row, Role.ONE_POWER_TRIALS) > 0)
            .map(
                row ->
                    Scenarios.describe(
                        DurabilityEvent.ACKER_WITH_LAGGARDS,
                        row.replicas(),
                        CellName.of(row).minInSync()))
            .distinct()
            .collect(Collectors.joining(", or "));
    return (rows.stream().map(this::afterDiskLosses).allMatch(Designs.MISSING::equals)
            ? ""
            : " Serves again: after those disk losses; in sync, the nodes restart empty, and in the"
                + " worst case all nodes crash and only the survivors restart.")
        + (scenarios.isEmpty()
            ? ""
            : " One power loss: "
                + scenarios
                + "; writes resume without the old leader, or wait for it.");
  }

  private int count(Row row, Role role) {
    return headlines.measured(role, row).map(Figures::value).orElse(0.0).intValue();
  }
}

package io.rvi.bench.experiment.slow;

import static io.rvi.bench.analysis.Figures.ms;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.SlowRow;
import io.rvi.bench.analysis.TrialRow;
import io.rvi.bench.bundle.Csv;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.report.Columns;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The columns of the slow-follower tables. */
final class SlowColumns {
  private SlowColumns() {}

  static String words(SlowLevel level) {
    String followers = Figures.count(level.followers(), "follower", "followers");
    return switch (level.kind()) {
      case DELAY -> followers + " delayed by " + level.millis() + " ms each way";
      case PAUSES -> followers + " paused for " + level.millis() + " ms in every second";
      case LINK_CUT -> "the link between the leader and a follower cut";
    };
  }

  static String idPrefix(SlowRow row, String suffix) {
    return "slow/" + row.cell() + "/" + row.level().label() + suffix + ".";
  }

  /**
   * Returns the columns of a table with one row per cell and slowdown.
   *
   * @param suffix the text that is appended to the slowdown's label in figure ids
   */
  static Columns<SlowRow> levels(String suffix) {
    Columns<SlowRow> c = new Columns<>(row -> idPrefix(row, suffix));
    c.about(row -> words(row.level()));
    c.show("cell", SlowRow::cell).csv("cell");
    c.show("level", row -> row.level().label()).csv("level");
    c.csv("kind", row -> row.level().kind());
    c.csv("millis", row -> row.level().millis());
    c.csv("followers", row -> row.level().followers());
    c.show("trials", SlowRow::trials)
        .csv("trials")
        .cite("trials", "trials")
        .means("Trials of this level that count.")
        .text(row -> Figures.trials(row.trials(), row.voids()));
    c.csv("voids", SlowRow::voids);
    c.show("round trip +", SlowRow::addedRoundTripMs)
        .csv("added_round_trip_ms")
        .text(row -> row.addedRoundTripMs() > 0 ? row.addedRoundTripMs() + " ms" : "-")
        .wide();
    c.show("p50 before", SlowRow::p50Before)
        .csv("p50_before_ms")
        .cite("p50.before")
        .means("Median append latency before the disturbance.");
    c.show("p50 during", SlowRow::p50During)
        .csv("p50_during_ms")
        .cite("p50.during")
        .means("Median append latency during the disturbance.")
        .wide();
    c.show("p50 settled", SlowRow::p50Settled)
        .csv("p50_settled_ms")
        .cite("p50.settled")
        .means("Median append latency during the disturbance, after the first detection timeout.");
    c.csv("p50_settled_low", row -> row.p50Settled().low());
    c.csv("p50_settled_high", row -> row.p50Settled().high());
    c.show("p99 before", SlowRow::p99Before)
        .csv("p99_before_ms")
        .cite("p99.before")
        .means("The p99 of append latency before the disturbance.");
    c.show("p99 during", SlowRow::p99During)
        .csv("p99_during_ms")
        .cite("p99.during")
        .means("The p99 of append latency during the disturbance.");
    c.csv(
        "at_least",
        row ->
            row.p50During().atLeast() || row.p50Settled().atLeast() || row.p99During().atLeast());
    addEffects(c);
    return c;
  }

  /**
   * Adds the columns for a slowdown's effect on acknowledgements, the in-sync set and the leader.
   */
  private static void addEffects(Columns<SlowRow> c) {
    c.show("kept", SlowRow::kept)
        .csv("kept")
        .cite("kept")
        .means("The rate of acknowledgements during the disturbance, relative to before.");
    c.show("acked", SlowRow::ackedSettled)
        .csv("acked_settled_min")
        .cite("acked.settled.min", "")
        .means("The lowest share of appends acknowledged after the first detection timeout.")
        .text(row -> share(row.ackedSettled()))
        .wide();
    c.show("evictions", SlowRow::evictions)
        .csv("evictions")
        .cite("evictions", "replicas")
        .means("Removals from the in-sync set.");
    c.show("returns", SlowRow::returns)
        .csv("returns")
        .cite("returns", "replicas")
        .means("Returns to the in-sync set.")
        .wide();
    c.show("leader changes", SlowRow::leaderChanges)
        .csv("leader_changes")
        .cite("leader-changes", "changes")
        .means("Changes of leader over all trials.");
    c.csv("leader_changes_max", SlowRow::leaderChangesMost)
        .cite("leader-changes.max", "changes")
        .means("The most changes of leader in one trial.");
    c.csv("epochs", SlowRow::epochs);
    c.csv("watched_s", SlowRow::watchedS);
    c.csv(
        "marks",
        row -> String.join("; ", row.p50During().marks().stream().map(Mark::label).toList()));
  }

  static String share(@Nullable Double share) {
    return share == null ? "-" : String.format(Locale.ROOT, "%.2f %%", 100 * share);
  }

  /** Returns CSV text with one row for each cluster and slowdown. */
  static String trialsCsv(List<SlowFinding> clusters) {
    return new Csv<TrialRow<SlowFinding, SlowFinding.Level>>()
        .column("cell", row -> row.cluster().cell())
        .column("fork", row -> row.cluster().fork())
        .column("trial", TrialRow::number)
        .column("level", row -> row.trial().level().label())
        .column("seed", row -> row.cluster().seed())
        .column("what", row -> row.trial().what())
        .column("proof", row -> row.trial().proof())
        .column("void", row -> row.trial().voidBecause())
        .column("injected_ms", row -> ms(row.trial().times().injectedNs()))
        .column(
            "lasted_ms",
            row -> ms(row.trial().times().healedNs() - row.trial().times().effectiveNs()))
        .column(
            "level_after_ms",
            row -> ms(row.trial().times().levelNs() - row.trial().times().healedNs()))
        .column("intended", row -> row.trial().during().intended())
        .column("acked", row -> row.trial().during().acked())
        .column("p50_before_ms", row -> ms(row.trial().before().p50Ns()))
        .column("p50_during_ms", row -> ms(row.trial().during().p50Ns()))
        .column("p50_settled_ms", row -> ms(row.trial().settled().p50Ns()))
        .column("p99_before_ms", row -> ms(row.trial().before().p99Ns()))
        .column("p99_during_ms", row -> ms(row.trial().during().p99Ns()))
        .column("settled_intended", row -> row.trial().settled().intended())
        .column("settled_acked", row -> row.trial().settled().acked())
        .column("evictions_before", row -> row.trial().rolesBefore().evictions())
        .column("evictions", row -> row.trial().rolesDuring().evictions())
        .column("returns", row -> row.trial().rolesDuring().returns())
        .column("leader_changes", row -> row.trial().rolesDuring().leaderChanges())
        .column("epochs", row -> row.trial().rolesDuring().epochs())
        .column("look_every_max_ms", row -> ms(row.trial().rolesDuring().lookEveryMaxNs()))
        .column("raw", row -> row.cluster().raw() + "slow.csv.gz")
        .text(TrialRow.of(clusters, SlowFinding::levels));
  }
}

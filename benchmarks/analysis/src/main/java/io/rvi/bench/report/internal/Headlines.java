package io.rvi.bench.report.internal;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The figures that experiments offer to the decision table, which spans them. */
public final class Headlines {
  private final FigureIndex book;
  private final Map<Role, List<Offer>> offers = new EnumMap<>(Role.class);

  /** What a figure tells a reader who chooses a configuration. */
  public enum Role {
    CRASHES,
    CRASHES_IN_THEORY,
    DISK_LOSSES,
    DISK_LOSSES_IN_THEORY,
    DISK_LOSSES_IN_SYNC,
    DISK_LOSSES_IN_SYNC_IN_THEORY,
    /** The copies that a healthy cluster waits for, in theory. */
    COPIES_AT_ACK,
    /** Of the {@link #DISK_LOSS_RESTARTS}, the trials in which every record was served again. */
    DISK_LOSSES_SERVED,
    DISK_LOSS_RESTARTS,
    /** The same after all disks but one of a cluster in sync were replaced. */
    DISK_LOSSES_IN_SYNC_SERVED,
    DISK_LOSS_IN_SYNC_RESTARTS,
    /** Records missing from the log that was served after either kind of restart. */
    DISK_LOSS_RECORDS_LOST,
    DISK_LOSS_IN_SYNC_RECORDS_LOST,
    /** Trials in which one follower lags, the other loses power, and the leader crashes. */
    ONE_POWER_TRIALS,
    /** Those that lost acknowledged records. */
    ONE_POWER_LOSSES,
    /** Those in which the power loss erased records from the follower's disk. */
    ONE_POWER_ERASURES,
    /** Those after which the whole log could be read. */
    ONE_POWER_SERVED,
    ONE_POWER_RECORDS_LOST,
    ONE_POWER_RECORDS_ACKED,
    /** Trials in which writes resumed without the old leader. */
    ONE_POWER_RESUMED_WITHOUT_INTACT,
    /** Trials in which writes stopped until the old leader was back. */
    ONE_POWER_RESUMED_WITH_INTACT,
    /** The median time from the restart that writes needed to the first acknowledgement. */
    ONE_POWER_RESUME_TIME,
    /** Trials in which a power loss of all replicas lost acknowledged records. */
    POWER_LOSSES,
    POWER_TRIALS,
    P50,
    /** The paired median over that of the first backend. */
    P50_RATIO,
    FOLLOWER_STALL,
    FAILOVER,
    /** The longest stall of any partition after the loss of a zone. */
    ZONE_LOSS_STALL
  }

  private record Offer(String experiment, String metric, boolean holdsForAnyMinIsr) {}

  Headlines(FigureIndex book) {
    this.book = book;
  }

  /** Offers a metric for a role. For each cell, the first offer that has a value counts. */
  public void offer(Role role, String experiment, String metric) {
    add(role, new Offer(experiment, metric, false));
  }

  /** The same for a metric that a cell without load may take from its twin with min ISR 1. */
  public void offerForAnyMinIsr(Role role, String experiment, String metric) {
    add(role, new Offer(experiment, metric, true));
  }

  private void add(Role role, Offer offer) {
    offers.computeIfAbsent(role, absent -> new ArrayList<>()).add(offer);
  }

  /** A cell's figure in a role, if it has a value. */
  Optional<CitedFigure> measured(Role role, Row row) {
    return find(role, row).filter(figure -> figure.value() != null).findFirst();
  }

  private Stream<CitedFigure> find(Role role, Row row) {
    return offers.getOrDefault(role, List.of()).stream()
        .map(
            offer ->
                new FigureId(
                    offer.experiment(),
                    offer.holdsForAnyMinIsr() ? loaded(row) : row.cell(),
                    offer.metric()))
        .flatMap(id -> book.find(id).stream());
  }

  /**
   * The cell itself if it was put under load, or else its twin with min ISR 1: the setting has no
   * effect while all replicas are in sync.
   */
  static String loaded(Row row) {
    return row.load().achievedPerSecond().value() != null
        ? row.cell()
        : row.cell().replaceFirst("(-n\\d+)-m\\d+-", "$1-");
  }
}

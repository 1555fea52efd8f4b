package io.rvi.bench.experiment.outage;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.StepOrder;
import io.rvi.bench.run.Task;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.LoadedCluster;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Injects one failure after another under load, and times the stall after each. */
public final class OutageExperiment extends OutageAnalysis implements Experiment {
  public static final Setting<Integer> TRIALS =
      KeyChecks.range(
          "outageTrials",
          30,
          1,
          1_000,
          "The number of trials of each outage event at the replica counts in outageReplicas.");

  public static final Setting<Integer> TRIALS_ELSEWHERE =
      KeyChecks.range(
          "outageTrialsElsewhere",
          3,
          0,
          1_000,
          "The number of trials of each outage event at replica counts that are not in"
              + " outageReplicas. 0 skips those counts.");

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts(
          "outageReplicas",
          "3",
          "The replica counts on which the outage experiment concentrates. Each gets outageTrials"
              + " trials per event.");

  private static final String FIRST = "first";
  private static final String EVERY = "every";

  public static final Setting<String> FLUSH =
      new Setting<>(
          "outageFlush",
          SettingType.NAME,
          FIRST,
          "The flush classes that get outage trials: first for only the first class in flush, or"
              + " every for all of them.",
          value -> Set.of(FIRST, EVERY).contains(value) ? "" : "must be first or every");

  public static final Setting<List<String>> EVENTS =
      new Setting<>(
          "outageEvents",
          KeyChecks.listOf(SettingType.NAME),
          KeyChecks.EVERY_EVENT,
          "The outage events to run: every, or any of none, leader-kill, follower-kill,"
              + " controller-kill, leader-isolated, leader-cut-off, leader-paused,"
              + " zookeeper-server-lost, zookeeper-quorum-lost, quorum-and-follower-lost,"
              + " leader-stop and rolling-restart.",
          KeyChecks::validateList);

  public static final Setting<List<String>> EVENTS_ELSEWHERE =
      new Setting<>(
          "outageEventsElsewhere",
          KeyChecks.listOf(SettingType.NAME),
          KeyChecks.EVERY_EVENT,
          "The events in outageEvents that also run at replica counts that are not in"
              + " outageReplicas.",
          KeyChecks::validateList);

  private static final String NOTHING = "nothing";
  public static final Setting<List<String>> MINOR_EVENTS =
      new Setting<>(
          "outageMinorEvents",
          KeyChecks.listOf(SettingType.NAME),
          NOTHING,
          "Further outage events, which get only five trials each at the replica counts in"
              + " outageReplicas. If you set outageEvents, the preset's value of this key is"
              + " dropped.",
          KeyChecks::validateList);

  /** The minimum number of trials for a confidence interval. */
  private static final int MINOR_TRIALS = 5;

  /**
   * The approximate number of trials of each event type that run on one cluster. The cluster is
   * then replaced, because a restarted Raft replica reads its whole log, which takes longer as the
   * log grows.
   */
  private static final int TRIALS_A_CLUSTER = 6;

  /**
   * The number of ZooKeeper servers that an outage cluster starts. Most other trials start only
   * one.
   */
  private static final int OUTAGE_ZOOKEEPERS = 3;

  /** The estimated time to observe one event and catch up after it. */
  private static final double EVENT_S = 1.4;

  /**
   * The estimated extra time that a cluster with ZooKeeper needs between events. The harness waits
   * two more ticks for sessions to expire, and reads the sessions before and after its wait.
   */
  private static final double ZOOKEEPER_SETTLING_S = 0.4;

  /**
   * The estimated time for two ZooKeeper servers to start and elect a leader, and for clients to
   * reconnect.
   */
  private static final double ENSEMBLE_RESTART_S = 1.3;

  /** The estimated time from the start of a node's graceful shutdown to its restart. */
  private static final double ORDERLY_STOP_S = 0.1;

  private static final double MAJORITY_ORDERLY_STOP_S = 1.2;

  @Override
  public String summary() {
    return "write stalls";
  }

  @Override
  public Set<String> benchmarks() {
    return Set.of("Failover");
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(
        TRIALS,
        TRIALS_ELSEWHERE,
        REPLICAS,
        FLUSH,
        CellKeys.OUTAGE_RATE,
        EVENTS,
        EVENTS_ELSEWHERE,
        MINOR_EVENTS);
  }

  @Override
  public int coordinators() {
    return OutageCluster.COORDINATORS;
  }

  @Override
  public Set<String> borrowedKeys() {
    return Set.of("minInSync", FlushChoices.KEY.key());
  }

  @Override
  public Map<String, String> replacedKeys() {
    return Map.of("ratePerSecond", CellKeys.OUTAGE_RATE.key(), "duration", TRIALS.key());
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    List<OutageEvent> events = outageEvents("outageEvents", config.value(EVENTS));
    List<OutageEvent> elsewhere =
        outageEvents("outageEventsElsewhere", config.value(EVENTS_ELSEWHERE)).stream()
            .filter(events::contains)
            .toList();
    List<OutageEvent> minor =
        SkippedEvents.withoutExternal(draft, minorEvents(config)).stream()
            .filter(event -> !events.contains(event))
            .toList();
    List<OutagePlan.Scope> scopes = new ArrayList<>();
    for (Grid.Point point : draft.points()) {
      boolean isMain = config.value(REPLICAS).contains(point.replicas());
      int trials = isMain ? config.value(TRIALS) : config.value(TRIALS_ELSEWHERE);
      boolean isWanted = draft.hasFirstFlush(point) || config.value(FLUSH).equals(EVERY);
      if (isWanted && trials > 0) {
        Cell configured = draft.cell(point, Map.of());
        List<OutageEvent> wanted = isMain ? events : elsewhere;
        List<Cell> designs = isMain ? draft.designs(configured) : draft.swept(point);
        for (Cell cell : draft.atEverySize(designs)) {
          if (hasAny(draft, cell, wanted)) {
            scopes.add(scope(cell, trials, isMain && minor.isEmpty() ? null : wanted));
          } else {
            draft.note(
                cell.name() + " skips outage: none of its events applies; add one to outageEvents");
          }
        }
        if (isMain && hasAny(draft, configured, minor)) {
          for (Cell cell : draft.atEverySize(draft.swept(point))) {
            scopes.add(scope(cell, MINOR_TRIALS, minor));
          }
        }
      }
    }
    List<OutageEvent> all = Stream.concat(events.stream(), minor.stream()).sorted().toList();
    OutagePlan own = new OutagePlan(scopes, config.value(CellKeys.OUTAGE_RATE), all);
    draft.trials(builder -> builder.outages(own));
  }

  /**
   * Whether any of the events applies to the cell. Adds a note to the plan about the events that do
   * not apply.
   */
  private static boolean hasAny(PlanDraft draft, Cell cell, List<OutageEvent> events) {
    SkippedEvents.note(draft, cell, events);
    return events.stream().anyMatch(event -> OutageEvents.appliesTo(event, cell));
  }

  private static OutagePlan.Scope scope(Cell cell, int trials, @Nullable List<OutageEvent> events) {
    // A confidence interval needs two clusters, so use at least two if there are enough trials.
    int clusters = Math.max(LoadFigures.hasInterval(trials, 2) ? 2 : 1, trials / TRIALS_A_CLUSTER);
    return new OutagePlan.Scope(cell, clusters, trials, events);
  }

  private static List<OutageEvent> minorEvents(RunConfig config) {
    List<String> names = config.value(MINOR_EVENTS);
    boolean isOverridden =
        config.origin(EVENTS).isUsers() && !config.origin(MINOR_EVENTS).isUsers();
    return isOverridden || names.equals(List.of(NOTHING))
        ? List.of()
        : outageEvents(MINOR_EVENTS.key(), names);
  }

  private static List<OutageEvent> outageEvents(String key, List<String> names) {
    return KeyChecks.named(key, names, List.of(OutageEvent.values()), OutageEvent::label);
  }

  @Override
  public List<Step> steps(Plan plan, StepOrder order) {
    return OutageSteps.of(plan, order);
  }

  @Override
  public boolean isEarly(Plan plan, Step step) {
    return step instanceof Step.OutageStep;
  }

  @Override
  public Optional<Task> task(Plan plan, Step step) {
    if (!(step instanceof Step.OutageStep own)) {
      return Optional.empty();
    }
    double seconds =
        Estimates.start(own.cell(), OUTAGE_ZOOKEEPERS)
            + Estimates.READ_BACK_S
            + own.events().size() * settling(own.cell())
            + own.events().stream()
                .mapToDouble(one -> event(plan.loadSpec(), own.cell(), one))
                .sum();
    return Optional.of(
        new Task(own.events().size() + " events", seconds, trial -> run(trial, plan, own)));
  }

  private static String run(TrialContext trial, Plan plan, Step.OutageStep step)
      throws InterruptedException {
    OutageFinding found = new OutageRun(trial, plan, step).run();
    trial.found().outages.add(found);
    long voids = found.trials().stream().filter(one -> one.gap() == null).count();
    return LoadedCluster.progress(
        found.trials().size() + " events", voids, found.audit(), found.failure());
  }

  /**
   * Estimates the seconds between events: one detection time for running timers to expire, plus a
   * random wait that averages half as long. The estimate uses only the cell, because the backend of
   * a stored plan may not be installed.
   */
  private static double settling(Cell cell) {
    double detection = Estimates.seconds(CellSettings.failureDetection(cell));
    return 1.5 * detection + (cell.declaration().zooKeeper() ? ZOOKEEPER_SETTLING_S : 0);
  }

  private static double event(LoadSpec loadSpec, Cell cell, OutageEvent event) {
    if (event == OutageEvent.ROLLING_RESTART) {
      return EVENT_S + (Estimates.restart(cell) + orderlyStop(cell)) * cell.replicas();
    }
    boolean resumes = !ExpectedStops.after(event, cell);
    return EVENT_S
        + (event.takesTheLeader() ? 0 : Estimates.UNNOTICED_S)
        + (event == OutageEvent.LEADER_STOP ? orderlyStop(cell) : 0)
        + (event.takesTheLeader() ? 1 : 2) * Estimates.extraDetection(cell)
        + heal(event, cell)
        + (resumes ? 0 : Estimates.seconds(loadSpec.resumeMax()));
  }

  private static double heal(OutageEvent event, Cell cell) {
    return switch (event) {
      case ZOOKEEPER_QUORUM_LOST -> ENSEMBLE_RESTART_S;
      case QUORUM_AND_FOLLOWER_LOST -> ENSEMBLE_RESTART_S + Estimates.RESTART_S;
      case NONE, LEADER_ISOLATED, LEADER_CUT_OFF, LEADER_PAUSED -> Estimates.HEAL_S;
      default -> Estimates.restart(cell);
    };
  }

  private static double orderlyStop(Cell cell) {
    return Replication.of(cell) == Replication.MAJORITY ? MAJORITY_ORDERLY_STOP_S : ORDERLY_STOP_S;
  }
}

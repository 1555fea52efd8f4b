package io.rvi.bench.experiment.durability;

import io.rvi.api.Flush;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.DurabilityPlan;
import io.rvi.bench.plan.DurabilityPlan.WriteBack;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.plan.Step;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.StepOrder;
import io.rvi.bench.run.Task;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.StopTheory;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Cuts power or applies an unsafe setting, and counts the acknowledged records lost. */
public final class DurabilityExperiment extends DurabilityAnalysis implements Experiment {
  public static final Setting<Integer> TRIALS =
      KeyChecks.range(
          "durabilityTrials",
          3,
          1,
          1_000,
          "The number of trials for each durability event, flush class and backend.");

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("durabilityReplicas", "3", "Replica counts for durability trials.");

  public static final Setting<List<Flush>> FLUSH =
      new Setting<>(
          "durabilityFlush",
          KeyChecks.listOf(SettingType.oneOf(Flush.class)),
          "none, group, each",
          "Flush classes for durability trials.",
          KeyChecks::validateList);

  public static final Setting<List<String>> EVENTS =
      new Setting<>(
          "durabilityEvents",
          KeyChecks.listOf(SettingType.NAME),
          KeyChecks.EVERY_EVENT,
          "The durability events to run: every, or any of follower, leader, ack-set, all,"
              + " acker-with-laggards, acker-last, last-standing, unclean-election and truncation.",
          KeyChecks::validateList);

  private static final String KERNEL = "kernel";

  public static final Setting<Optional<Duration>> WRITE_BACK =
      new Setting<>(
          "writeBack",
          new SettingType<>(
              KERNEL + ", or " + SettingType.DURATION.expected(),
              text ->
                  text.equalsIgnoreCase(KERNEL)
                      ? Optional.empty()
                      : Optional.of(SettingType.DURATION.parse(text)),
              value -> value.map(SettingType.DURATION.writer()).orElse(KERNEL)),
          KERNEL,
          "The period in which the page cache is written to disk during power-loss trials without"
              + " fsync. With kernel, a trial waits for the kernel's own write-back. With a"
              + " duration, rvi simulates that period by flushing the disks itself.",
          value ->
              value
                      .filter(
                          period ->
                              period.toMillis() < 1 || period.compareTo(Duration.ofHours(1)) > 0)
                      .isPresent()
                  ? "must be 1ms to 1h"
                  : "");

  /**
   * The number of records that a trial first writes to all replicas. It then writes the same number
   * again, with only the acknowledging replicas running.
   */
  private static final int DURABILITY_RECORDS = 100;

  /** The estimated time to create and mount a volume. */
  private static final double VOLUME_S = 0.3;

  @Override
  public String summary() {
    return "power loss; needs root";
  }

  /** Returns false, because power losses need loop devices on the harness's machine. */
  @Override
  public boolean runsOnHosts() {
    return false;
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(TRIALS, REPLICAS, FLUSH, EVENTS, WRITE_BACK);
  }

  @Override
  public Set<String> borrowedKeys() {
    return Set.of("minInSync", FlushChoices.KEY.key());
  }

  @Override
  public Optional<Setting<List<Integer>>> ownReplicas() {
    return Optional.of(REPLICAS);
  }

  @Override
  public Optional<Setting<List<Flush>>> ownFlushes() {
    return Optional.of(FLUSH);
  }

  @Override
  public Map<String, String> replacedKeys() {
    return Map.of("replicas", REPLICAS.key(), "flush", FLUSH.key());
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    List<DurabilityEvent> events = events(draft);
    if (events.isEmpty()) {
      return;
    }
    List<Cell> cells = new ArrayList<>();
    // By default, Raft runs without fsync too, because these trials show why it needs fsync.
    Grid grid =
        new Grid(
            draft.config().grid().backends(),
            config.value(REPLICAS),
            config.value(FLUSH),
            config.value(REPLICAS));
    List<Grid.Point> points = FlushChoices.amongUsers(draft.config(), grid.points());
    for (Flush flush : config.value(FLUSH)) {
      List<String> backends =
          points.stream()
              .filter(one -> one.flush() == flush)
              .map(Grid.Point::backend)
              .distinct()
              .toList();
      cells.addAll(draft.designs(backends, config.value(REPLICAS), flush));
    }
    cells.removeIf(
        cell -> draft.skips(cell.backend(), name(), BackendSupport::lacksOfflineReading));
    for (Cell cell : cells) {
      if (!cell.declaresProtocol()) {
        draft.note(cell.backend() + " skips durability: it needs a declared protocol");
      } else if (events.stream().anyMatch(event -> event.takesPower() && event.appliesTo(cell))) {
        draft.needsVolumes();
      }
    }
    cells.removeIf(cell -> !cell.declaresProtocol());
    cells.stream()
        .filter(cell -> cell.has(Cell.Trait.EXTERNAL))
        .forEach(cell -> noteSkipped(draft, cell.backend(), events));
    boolean waits =
        cells.stream()
            .anyMatch(
                cell ->
                    events.stream()
                        .anyMatch(
                            event -> event.appliesTo(cell) && WriteBacks.matter(cell, event)));
    DurabilityPlan own =
        new DurabilityPlan(
            cells,
            events,
            config.value(TRIALS),
            DURABILITY_RECORDS,
            waits ? writeBack(draft) : null);
    draft.trials(builder -> builder.durability(own));
  }

  private static void noteSkipped(PlanDraft draft, String backend, List<DurabilityEvent> events) {
    String unsafe =
        Sentence.names(
            events.stream().filter(event -> !event.takesPower()).map(DurabilityEvent::label));
    if (!unsafe.isEmpty()) {
      draft.note(
          backend + " skips " + unsafe + ": the trials need the unsafe settings of backend isr");
    }
  }

  /**
   * Returns the events to run. If power loss cannot be simulated on this machine, the power-loss
   * events that come from a preset are skipped. Events that the user requested explicitly are kept,
   * so that the preflight check fails.
   */
  private static List<DurabilityEvent> events(PlanDraft draft) {
    RunConfig config = draft.config();
    List<DurabilityEvent> chosen =
        KeyChecks.named(
            EVENTS.key(),
            config.value(EVENTS),
            List.of(DurabilityEvent.values()),
            DurabilityEvent::label);
    if (config.origin(Experiments.KEY).isUsers() || config.origin(EVENTS).isUsers()) {
      return chosen;
    }
    Optional<String> obstacle = LoopVolume.unavailable(BundleWriter.nearestExisting(config.work()));
    obstacle.ifPresent(
        why ->
            draft.note("durability skips power loss, which needs root and loop devices: " + why));
    return chosen.stream().filter(event -> obstacle.isEmpty() || !event.takesPower()).toList();
  }

  private static WriteBack writeBack(PlanDraft draft) {
    Optional<Duration> kernel = WriteBacks.ofKernel();
    Optional<Duration> given = draft.config().value(WRITE_BACK);
    Duration period = given.or(() -> kernel).orElse(WriteBacks.LINUX_DEFAULT);
    if (kernel.isEmpty() && given.isEmpty()) {
      draft.note(
          "the kernel reports no write-back period: power-loss trials simulate Linux's default, 35 s");
    } else if (kernel.isPresent() && period.compareTo(kernel.get()) > 0) {
      if (!draft.config().origin(WRITE_BACK).isUsers()) {
        return new WriteBack(kernel.get(), false);
      }
      throw draft
          .config()
          .refusal(
              WRITE_BACK,
              "exceeds the kernel's write-back period, "
                  + kernel.get().toMillis()
                  + "ms; lower it or use kernel");
    } else if (given.isEmpty() && period.compareTo(WriteBacks.LINUX_DEFAULT) > 0) {
      draft.note(
          "power-loss trials without fsync outlast this kernel's write-back period of "
              + period.toSeconds()
              + " s; writeBack=30s simulates a default kernel");
    }
    return new WriteBack(period, given.isPresent() || kernel.isEmpty());
  }

  @Override
  public List<Step> steps(Plan plan, StepOrder order) {
    DurabilityPlan own = plan.durability();
    List<Step> steps = new ArrayList<>();
    for (int fork = 0; own != null && fork < own.trials(); fork++) {
      List<Step> round = new ArrayList<>();
      for (Cell cell : own.cells()) {
        for (DurabilityEvent event : own.events()) {
          if (event.appliesTo(cell)) {
            round.add(new Step.DurabilityStep(cell, event, fork));
          }
        }
      }
      steps.addAll(order.shuffled(round));
    }
    return steps;
  }

  @Override
  public Optional<Task> task(Plan plan, Step step) {
    if (!(step instanceof Step.DurabilityStep own)) {
      return Optional.empty();
    }
    DurabilityPlan durability = Objects.requireNonNull(plan.durability());
    Task.Work work =
        trial -> {
          DurabilityFinding found =
              new DurabilityRun(trial, own, durability, plan.loadSpec().resumeMax()).run();
          trial.found().durability.add(found);
          return progress(found);
        };
    double seconds = seconds(plan.loadSpec(), own.cell(), own.event());
    WriteBack writeBack = durability.writeBack();
    // Only events that combine a power loss with crashes need a description. The labels of the
    // others are self-explanatory.
    String scenario =
        Scenarios.mixesFailures(own.event())
            ? Scenarios.describe(
                own.event(), own.cell().replicas(), own.cell().minInSync(), Rules.CURRENT)
            : "";
    if (writeBack == null || !WriteBacks.matter(own.cell(), own.event(), own.fork())) {
      return Optional.of(new Task(scenario, seconds, work));
    }
    // After the first write-back, a trial keeps writing for half a period on average.
    double writing =
        Estimates.seconds(WriteBacks.untilFirst(writeBack))
            + Estimates.seconds(writeBack.period()) / 2;
    String size = ConditionsText.join(scenario, Scenarios.describe(writeBack));
    return Optional.of(new Task(size, seconds + writing, work));
  }

  private static double seconds(LoadSpec loadSpec, Cell cell, DurabilityEvent event) {
    boolean shrinks = Scenarios.acknowledging(event, cell) < cell.replicas();
    boolean mayEnd =
        event.promise(cell) == DurabilityEvent.Promise.MAY_BE_LOST
            && Replication.of(cell) == Replication.IN_SYNC_SET
            && !cell.has(Cell.Trait.ELECTS_LAST_LEADER);
    // In these events, some replicas restart while a replica that is eligible to lead is still
    // down.
    boolean isPartial = event == DurabilityEvent.UNCLEAN_ELECTION || Scenarios.mixesFailures(event);
    int recoveryWaits = mayEnd && event.takesPower() ? 2 : isPartial ? 1 : 0;
    return Estimates.start(cell, 1)
        + recoveryWaits * Estimates.seconds(CellSettings.recoveryWait(cell))
        + (event.takesPower() ? VOLUME_S * cell.replicas() : 0)
        + (shrinks ? Estimates.UNNOTICED_S : 0)
        + (isPartial ? 2 : 1) * Estimates.restart(cell)
        + (RestartProbe.withFirstBack(event, cell) == StopTheory.PREDICTED
            ? Estimates.seconds(loadSpec.resumeMax())
            : 0)
        + 2 * Estimates.READ_BACK_S
        // If no replica can be elected, both the appends and the scan wait until they time out.
        + (mayEnd ? 2 * Estimates.seconds(loadSpec.resumeMax()) : 0);
  }

  private static String progress(DurabilityFinding finding) {
    DurabilityFinding.Trial trial = finding.trial();
    return trial == null
        ? "FAILED: " + finding.failure()
        : String.format(
            Locale.ROOT,
            "%d of %d acked records lost%s; %s; %d unavailable",
            trial.audit().lost(),
            trial.audit().atRisk(),
            trial.lostSeconds() == null
                ? ""
                : String.format(Locale.ROOT, " (%.3f s)", trial.lostSeconds()),
            resumption(trial),
            trial.audit().unavailable());
  }

  private static String resumption(DurabilityFinding.Trial trial) {
    if (trial.resumedMs() == null) {
      return "no append acknowledged afterwards";
    }
    Boolean withoutRest = trial.servedWithoutRest();
    String resumed = "appends again " + trial.resumedMs() + " ms after ";
    if (withoutRest == null) {
      return resumed + "the restart";
    }
    return resumed
        + (withoutRest ? "the restart, without the old leader" : "the old leader's restart");
  }
}

package io.rvi.bench.attach;

import io.rvi.bench.attach.Disturbance.Stall;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OperationsFile;
import io.rvi.bench.load.RunningLoad;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Loads;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.ExistingCluster.Health;
import java.io.IOException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A steady load on a fresh topic that keeps running during a fault or a watch. The user's shell
 * commands inject and heal the fault. In a watch, rvi only observes the user's own maintenance.
 */
final class WatchedLoad implements AutoCloseable {
  private static final Duration FAULT_LOAD_MAX = Duration.ofMinutes(10);
  private static final Duration RECOVERY_MAX = Duration.ofMinutes(5);
  private static final long LOOK_EVERY_MS = 250;
  private static final Duration HEALTH_EVERY = Duration.ofSeconds(2);
  private static final int ENTRIES_MAX = 10_000;

  private final LoadedTopic topic;
  private final AttachConfig config;
  private final PlacementWatch placement;
  private final RunningLoad load;
  private final StallWatch stallWatch;
  private final IntPredicate isOverflowed;
  private final OffsetDateTime startedAt;
  private final Consumer<String> timeline;
  private final List<Disturbance.Change> changes = new ArrayList<>();
  private final List<Stall> stalls = new ArrayList<>();
  private List<Integer> unwatched = List.of();
  private @Nullable Long healNs;
  private @Nullable String damage;
  private boolean isHealthUnknown;
  private long usualStallNs;
  private long beginNs = Long.MAX_VALUE;
  private long endNs;
  private boolean isThrottled;

  /** Starts the load. It must be the first load on the topic. */
  WatchedLoad(LoadedTopic topic, Consumer<String> timeline)
      throws StartException, InterruptedException {
    this.topic = topic;
    this.config = topic.site.config;
    this.placement = new PlacementWatch(topic);
    Duration length = lengthMax(config);
    this.endNs = length.toNanos();
    int first = topic.ledger.next();
    this.isOverflowed = index -> topic.isOverflowed(first + index);
    this.load =
        topic.start(
            LoadedTopic.plan(
                Loads.arrivals(config.loadSpec(), config.seed()), Duration.ZERO, length));
    this.startedAt = OffsetDateTime.now(ZoneId.systemDefault()).minusNanos(load.loop().elapsedNs());
    this.stallWatch =
        new StallWatch(
            load.loop().operations(),
            isOverflowed,
            placement,
            Layouts.of(config.loadSpec()).partitions());
    this.timeline = timeline;
  }

  /**
   * Returns the time after which the load ends, regardless of what the commands and the cluster do.
   */
  static Duration lengthMax(AttachConfig config) {
    Duration watch = config.watch();
    long fitting = (long) (KeyChecks.APPENDS_MAX / config.loadSpec().ratePerSecond());
    return watch == null
        ? Collections.min(List.of(FAULT_LOAD_MAX, Duration.ofSeconds(fitting)))
        : watch.plus(config.control());
  }

  private long nowNs() {
    return load.loop().elapsedNs();
  }

  /** Whether appends are still being sent. */
  boolean isRunning() {
    return nowNs() < endNs;
  }

  /** Stops sending appends. */
  void stop() {
    endNs = Math.min(endNs, nowNs());
    load.loop().stop();
  }

  /** Polls the cluster's state once, and stops the load if a quota throttles it. */
  void look() throws InterruptedException {
    Optional<Disturbance.Change> change = placement.look(this::nowNs);
    noteEndedStalls();
    if (change.isPresent() && nowNs() > beginNs && changes.size() < ENTRIES_MAX) {
      changes.add(change.get());
      show(TimelineEntry.of(change.get()));
    }
    if (isRunning() && topic.isThrottled()) {
      isThrottled = true;
      stop();
    }
  }

  private void noteEndedStalls() {
    for (List<Stall> some = stallWatch.ended(); !some.isEmpty(); some = stallWatch.ended()) {
      some.forEach(this::note);
    }
  }

  /**
   * Adds a write stall to the timeline if it lasted longer than one second or than twice the usual
   * stall. The usual stall is the longest one seen in the second half of the control period, which
   * is the undisturbed start of the load. Stalls caused by a pause of rvi itself do not count as
   * usual.
   */
  private void note(Stall stall) {
    if (stall.endNs() > beginNs) {
      if (stall.lengthNs() > Math.min(2 * usualStallNs, TimeUnit.SECONDS.toNanos(1))
          && stalls.size() < ENTRIES_MAX) {
        stalls.add(stall);
        show(TimelineEntry.of(stall));
      }
    } else if (!stall.isOwn() && stall.endNs() > config.control().toNanos() / 2) {
      usualStallNs = Math.max(usualStallNs, stall.lengthNs());
    }
  }

  private void show(TimelineEntry entry) {
    timeline.accept(entry.clockTime(startedAt) + "  " + topic.site.name() + ": " + entry.text());
  }

  /** Pauses between two polls of the cluster's state. */
  static void pause() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MS);
  }

  private boolean await(BooleanSupplier condition, Duration max) throws InterruptedException {
    long limitNs = nowNs() + max.toNanos();
    for (look(); !condition.getAsBoolean(); look()) {
      if (nowNs() > limitNs) {
        return false;
      }
      pause();
    }
    return true;
  }

  /**
   * Waits for the undisturbed control period to pass, and then marks the start of the disturbance.
   * If the disturbance cannot start, returns the reason instead.
   */
  Optional<String> awaitControl() throws InterruptedException {
    var unused = await(() -> nowNs() > config.control().toNanos(), config.control());
    boolean isHealthy = awaitWrites() && awaitWhole(config.control());
    if (!isHealthy || !isRunning()) {
      stop();
      String otherwise = isHealthUnknown ? "its health is unknown" : "writes had stopped";
      return Optional.of(
          isThrottled
              ? "a quota throttled the load; lower ratePerSecond"
              : Objects.requireNonNullElse(damage, otherwise) + "; check the cluster");
    }
    beginNs = nowNs();
    unwatched = placement.unwatched();
    show(TimelineEntry.begin(beginNs, config.watch() != null));
    return Optional.empty();
  }

  List<Integer> unwatched() {
    return unwatched;
  }

  /**
   * Waits until the cluster is as healthy as before the run, and returns whether that happened in
   * time. Records any remaining problem in {@link #damage}.
   */
  private boolean awaitWhole(Duration max) throws InterruptedException {
    long limitNs = nowNs() + max.toNanos();
    // Keep the last known health, so that a failed request does not erase damage seen earlier.
    Health last = Health.WHOLE;
    while (true) {
      boolean isWhole = await(placement::isWhole, Duration.ofNanos(limitNs - nowNs()));
      damage = isWhole ? null : "a broker or replica is missing";
      try {
        last = topic.site.cluster.health();
        isHealthUnknown = false;
      } catch (StartException e) {
        // The cluster's health is unknown. For a watch, the state of its own topic is sufficient.
        // For a fault it is not, because the fault could harm other topics.
        isHealthUnknown = true;
        isWhole &= config.watch() != null;
      }
      isWhole &= topic.site.isNoWorse(last);
      damage = Site.words(last).isEmpty() ? damage : Site.words(last);
      if (isWhole || nowNs() > limitNs) {
        return isWhole;
      }
      var unused = await(() -> false, HEALTH_EVERY);
    }
  }

  /**
   * Waits for the cluster to recover after a watch. This includes waiting for pending appends,
   * because a broker that has just died is still listed as alive.
   */
  void awaitEndOfMaintenance() throws InterruptedException {
    BooleanSupplier isDrained = () -> isThrottled || topic.pending() == 0;
    Duration max = config.loadSpec().resumeMax();
    boolean isWhole;
    try {
      isWhole = awaitWhole(await(isDrained, max) ? max : Duration.ZERO);
    } catch (InterruptedException ctrlC) {
      // Ctrl-C ends only the wait, because an operator who gives up on a broken cluster still needs
      // the report.
      isWhole = awaitWhole(Duration.ZERO);
    }
    if (isWhole && !isDrained.getAsBoolean()) {
      damage = "writes have not resumed";
    }
  }

  /**
   * Waits until every partition has acknowledged an append that was sent after this call began.
   * Returns whether that happened in time.
   */
  private boolean awaitWrites() throws InterruptedException {
    int first = topic.ledger.next();
    var unused =
        await(
            () -> topic.ledger.allAcknowledgedFrom(first) || !isRunning(),
            config.loadSpec().resumeMax());
    return topic.ledger.allAcknowledgedFrom(first);
  }

  /**
   * Like {@link #awaitWrites}, but first lets one control period pass, because a fault or heal
   * command may return before it takes effect.
   */
  private boolean awaitLastingWrites() throws InterruptedException {
    var unused = await(() -> !isRunning(), config.control());
    return awaitWrites();
  }

  /**
   * Runs the fault command and then the heal command. The heal command always runs, even if
   * something fails in between.
   */
  Disturbance.Commands inject(Target.Commands commands, UndoJournal journal, Consumer<String> steps)
      throws IOException, InterruptedException {
    Site site = topic.site;
    int leader = placement.leader();
    String heal =
        UserCommand.shown(commands.heal())
            + (" (in "
                + commands.directory()
                + ", with "
                + UserCommand.LEADER
                + "="
                + leader
                + ")");
    UndoJournal.Pending entry =
        journal.add(
            topic.name + ".heal",
            new UndoJournal.Entry(
                UndoJournal.Kind.HEAL, site.clusterId(), Leftovers.label(site), heal));
    int faultExit;
    boolean resumed;
    int absent;
    int healExit;
    UserCommand fault = null;
    try {
      fault = new UserCommand(commands.fault(), commands.directory(), leader);
      var unused = await(fault::isOver, UserCommand.TIME_MAX);
      faultExit = fault.kill();
      steps.accept("waiting for " + site.name() + " to acknowledge writes after the fault");
      resumed = awaitLastingWrites();
      if (resumed) {
        // Wait for a fresh view of the partition placement. Requests to a paused broker time out,
        // so the latest view may date from before the fault.
        var unusedView = await(placement::isCurrent, config.loadSpec().resumeMax());
      }
      absent = placement.absentReplicas();
    } finally {
      if (fault != null) {
        var unused = fault.kill();
      }
      healExit = heal(commands, leader, entry);
    }
    boolean recovered = healExit == 0 && awaitRecovery(steps);
    return new Disturbance.Commands(faultExit, healExit, resumed, absent, recovered);
  }

  private boolean awaitRecovery(Consumer<String> steps) throws InterruptedException {
    steps.accept(
        "heal has run; waiting up to "
            + RECOVERY_MAX.toMinutes()
            + " min for all brokers and replicas of "
            + topic.site.name());
    return awaitWhole(RECOVERY_MAX) && (awaitLastingWrites() || !isRunning());
  }

  /**
   * Runs the heal command and returns its exit code. An interrupt stops the observation of the
   * cluster, but never the command.
   */
  private int heal(Target.Commands commands, int leader, UndoJournal.Pending entry)
      throws IOException {
    UserCommand heal = new UserCommand(commands.heal(), commands.directory(), leader);
    healNs = nowNs();
    show(TimelineEntry.heal(healNs));
    try {
      var unused = await(heal::isOver, UserCommand.TIME_MAX);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    int exitCode = heal.finish();
    if (exitCode == 0) {
      entry.clear();
    }
    return exitCode;
  }

  /** Ends the load, reads its records back, and stores the result in the site. */
  void finish(Disturbance.@Nullable Commands commands, RawPlace raw)
      throws IOException, InterruptedException {
    stop();
    var unused = await(() -> topic.pending() == 0, config.control());
    long closedNs = nowNs();
    topic.stopWriting();
    LoadResult result = load.await();
    noteEndedStalls();
    stallWatch.open().forEach(this::note);
    Disturbance.Course course =
        new Disturbance.Course(
            startedAt.toString(), healNs, stalls, unwatched, damage, isHealthUnknown, closedNs);
    Disturbance found =
        new Disturbance(
            beginNs, endNs, changes, isThrottled, commands, topic.readBack().lost(), course);
    Site site = topic.site;
    OperationsFile.write(
        result.operations(),
        isOverflowed,
        raw.file(
            TargetFindings.path(
                site.name(), site.disturbances.size(), found.label() + TargetFindings.OPERATIONS)));
    site.disturbances.add(found);
  }

  @Override
  public void close() {
    load.close();
  }
}

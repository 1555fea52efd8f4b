package io.rvi.bench.trial;

import io.rvi.api.LogException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.Timeline;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Rounds;
import io.rvi.bench.load.RunningLoad;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * An open loop that keeps a time for every operation. If a replica drops out of a round, a JVM that
 * all replicas share collects garbage, or the hypervisor takes its CPUs, the round is repeated a
 * limited number of times.
 */
final class RecordedLoad implements OpenLoad {
  /** The limit on the appends in flight, expressed in seconds of load at the offered rate. */
  private static final int BEHIND_MAX_S = 5;

  /** A collection empties the young generation, so the next attempt rarely has one. */
  private static final int PAUSED_ATTEMPTS_MAX = 3;

  private final Setup setup;
  private final LoadSpec loadSpec;
  private final TopicClients clients;
  private final LoadWatch watch;
  private final LoadAudit audit;
  private final StolenTurns stolen;

  /** Null if the load is too short to be drawn over time. */
  private final @Nullable TimelineRecorder timeline;

  private final List<Round> rounds = new CopyOnWriteArrayList<>();
  private final List<Slices.Slice> turns = new ArrayList<>();
  private volatile long startEpochMs;
  private volatile Optional<LogException> refusal = Optional.empty();
  private long sent;
  private int pausedAttempts;
  private Optional<Throwable> firstError = Optional.empty();

  /** A round that counts. It has receipts only if the load has consumers. */
  private record Round(
      LoadResult appends, @Nullable LoadResult receipts, IntPredicate wasRefused) {}

  /** The events of a period, which is counted from the start of a round's measured part. */
  private record Sample(long fromNs, long untilNs, Timeline.Events events) {}

  /** Prepares a load whose operations each stand for {@code group} appends. */
  RecordedLoad(Setup setup, int group) {
    this.setup = setup;
    this.loadSpec = setup.loadSpec();
    this.clients = setup.clients();
    this.watch = new LoadWatch(setup.cluster(), clients.topic(), true);
    this.stolen = new StolenTurns(Loads.rounds(loadSpec));
    LoadAudit.Extent extent = group > 1 ? LoadAudit.Extent.SAMPLE : LoadAudit.Extent.ALL;
    this.audit = new LoadAudit(setup.cluster(), clients, setup.cell(), extent, setup.seed());
    int points = (int) Math.min(Timeline.POINTS_MAX, loadSpec.measured().toSeconds());
    this.timeline =
        loadSpec.measured().compareTo(Timeline.DRAWN_FROM) < 0
            ? null
            : new TimelineRecorder(setup.cell(), loadSpec, group, points);
  }

  @Override
  public LoadWatch watch() {
    return watch;
  }

  @Override
  public WarmUpLoad warmUp() {
    return WarmUpLoad.openLoop(setup.operation(), arrivals(), setup.deadline());
  }

  @Override
  public Histogram sample(Duration length) throws InterruptedException {
    try (LoadAudit.Round audited = audit.begin()) {
      Histogram response =
          new OpenLoop(plan(loadSpec.warmUp(), length), clients::append, LoadClock.system())
              .run()
              .response(Outcome.COMMITTED);
      audit.keep(audited.finish());
      return response;
    }
  }

  @Override
  public void round() throws TrialException, IOException, InterruptedException {
    pausedAttempts = 0;
    for (int before = rounds.size(); rounds.size() == before; ) {
      sent += attemptRound().size();
    }
  }

  @Override
  public List<Slices.Slice> turns() {
    for (Round round : rounds.subList(turns.size(), rounds.size())) {
      turns.addAll(SliceMarks.parts(round.appends(), 1));
    }
    return List.copyOf(turns);
  }

  private OperationLog attemptRound() throws TrialException, IOException, InterruptedException {
    clients.awaitConsumers(setup.deadline());
    if (rounds.isEmpty()) {
      watch.beforeFirstRound();
      startEpochMs = System.currentTimeMillis();
    }
    OpenLoopPlan plan = plan(perRound(loadSpec.warmUp()), perRound(loadSpec.measured()));
    clients.startTiming();
    boolean isLeadInShort = plan.warmUp().toNanos() < WATCH_AHEAD_NS;
    EventWatch events = isLeadInShort ? startWatching() : null;
    try (LoadAudit.Round audited = audit.begin();
        RunningLoad running = RunningLoad.start(plan, setup.operation())) {
      running.loop().stopOnRefusal();
      int unwatched = 0;
      if (!isLeadInShort) {
        parkUntil(running.loop(), plan.warmUp().toNanos() - WATCH_AHEAD_NS);
        events = startWatching();
        unwatched = running.loop().operations().size();
      }
      List<Sample> samples = new ArrayList<>();
      if (events != null) {
        observe(running.loop(), plan, events, samples);
      }
      LoadResult round = running.await();
      LoadWatch.End end = watch.end();
      if (events != null) {
        long fromNs = samples.size() * TimelineRecorder.PERIOD_NS;
        samples.add(new Sample(fromNs, plan.measured().toNanos(), events.next()));
      }
      List<String> dropouts = audited.finish();
      refusal = running.loop().refusal();
      // A round with a failed append is never discarded, whatever caused the failure.
      boolean counts =
          refusal.isPresent()
              || round.counts().of(Outcome.COMMITTED) < round.intended()
              || !(dropouts.isEmpty() ? repeatsDisturbed(end) : audit.repeats(dropouts));
      if (counts) {
        watch.count(end, round.operations().size() - unwatched);
        firstError = firstError.or(running.loop()::firstError);
        audit.keep(dropouts);
      }
      ClusterWarmUp.requireAllNodes(setup.cluster());
      if (!counts) {
        audit.awaitReturn(dropouts);
      }
      ReceiveTimes received = clients.stopTiming(setup.deadline());
      if (counts) {
        keep(round, running.loop(), received, samples);
      }
      return round.operations();
    }
  }

  private boolean repeatsDisturbed(LoadWatch.End end) {
    return watch.repeatsStolen(end, stolen)
        || (watch.pausedAll(end) && ++pausedAttempts < PAUSED_ATTEMPTS_MAX);
  }

  private void keep(LoadResult round, OpenLoop loop, ReceiveTimes received, List<Sample> samples) {
    if (timeline != null) {
      for (Sample one : samples) {
        timeline.add(rounds.size(), one.fromNs(), one.untilNs(), one.events());
      }
    }
    rounds.add(
        new Round(
            round,
            clients.layout().consumers() == 0
                ? null
                : new LoadResult(round.plan(), loop.timedTo(received::of), round.sender()),
            loop::wasRefused));
  }

  private @Nullable EventWatch startWatching() throws IOException {
    EventWatch events = timeline == null ? null : new EventWatch(setup.cluster(), watch.jvms());
    watch.start();
    return events;
  }

  /** Samples the events of all but the round's last period. */
  private static void observe(OpenLoop loop, OpenLoopPlan plan, EventWatch events, List<Sample> to)
      throws IOException, InterruptedException {
    long periodNs = TimelineRecorder.PERIOD_NS;
    for (long untilNs = periodNs;
        untilNs < plan.measured().toNanos() && loop.refusal().isEmpty();
        untilNs += periodNs) {
      parkUntil(loop, plan.warmUp().toNanos() + untilNs);
      to.add(new Sample(untilNs - periodNs, untilNs, events.next()));
    }
  }

  /** Waits until the load is {@code elapsedNs} old, or until soon after a refusal. */
  private static void parkUntil(OpenLoop loop, long elapsedNs) throws InterruptedException {
    LoadClock clock = LoadClock.system();
    long untilNs = clock.nowNs() + elapsedNs - loop.elapsedNs();
    while (clock.nowNs() < untilNs && loop.refusal().isEmpty()) {
      clock.parkUntil(Math.min(untilNs, clock.nowNs() + TimelineRecorder.PERIOD_NS));
    }
  }

  @Override
  public long sent() {
    return sent;
  }

  @Override
  public boolean hasEnded() {
    return rounds.stream()
        .map(round -> round.appends().operations())
        .allMatch(
            log ->
                IntStream.range(0, log.size()).noneMatch(i -> log.outcome(i) == Outcome.TIMED_OUT));
  }

  @Override
  public Optional<Throwable> firstError() {
    return firstError;
  }

  @Override
  public Optional<LogException> refusal() {
    return refusal;
  }

  @Override
  public LoadFinding.Audit readBack() throws InterruptedException {
    return audit.readBack();
  }

  @Override
  public Optional<LoadFinding> store(Storage storage) throws IOException {
    List<Round> done = List.copyOf(rounds);
    return done.isEmpty() ? Optional.empty() : Optional.of(store(done, storage, null));
  }

  @Override
  public LoadFinding finish(Storage storage, LoadWatch.Place pauseLogs) throws IOException {
    return store(rounds, storage, pauseLogs);
  }

  private LoadFinding store(List<Round> done, Storage storage, LoadWatch.@Nullable Place pauseLogs)
      throws IOException {
    Rounds all = new Rounds(done.stream().map(Round::appends).toList());
    LoadSpec whole = Loads.extendedTo(loadSpec, done.size());
    LoadResult load = all.joined(plan(whole.warmUp(), whole.measured()));
    new LoadFiles(load, startEpochMs).write(storage.files(), storage.name(), List.of());
    // The timeline's intervals cover only the planned rounds.
    if (timeline != null && done.size() <= Loads.rounds(loadSpec)) {
      Files.writeString(
          storage.files().file(storage.name() + Timeline.EXTENSION),
          RunFiles.writeCompact(timeline.of(load, refused(done.get(done.size() - 1), load))));
    }
    List<LoadResult> receipts =
        done.stream().flatMap(round -> Optional.ofNullable(round.receipts()).stream()).toList();
    return LoadFindings.of(
        all,
        load,
        storage,
        new LoadFindings.Beside(
            pauseLogs == null ? null : watch.conditions(load.sender(), pauseLogs),
            pauseLogs == null ? null : watch.cpu(),
            receipts.isEmpty()
                ? null
                : LoadFindings.endToEnd(
                    new Rounds(receipts),
                    load.plan(),
                    storage.slicing(),
                    storage.keepsSlowest(),
                    storage.files().file(storage.name() + Layouts.END_TO_END_FILE))));
  }

  /**
   * Tells which measured operations of a joined load were refused. Only the last round can have
   * any, and its measured operations are the last of the joined ones.
   */
  private static IntPredicate refused(Round last, LoadResult joined) {
    int size = joined.operations().size();
    int shift = size - last.appends().operations().size();
    long first = size - last.appends().intended();
    return index -> index >= first && last.wasRefused().test(index - shift);
  }

  private Duration perRound(Duration whole) {
    return whole.dividedBy(Loads.rounds(loadSpec));
  }

  /** Each round has its own seed, so random arrivals differ between rounds. */
  private Arrivals arrivals() {
    return Loads.arrivals(loadSpec, setup.seed() + rounds.size());
  }

  private OpenLoopPlan plan(Duration uncounted, Duration counted) {
    int inFlightMax = (int) Math.ceil(BEHIND_MAX_S * loadSpec.ratePerSecond());
    return new OpenLoopPlan(arrivals(), uncounted, counted, inFlightMax, setup.deadline());
  }
}

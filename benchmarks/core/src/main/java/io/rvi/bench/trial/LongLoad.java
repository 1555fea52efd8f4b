package io.rvi.bench.trial;

import io.rvi.api.LogException;
import io.rvi.bench.bundle.IntervalTimes;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.Timeline;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.IntervalLogBuffer;
import io.rvi.bench.load.IntervalLoop;
import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.LoadInterval;
import io.rvi.bench.load.SenderCost;
import io.rvi.bench.load.SenderCosts;
import io.rvi.bench.load.WarmUpLoad;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * An open loop that keeps histograms instead of single times, so that its memory and its files do
 * not grow with its length or rate.
 *
 * <p>Records are read back after every round, before retention has deleted more of them. A round is
 * never repeated, because it may have taken hours.
 */
final class LongLoad implements OpenLoad {
  /** Drift is judged by thirds. */
  private static final int INTERVALS_MIN = 3;

  private final Setup setup;
  private final LoadSpec loadSpec;
  private final TopicClients clients;
  private final int intervalsPerRound;
  private final LoadWatch watch;
  private final AckedSpans acks;
  private final LoadAudit audit;
  private final IntervalLogBuffer log;
  private final TimelineRecorder timeline;
  private final List<Round> rounds = new CopyOnWriteArrayList<>();
  private volatile LoadFinding.@Nullable Audit checked;
  private volatile Optional<LogException> refusal = Optional.empty();

  /** The number of refused appends in each interval of the log. */
  private final List<Long> refused = new ArrayList<>();

  private long sent;
  private Optional<Throwable> firstError = Optional.empty();

  private record Round(double achievedPerSecond, SenderCost sender) {}

  /** Times a record by its stamp, which is the time at which it was due. */
  private record DueTimes(IntervalLoop loop) implements Receipts {
    @Override
    public long stamp(long index, long number) {
      return index;
    }

    @Override
    public void received(byte[] payload, long nowNs) {
      loop.received(ByteBuffer.wrap(payload).getLong(), nowNs);
    }
  }

  LongLoad(Setup setup) {
    this.setup = setup;
    this.loadSpec = setup.loadSpec();
    this.clients = setup.clients();
    int count = Loads.rounds(loadSpec);
    long wanted = Math.min(Timeline.POINTS_MAX, loadSpec.measured().toSeconds());
    this.intervalsPerRound = (int) Math.max(1, Math.max(INTERVALS_MIN, wanted) / count);
    this.watch = new LoadWatch(setup.cluster(), clients.topic(), false);
    this.acks = new AckedSpans(Loads.appends(loadSpec) / count);
    this.audit = new LoadAudit(setup.cluster(), clients, setup.cell(), acks);
    this.log = new IntervalLogBuffer(setup.deadline());
    this.timeline = new TimelineRecorder(setup.cell(), loadSpec, 1, intervalsPerRound * count);
  }

  @Override
  public LoadWatch watch() {
    return watch;
  }

  @Override
  public WarmUpLoad warmUp() {
    return new WarmUpLoad(
        "open loop",
        length -> {
          Histogram times = unrecorded(Duration.ZERO, length);
          return new WarmUpLoad.Sample(times.getTotalCount(), times.getValueAtPercentile(50));
        });
  }

  @Override
  public Histogram sample(Duration length) throws InterruptedException {
    try (LoadAudit.Round audited = audit.begin()) {
      Histogram times = unrecorded(loadSpec.warmUp(), length);
      audit.keep(audited.finish());
      return times;
    }
  }

  private Histogram unrecorded(Duration leadIn, Duration length) throws InterruptedException {
    Histogram times = LoadInterval.histogram();
    try (IntervalLoop loop = loop(leadIn, length, 1, false)) {
      loop.start();
      var unused = loop.advance(Long.MAX_VALUE, interval -> times.add(interval.committed()));
    }
    return times;
  }

  private IntervalLoop loop(Duration leadIn, Duration length, int intervals, boolean isReceived) {
    return new IntervalLoop(
        new IntervalLoop.Plan(
            Loads.groups(loadSpec, setup.seed() + rounds.size()),
            Loads.group(loadSpec),
            leadIn,
            length,
            intervals,
            setup.deadline(),
            isReceived),
        setup.operation(),
        LoadClock.system());
  }

  @Override
  public void round() throws IOException, InterruptedException {
    clients.awaitConsumers(setup.deadline());
    if (rounds.isEmpty()) {
      watch.beforeFirstRound();
      log.begin(System.currentTimeMillis());
    }
    Duration leadIn = loadSpec.warmUp().dividedBy(Loads.rounds(loadSpec));
    boolean hasConsumers = clients.layout().consumers() > 0;
    try (LoadAudit.Round audited = audit.begin();
        IntervalLoop loop = loop(leadIn, roundLength(), intervalsPerRound, hasConsumers)) {
      clients.reportTo(new DueTimes(loop));
      measure(loop, leadIn.toNanos());
      rounds.add(new Round(loop.achievedPerSecond(), loop.senderCost()));
      sent += loop.sent();
      firstError = firstError.or(loop::firstError);
      refusal = loop.refusal();
      audit.keep(audited.finish());
    } finally {
      clients.reportTo(ReceiveTimes.NONE);
    }
    ClusterWarmUp.requireAllNodes(setup.cluster());
    check();
  }

  private Duration roundLength() {
    return loadSpec.measured().dividedBy(Loads.rounds(loadSpec));
  }

  private void measure(IntervalLoop loop, long leadInNs) throws IOException, InterruptedException {
    boolean isLeadInShort = leadInNs < WATCH_AHEAD_NS;
    if (!isLeadInShort) {
      loop.start();
      var unused = loop.advance(leadInNs - WATCH_AHEAD_NS, this::keep);
    }
    EventWatch events = new EventWatch(setup.cluster(), watch.jvms());
    watch.start();
    long unwatched = loop.sent();
    if (isLeadInShort) {
      loop.start();
    }
    boolean continues = true;
    for (long fromNs = 0; continues; fromNs += TimelineRecorder.PERIOD_NS) {
      long untilNs = fromNs + TimelineRecorder.PERIOD_NS;
      continues = loop.advance(leadInNs + untilNs, this::keep);
      if (continues) {
        // A load must not go on for hours after a node was lost.
        ClusterWarmUp.requireAllNodes(setup.cluster());
      } else {
        watch.count(watch.end(), loop.sent() - unwatched);
      }
      timeline.add(rounds.size(), fromNs, untilNs, events.next());
    }
  }

  private synchronized void keep(LoadInterval interval) {
    log.add(interval);
    refused.add(interval.refused());
  }

  private LoadFinding.Audit check() throws InterruptedException {
    LoadFinding.Audit now = audit.readBack();
    LoadFinding.Audit before = checked;
    LoadFinding.Audit all =
        before == null
            ? now
            : new LoadFinding.Audit(
                ReadBack.sum(before.records(), now.records()), now.dropouts(), List.of());
    checked = all;
    return all;
  }

  @Override
  public long sent() {
    return sent;
  }

  @Override
  public boolean hasEnded() {
    return true;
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
    acks.end();
    return check();
  }

  @Override
  public Optional<LoadFinding> store(Storage storage) throws IOException {
    return log.isEmpty() ? Optional.empty() : Optional.of(store(storage, false));
  }

  @Override
  public LoadFinding finish(Storage storage, LoadWatch.Place pauseLogs) throws IOException {
    return store(storage, true);
  }

  private synchronized LoadFinding store(Storage storage, boolean isComplete) throws IOException {
    Path file = storage.files().file(storage.name() + IntervalTimes.EXTENSION);
    log.write(file);
    IntervalTimes appends = IntervalTimes.appends(file);
    Timeline drawn = timeline.of(appends, refused, setup.deadline());
    Files.writeString(
        storage.files().file(storage.name() + Timeline.EXTENSION), RunFiles.writeCompact(drawn));
    LongFindings findings =
        new LongFindings(loadSpec, setup.deadline(), storage.slicing(), intervalsPerRound);
    LoadFinding received =
        clients.layout().consumers() == 0 ? null : findings.of(IntervalTimes.receipts(file));
    if (!isComplete) {
      return findings.of(appends, LoadFindings.Beside.onlyConsumers(received), checked);
    }
    LoadConditions conditions =
        watch.conditions(
            SenderCosts.sum(rounds.stream().map(Round::sender).toList()),
            watch.jvms().stream().map(node -> drawn.pauses(node.toString())).toList());
    return findings.of(
        appends,
        rounds.stream().mapToDouble(Round::achievedPerSecond).toArray(),
        new LoadFindings.Beside(conditions, watch.cpu(), received));
  }
}

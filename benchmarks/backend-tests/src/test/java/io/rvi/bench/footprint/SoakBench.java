package io.rvi.bench.footprint;

import io.rvi.bench.history.Payloads;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.load.Outcome;
import io.rvi.spi.SettingType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Shows whether heap use, disk use and latency stay constant under retention. All backends run at
 * the same time, each on three node processes with the default heap. Each gets an open loop of
 * 10,000 records a second, with 100-byte records and without fsync. Heap and disk use are the
 * maximum over the nodes.
 *
 * <p>Arguments: {@code DIRECTORY LENGTH PERIOD RETENTION BACKEND[,key=value]...}, such as {@code
 * soak.tmp 30min 5min 64MiB isr raft}. The exit code is 1 if a check fails.
 *
 * <p>Measuring a heap takes a full collection. Appends that overlap one, or follow it closely, are
 * counted but not timed.
 */
final class SoakBench {
  private static final int NODES = 3;
  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1) / 10_000;
  private static final Payloads RECORDS = new Payloads(100, 1);
  private static final int IN_FLIGHT_MAX = 200_000;
  private static final int HEAP_SAMPLES_MAX = 10;
  private static final long HEAP_EVERY_MIN_NS = TimeUnit.SECONDS.toNanos(15);
  private static final long DISK_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * The number of warm-up records. They are sent in a closed loop, because cold JVMs would fall
   * behind a fixed rate and refuse appends.
   */
  private static final int WARM_UP_RECORDS = 100_000;

  /**
   * How long appends are not timed after a full collection, so that the backlog from the pause can
   * drain.
   */
  private static final long RECOVERY_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Settings that keep the leader in place. A full collection must not cause a failover, and a new
   * leader would run code that is not compiled yet.
   */
  private static final Map<String, String> CALM =
      Map.of("failureDetection", "3s", "leader.imbalance.check.interval", "0ms");

  private record Subject(RetainingCluster under, List<SoakPeriod> periods) {}

  private final List<Subject> subjects;
  private final long periodNs;
  private final int periods;
  private final long startNs = System.nanoTime();

  /**
   * An append is timed only if it was due at this time or later. While heaps are being sampled,
   * this time is in the future.
   */
  private volatile long undisturbedFromNs;

  private boolean hasLostNode;

  private SoakBench(List<Subject> subjects, long periodNs, int periods) {
    this.subjects = subjects;
    this.periodNs = periodNs;
    this.periods = periods;
  }

  public static void main(String[] args) throws Exception {
    if (args.length < 5) {
      throw new IllegalArgumentException(
          "expected DIRECTORY LENGTH PERIOD RETENTION BACKEND[,key=value]...");
    }
    long lengthNs = SettingType.DURATION.parse(args[1]).toNanos();
    long periodNs = SettingType.DURATION.parse(args[2]).toNanos();
    if (periodNs < RECOVERY_NS || lengthNs % periodNs != 0 || lengthNs / periodNs < 3) {
      throw new IllegalArgumentException("LENGTH must be three or more PERIODs of at least 1s");
    }
    int periods = Math.toIntExact(lengthNs / periodNs);
    boolean holds;
    try (Lab lab = Lab.open(Path.of(args[0]))) {
      List<Subject> subjects = new ArrayList<>();
      for (String name : List.of(args).subList(4, args.length)) {
        subjects.add(
            new Subject(
                RetainingCluster.start(lab, name, NODES, args[3], CALM),
                Stream.generate(SoakPeriod::new).limit(periods).toList()));
      }
      subjects.forEach(subject -> subject.under().fill(RECORDS, WARM_UP_RECORDS));
      holds = new SoakBench(subjects, periodNs, periods).run();
    }
    System.exit(holds ? 0 : 1);
  }

  private boolean run() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(subjects.size() + 1);
    try {
      List<Future<?>> tasks = new ArrayList<>();
      subjects.forEach(subject -> tasks.add(threads.submit(() -> send(subject))));
      tasks.add(threads.submit(this::sampleDisks));
      System.out.println(SoakPeriod.HEADER);
      SplittableRandom random = new SplittableRandom(1);
      for (int period = 0; period < periods; period++) {
        sampleHeaps(period, random);
        awaitTime((period + 1) * periodNs + RECOVERY_NS);
        for (Subject subject : subjects) {
          long seconds = TimeUnit.NANOSECONDS.toSeconds((period + 1) * periodNs);
          System.out.println(
              subject.periods().get(period).row(seconds) + "  " + subject.under().name());
        }
      }
      for (Future<?> task : tasks) {
        task.get();
      }
    } finally {
      threads.shutdownNow();
    }
    return judge();
  }

  private boolean judge() throws Exception {
    boolean holds = !hasLostNode;
    for (Subject subject : subjects) {
      long start = subject.under().log().startOffset().get();
      System.out.println(subject.under().name() + ", whose log now starts at offset " + start);
      for (SoakPeriod.Check check : SoakPeriod.checks(subject.periods(), appends())) {
        System.out.println("  " + check);
        holds &= check.holds();
      }
    }
    return holds;
  }

  private long appends() {
    return periods * periodNs / INTERVAL_NS;
  }

  /**
   * Sends appends at a fixed rate. This does not use {@code OpenLoop}, which keeps the times of
   * every append and could therefore run for only a few minutes at this rate.
   */
  private void send(Subject subject) {
    AtomicBoolean hasFailed = new AtomicBoolean();
    Semaphore room = new Semaphore(IN_FLIGHT_MAX);
    for (long index = 0; index < appends() && awaitTime(index * INTERVAL_NS); index++) {
      long dueNs = index * INTERVAL_NS;
      SoakPeriod period = subject.periods().get((int) (dueNs / periodNs));
      if (!room.tryAcquire()) {
        period.ended(Outcome.OVERFLOWED);
        continue;
      }
      var unused =
          subject
              .under()
              .log()
              .append(RECORDS.stamped(index))
              .whenComplete(
                  (appended, failure) -> {
                    if (failure == null && dueNs >= undisturbedFromNs) {
                      period.latency(elapsedNs() - dueNs);
                    }
                    if (failure != null && !hasFailed.getAndSet(true)) {
                      System.out.println(subject.under().name() + " first fails with " + failure);
                    }
                    period.ended(Outcome.of(failure));
                    room.release();
                  });
    }
    room.acquireUninterruptibly(
        IN_FLIGHT_MAX); // This wait is bounded, because every append ends by its deadline.
  }

  private void sampleDisks() {
    for (long dueNs = 0; dueNs < periods * periodNs && awaitTime(dueNs); dueNs += DISK_EVERY_NS) {
      for (Subject subject : subjects) {
        subject.periods().get((int) (dueNs / periodNs)).disk(subject.under().diskBytes());
      }
    }
  }

  /**
   * Samples the heaps during one period. Each sample is taken at a random time within its part of
   * the period, so that the samples cannot stay in phase with a sawtooth in heap use.
   */
  private void sampleHeaps(int period, SplittableRandom random) throws Exception {
    long samples = Math.max(1, Math.min(HEAP_SAMPLES_MAX, periodNs / HEAP_EVERY_MIN_NS));
    long shareNs = periodNs / samples;
    for (int sample = 0; sample < samples; sample++) {
      awaitTime(period * periodNs + sample * shareNs + random.nextLong(shareNs * 3 / 4));
      undisturbedFromNs = Long.MAX_VALUE;
      for (Subject subject : subjects) {
        try {
          subject.periods().get(period).heap(subject.under().liveHeapBytes());
        } catch (IOException | NoSuchElementException e) {
          // Report the failure, and continue with the other clusters.
          System.out.println(
              "FAILED  a node of " + subject.under().name() + " is gone or hung: " + e);
          hasLostNode = true;
        }
      }
      undisturbedFromNs = elapsedNs() + RECOVERY_NS;
    }
  }

  /** Waits until the given time, and returns false if the thread is interrupted. */
  private boolean awaitTime(long dueNs) {
    while (elapsedNs() < dueNs && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(dueNs - elapsedNs());
    }
    return !Thread.currentThread().isInterrupted();
  }

  private long elapsedNs() {
    return System.nanoTime() - startNs;
  }
}

package io.rvi.bench.trial;

import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.finding.SlowFinding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects the lists of {@link Findings} during a run. One thread adds to them, and any thread may
 * take a snapshot.
 */
public final class FindingsLog {
  public final List<CellFinding> cells = new CopyOnWriteArrayList<>();
  public final List<BaselineFinding> baselines = new CopyOnWriteArrayList<>();
  public final List<OutageFinding> outages = new CopyOnWriteArrayList<>();
  public final List<DurabilityFinding> durability = new CopyOnWriteArrayList<>();
  public final List<SlowFinding> slow = new CopyOnWriteArrayList<>();
  public final List<RateFinding> rate = new CopyOnWriteArrayList<>();

  private final List<Unfinished> unfinished = new CopyOnWriteArrayList<>();

  /** Returns the findings that were added or replaced since a snapshot. */
  public Findings since(Findings before) {
    return new Findings(
        changed(before.cells(), cells),
        changed(before.baselines(), baselines),
        changed(before.outages(), outages),
        changed(before.durability(), durability),
        changed(before.slow(), slow),
        changed(before.rate(), rate),
        false);
  }

  /** A measurement that can be stored before it has ended. */
  public interface Unfinished {
    /** Writes its raw files, and returns its finding so far. Any thread may call this. */
    CellFinding keep() throws IOException;
  }

  /** Registers a running measurement, and returns the action that withdraws it. */
  public Runnable whileUnfinished(Unfinished measurement) {
    unfinished.add(measurement);
    return () -> unfinished.remove(measurement);
  }

  /** Stores the running measurements, and returns the findings of those that have any. */
  public List<CellFinding> keepUnfinished() throws IOException {
    List<CellFinding> kept = new ArrayList<>();
    for (Unfinished one : unfinished) {
      kept.add(one.keep());
    }
    kept.removeIf(found -> found.load() == null);
    return kept;
  }

  private static <T> List<T> changed(List<T> before, List<T> now) {
    return IntStream.range(0, now.size())
        .filter(i -> i >= before.size() || !before.get(i).equals(now.get(i)))
        .mapToObj(now::get)
        .toList();
  }

  /** Adds the findings that {@link #since} returned in an earlier process. */
  public void restore(Findings added) {
    for (CellFinding found : added.cells()) {
      int at = indexOf(found);
      if (at < 0) {
        cells.add(found);
      } else {
        cells.set(at, found);
      }
    }
    baselines.addAll(added.baselines());
    outages.addAll(added.outages());
    durability.addAll(added.durability());
    slow.addAll(added.slow());
    rate.addAll(added.rate());
  }

  private int indexOf(CellFinding found) {
    return IntStream.range(0, cells.size())
        .filter(
            i -> cells.get(i).cell().equals(found.cell()) && cells.get(i).fork() == found.fork())
        .findFirst()
        .orElse(-1);
  }

  /** Returns the findings so far. */
  public Findings snapshot(boolean complete) {
    return new Findings(cells, baselines, outages, durability, slow, rate, complete);
  }

  /**
   * Adds a cell's finding, or merges it into the earlier finding of the same repetition. A
   * repetition's load and crashes may run as separate steps.
   */
  public void add(CellFinding later) {
    int at = indexOf(later);
    if (at < 0) {
      cells.add(later);
      return;
    }
    CellFinding earlier = cells.get(at);
    String failure =
        Stream.of(earlier, later)
            .map(CellFinding::failure)
            .filter(Objects::nonNull)
            .distinct()
            .reduce((first, second) -> first + "; " + second)
            .orElse(null);
    cells.set(
        at,
        new CellFinding(
            later.cell(),
            later.fork(),
            later.load() == null ? earlier.load() : later.load(),
            later.crash() == null ? earlier.crash() : later.crash(),
            later.loss() == null ? earlier.loss() : later.loss(),
            failure,
            later.highRateLoad() == null ? earlier.highRateLoad() : later.highRateLoad()));
  }

  /** Whether any of these findings records a failure. */
  public static boolean hasFailure(Findings found) {
    return Stream.of(
            found.cells().stream().map(one -> one.failure() != null),
                found.baselines().stream().map(one -> one.failure() != null),
            found.outages().stream().map(one -> one.failure() != null),
                found.durability().stream().map(one -> one.failure() != null),
            found.slow().stream().map(one -> one.failure() != null),
                found.rate().stream().map(one -> one.failure() != null))
        .flatMap(failed -> failed)
        .anyMatch(failed -> failed);
  }
}

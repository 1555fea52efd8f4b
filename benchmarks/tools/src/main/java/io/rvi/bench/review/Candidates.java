package io.rvi.bench.review;

import io.rvi.api.Flush;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.predict.Deployment;
import io.rvi.spi.Setting;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The designs among which a review chooses. What the reader's file leaves open is derived from the
 * failures to survive.
 *
 * @param path the file as the reader named it; empty if there is none
 * @param overridden the keys that options override
 */
public record Candidates(Deployment file, String path, Set<String> overridden) {
  public static final Candidates ANY = new Candidates(Deployment.UNKNOWN, "", Set.of());

  /** Refuses a flush class that a review cannot honour. */
  public Candidates {
    overridden = Set.copyOf(overridden);
    List<Flush> flushes = file.value(RunKeys.FLUSH).orElse(List.of(Flush.GROUP));
    boolean hasRaft = file.includes(Family.RAFT.key);
    if (flushes.contains(Flush.EACH) && (hasRaft || file.includes(Family.ISR.key))) {
      throw file.refusal(
          RunKeys.FLUSH, "a review gives each backend its cheapest fsync; write group for each");
    }
    int most = file.value(RunKeys.REPLICAS).map(Collections::max).orElse(Integer.MAX_VALUE);
    if (file.minInSync().stream().anyMatch(copies -> copies > most)) {
      throw file.refusal(
          RunKeys.REPLICAS, "no count reaches min.insync.replicas; add one or lower that key");
    }
    if (hasRaft && flushes.equals(List.of(Flush.NONE))) {
      throw file.refusal(
          RunKeys.FLUSH, "Raft is safe only with fsync; write [group, none] to let ISR do without");
    }
  }

  boolean includes(Cell cell) {
    return file.includes(cell.backend());
  }

  /** The value that the file gives a key, unless an option overrides it. */
  Optional<String> text(Setting<String> key) {
    return file.value(key).filter(any -> !overridden.contains(key.key()));
  }

  /** The backend that stands for a protocol. */
  String backend(Family family) {
    return file.includes(family.product) ? family.product : family.key;
  }

  /**
   * Returns the smallest candidate of each protocol that survives the failures. If none does, the
   * largest stands in, so that the review can rule it out.
   */
  List<Sizing> chosen(Survival wanted) {
    return Stream.of(Family.values()).flatMap(family -> chosen(family, wanted).stream()).toList();
  }

  Optional<Sizing> chosen(Family family, Survival wanted) {
    List<Sizing> all = all(family, wanted);
    return all.stream()
        .filter(one -> one.survives(wanted))
        .findFirst()
        .or(() -> all.stream().reduce((smaller, larger) -> larger));
  }

  /** Returns every candidate, by protocol and then by size. */
  List<Sizing> all(Survival wanted) {
    return Stream.of(Family.values()).flatMap(family -> all(family, wanted).stream()).toList();
  }

  private List<Sizing> all(Family family, Survival wanted) {
    return Sizing.smallest(family.protocol, wanted)
        .filter(any -> file.includes(family.protocol))
        .map(least -> family == Family.RAFT ? ofRaft(least) : ofIsr(least, wanted))
        .orElse(List.of());
  }

  private Optional<List<Integer>> replicas() {
    return file.value(RunKeys.REPLICAS).map(counts -> counts.stream().sorted().toList());
  }

  private List<Sizing> ofRaft(Sizing least) {
    return replicas().orElse(List.of(least.replicas())).stream()
        .map(count -> new Sizing(least.protocol(), count, count / 2 + 1, true, 0))
        .toList();
  }

  private List<Sizing> ofIsr(Sizing least, Survival wanted) {
    List<Flush> flushes = file.value(RunKeys.FLUSH).orElse(List.of(Flush.values()));
    boolean fsync =
        !flushes.contains(Flush.NONE) || (least.fsync() && !flushes.equals(List.of(Flush.NONE)));
    List<Integer> minInSync = file.minInSync();
    return replicas().orElseGet(() -> List.of(replicasFor(minInSync, least, wanted))).stream()
        .flatMap(
            count ->
                (minInSync.isEmpty()
                        ? Stream.of(Math.min(count, wanted.destroyed(count) + 1))
                        : minInSync.stream().filter(copies -> copies <= count))
                    .map(
                        copies ->
                            new Sizing(
                                least.protocol(), count, copies, fsync, least.coordinators())))
        .toList();
  }

  /** A min ISR above the necessary one takes more replicas to keep writing. */
  private static int replicasFor(List<Integer> minInSync, Sizing least, Survival wanted) {
    int copies = minInSync.isEmpty() ? least.copies() : minInSync.get(0);
    return IntStream.iterate(least.replicas(), count -> count + 1)
        .filter(count -> count - wanted.down(count) >= copies)
        .findFirst()
        .orElseThrow();
  }
}

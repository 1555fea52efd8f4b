package io.rvi.bench.report;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.CellName;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Replication;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.ReplicationProtocol;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a figure was measured on: a cell of the run, or an existing cluster.
 *
 * @param backend the name of the backend, or of the existing cluster
 * @param replicas the replica count; 0 for an existing cluster, of which only the name is known
 * @param minInSync the min ISR; 0 if the backend has no such setting
 * @param row the design's row in the decision table; null if there is no stored table
 * @param declared the backend's protocol and traits; null if they are not known
 */
record Design(
    String cell,
    String backend,
    int replicas,
    int minInSync,
    Flush flush,
    int recordBytes,
    @Nullable Row row,
    Cell.@Nullable Declaration declared) {
  static final Comparator<Design> ORDER =
      Comparator.comparing(Design::backend)
          .thenComparingInt(Design::recordBytes)
          .thenComparing(Design::flush)
          .thenComparingInt(Design::minInSync)
          .thenComparingInt(Design::replicas);

  private static final Map<String, String> RATIS =
      Map.of("raft", "modified Ratis", "ratis", "unmodified");

  static Design of(Row row, Cell.@Nullable Declaration declared) {
    boolean usesInSyncSet =
        declared != null && declared.protocol() == ReplicationProtocol.IN_SYNC_SET;
    int least = CellName.of(row).minInSync();
    return new Design(
        row.cell(),
        row.backend(),
        row.replicas(),
        usesInSyncSet || least > 1 ? least : 0,
        CommonSettings.FLUSH.parse(row.flush()),
        row.recordBytes(),
        row,
        declared);
  }

  static Design of(Cell cell) {
    boolean hasMinimum =
        cell.declaration().protocol() == ReplicationProtocol.IN_SYNC_SET || cell.minInSync() > 1;
    return new Design(
        cell.name(),
        cell.backend(),
        cell.replicas(),
        hasMinimum ? cell.minInSync() : 0,
        cell.flush(),
        cell.recordBytes(),
        null,
        cell.declaration());
  }

  static Design existing(String name) {
    return new Design(name, name, 0, 0, Flush.NONE, 0, null, null);
  }

  boolean waitsForAll() {
    return minInSync > 0;
  }

  /** The baseline with the same acknowledgement rule as this design. */
  BaselineSpec baseline() {
    return baseline(waitsForAll() ? Replication.IN_SYNC_SET : Replication.MAJORITY);
  }

  BaselineSpec baseline(Replication rule) {
    return BaselineSpecs.of(rule, replicas, flush, recordBytes);
  }

  /** The replica count in words, such as {@code 3 replicas}. */
  String size() {
    return replicas == 0 ? "" : Figures.count(replicas, "replica", "replicas");
  }

  /** The design's full name, such as {@code isr (3 replicas, min ISR 2, without fsync)}. */
  String fullName(List<Design> all) {
    return replicas == 0
        ? backend
        : backend
            + " ("
            + ConditionsText.join(size(), minIsr(List.of(this)), fsync(), bytes(all))
            + ")";
  }

  /**
   * Returns a name that distinguishes this design from the others. The name omits the replica
   * count.
   */
  String name(List<Design> all) {
    return ConditionsText.join(backend, minIsr(all), storage(all));
  }

  /**
   * Returns the name. It warns of a majority protocol without fsync, and tells the two builds of
   * Ratis apart if both are among the designs. If one heading names its fsync setting, all do, or
   * the others would seem to have a different one.
   */
  String heading(List<Design> all) {
    boolean hasBoth = all.stream().map(Design::backend).toList().containsAll(RATIS.keySet());
    String name =
        all.stream().anyMatch(one -> one.isUnsafe() || one.syncsEachInstead())
            ? ConditionsText.join(
                backend,
                minIsr(all),
                fsync() + (isUnsafe() ? " (can lose records)" : ""),
                bytes(all))
            : name(all);
    return ConditionsText.join(name, hasBoth ? RATIS.getOrDefault(backend, "") : "");
  }

  private boolean isUnsafe() {
    return flush == Flush.NONE
        && declared != null
        && declared.protocol() == ReplicationProtocol.MAJORITY;
  }

  private boolean syncsEachInstead() {
    return flush == Flush.GROUP
        && declared != null
        && declared.traits().contains(Cell.Trait.NO_GROUP_COMMIT);
  }

  private String fsync() {
    return Figures.flush(flush) + (syncsEachInstead() ? " (per request)" : "");
  }

  /** Describes the flush class and the record size, each only if the run's conditions do not. */
  String storage(List<Design> all) {
    return ConditionsText.join(
        varies(all, Design::flush) || syncsEachInstead() ? fsync() : "", bytes(all));
  }

  private String bytes(List<Design> all) {
    return varies(all, Design::recordBytes) ? recordBytes + " B" : "";
  }

  /**
   * Describes the min ISR. If the min ISR is a majority at every replica count, it is called "min
   * ISR majority", so that the designs for all those counts share one column.
   */
  String minIsr(List<Design> all) {
    List<Design> raised =
        all.stream().filter(one -> one.backend.equals(backend) && one.minInSync > 1).toList();
    if (minInSync > 1
        && varies(raised, Design::minInSync)
        && raised.stream().allMatch(one -> one.minInSync == one.replicas / 2 + 1)) {
      return "min ISR majority";
    }
    return minInSync == 0 ? "" : "min ISR " + minInSync;
  }

  static boolean varies(List<Design> all, Function<Design, Object> setting) {
    return all.stream().map(setting).distinct().count() > 1;
  }
}

package io.rvi.bench.internal.documents.report;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.figures.description.CellName;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.stored.plan.BaselineSpecs;
import io.rvi.bench.load.floor.FloorSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.ReplicationProtocol;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a figure was measured on: a cell of the run, or an existing cluster.
 *
 * @param backend for an existing cluster, its name
 * @param replicas 0 for an existing cluster, of which only the name is known
 * @param minInSync 0 if the backend has no such setting
 * @param row null where there is no stored table
 */
record Design(
    String cell,
    String backend,
    int replicas,
    int minInSync,
    Flush flush,
    int recordBytes,
    @Nullable Row row) {
  static final Comparator<Design> ORDER =
      Comparator.comparing(Design::backend)
          .thenComparingInt(Design::recordBytes)
          .thenComparing(Design::flush)
          .thenComparingInt(Design::minInSync)
          .thenComparingInt(Design::replicas);

  static Design of(Row row, boolean usesInSyncSet) {
    int least = CellName.of(row).minInSync();
    return new Design(
        row.cell(),
        row.backend(),
        row.replicas(),
        usesInSyncSet || least > 1 ? least : 0,
        CommonSettings.FLUSH.parse(row.flush()),
        row.recordBytes(),
        row);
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
        null);
  }

  static Design existing(String name) {
    return new Design(name, name, 0, 0, Flush.NONE, 0, null);
  }

  boolean waitsForAll() {
    return minInSync > 0;
  }

  /** The baseline that has its acknowledgement rule. */
  FloorSpec baseline() {
    return baseline(waitsForAll() ? Replication.IN_SYNC_SET : Replication.MAJORITY);
  }

  FloorSpec baseline(Replication rule) {
    return BaselineSpecs.of(rule, replicas, flush, recordBytes);
  }

  /** Such as {@code 3 replicas}. */
  String size() {
    return replicas == 0 ? "" : Figures.count(replicas, "replica", "replicas");
  }

  /** Such as {@code isr (3 replicas, min ISR 2, without fsync)}. */
  String fullName(List<Design> all) {
    return replicas == 0
        ? backend
        : backend
            + " ("
            + ConditionsText.join(size(), minIsr(List.of(this)), Figures.flush(flush), bytes(all))
            + ")";
  }

  /** What distinguishes it from the other designs, apart from the replica count. */
  String name(List<Design> all) {
    return ConditionsText.join(backend, minIsr(all), storage(all));
  }

  /** Its flush class and record size, each only if it varies. */
  String storage(List<Design> all) {
    return ConditionsText.join(varies(all, Design::flush) ? Figures.flush(flush) : "", bytes(all));
  }

  private String bytes(List<Design> all) {
    return varies(all, Design::recordBytes) ? recordBytes + " B" : "";
  }

  /** A minimum that follows the replica count has one name, so that it gets one column. */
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

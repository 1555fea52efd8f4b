package io.rvi.bench.finding;

import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives marks (warnings about a measurement) from the audits of a load. An audit checks that all
 * replicas took part in the load and that its records were kept. A load that was not audited gets
 * none of these marks.
 */
public final class AuditMarks {
  private AuditMarks() {}

  /** The warnings of a finding's latency and throughput loads. */
  public static List<Warning> warnings(LoadFinding load) {
    return Stream.concat(
            warnings(load.audit(), "the latency load").stream(),
            warnings(load.throughputAudit(), "the throughput load").stream())
        .toList();
  }

  /** The warnings of one audit; {@code load} names what was audited. */
  public static List<Warning> warnings(LoadFinding.@Nullable Audit audit, String load) {
    if (audit == null) {
      return List.of();
    }
    List<Warning> warnings = new ArrayList<>();
    LoadFinding.Records records = audit.records();
    if (records.lost() > 0) {
      warnings.add(new Warning(Mark.PROMISE_BROKEN, count(records.lost(), records, "lost", load)));
    }
    if (records.unread() > 0) {
      warnings.add(
          new Warning(Mark.NOT_READ_BACK, count(records.unread(), records, "unreadable", load)));
    }
    if (records.expired() > 0 && records.intact() + records.lost() == 0) {
      warnings.add(
          new Warning(Mark.NOT_READ_BACK, "the log had already deleted every record of " + load));
    }
    if (!audit.dropouts().isEmpty()) {
      warnings.add(
          new Warning(
              Mark.REPLICA_DROPPED, String.join(", ", audit.dropouts()) + " during " + load));
    }
    return warnings;
  }

  /**
   * Returns the marks for the audited load's figures. It omits the mark for a violated guarantee,
   * which applies to the whole cell instead.
   */
  public static List<Mark> ofFigures(LoadFinding.@Nullable Audit audit) {
    return warnings(audit, "").stream()
        .map(Warning::mark)
        .filter(mark -> mark != Mark.PROMISE_BROKEN)
        .toList();
  }

  /**
   * Whether an acknowledged record of the latency load or the throughput load is missing or
   * altered.
   */
  public static boolean hasLoss(LoadFinding load) {
    return warnings(load).stream().anyMatch(warning -> warning.mark() == Mark.PROMISE_BROKEN);
  }

  /**
   * Says how many records of these latency loads were checked, or is empty if none has an audit.
   */
  public static Optional<String> checked(List<LoadFinding> loads) {
    List<LoadFinding.Records> all =
        loads.stream()
            .flatMap(load -> Stream.ofNullable(load.audit()))
            .map(LoadFinding.Audit::records)
            .toList();
    long intact = all.stream().mapToLong(LoadFinding.Records::intact).sum();
    long expired = all.stream().mapToLong(LoadFinding.Records::expired).sum();
    String deleted =
        String.format(
            Locale.ROOT, ", and retention had deleted %,d before they were read", expired);
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(
            String.format(Locale.ROOT, "%,d acknowledged records were read back intact", intact)
                + (expired == 0 ? "" : deleted));
  }

  private static String count(long some, LoadFinding.Records of, String state, String load) {
    return String.format(
        Locale.ROOT,
        "%d of %d acknowledged records checked after %s are %s (%s)",
        some,
        of.intact() + of.lost() + of.unread(),
        load,
        state,
        of.detail());
  }
}

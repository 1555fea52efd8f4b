package io.rvi.bench.report;

import io.rvi.bench.plan.Cell;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Gives each protocol the same colour in every report, so that a slide deck can mix charts from
 * different reports.
 */
final class Palette {
  private static final List<ReplicationProtocol> RESERVED =
      List.of(ReplicationProtocol.IN_SYNC_SET, ReplicationProtocol.MAJORITY);

  private Palette() {}

  /** The backends in the order of their colours, with an empty name for a colour left unused. */
  static List<String> of(ReportData data) {
    List<String> order = new ArrayList<>();
    for (ReplicationProtocol protocol : RESERVED) {
      order.add(
          data.declarations().entrySet().stream()
              .filter(entry -> entry.getValue().protocol() == protocol)
              .map(Map.Entry::getKey)
              // Prefer rvi's own backends, so that they keep their colours when other products are
              // present.
              .sorted(
                  Comparator.comparing((String name) -> data.has(name, Cell.Trait.EXTERNAL))
                      .thenComparing(Comparator.naturalOrder()))
              .findFirst()
              .orElse(""));
    }
    List<String> rest = new ArrayList<>(data.backends());
    rest.removeAll(order);
    order.replaceAll(name -> name.isEmpty() && !rest.isEmpty() ? rest.remove(0) : name);
    order.addAll(rest);
    return order;
  }
}

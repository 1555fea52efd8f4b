package io.rvi.bench.report;

import java.util.ArrayList;
import java.util.List;

/**
 * Gives each backend the same colour in every report, so that a slide deck can mix charts from
 * different reports.
 */
final class Palette {
  /** There are only as many colours as these. */
  private static final List<String> RESERVED =
      List.of("isr", "raft", "kafka", "ratis", "etcd", "zookeeper");

  private Palette() {}

  /**
   * The backends in the order of their colours. Any other backend borrows the last colour that the
   * run leaves unused.
   */
  static List<String> of(ReportData data) {
    List<String> order = new ArrayList<>(RESERVED);
    order.replaceAll(name -> data.backends().contains(name) ? name : "");
    for (String backend : data.backends()) {
      if (!order.contains(backend)) {
        int unused = order.lastIndexOf("");
        if (unused < 0) {
          order.add(backend);
        } else {
          order.set(unused, backend);
        }
      }
    }
    return order;
  }
}

package io.rvi.bench.plan;

import io.rvi.bench.plan.Workload.Layout;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import java.util.Map;

/** Helpers for the layout of a load: its partitions, producers and consumers. */
public final class Layouts {
  /**
   * The reason that is given when the baseline, the predictions and the claims about latency do not
   * apply to a layout.
   */
  public static final String SINGLE_ONLY =
      "applies only to one partition with one producer and no consumer";

  /**
   * The suffix of the file that contains a load's end-to-end times. Such a time ends when a
   * consumer receives the record.
   */
  public static final String END_TO_END_FILE = ".end-to-end.csv.gz";

  /** The number of zones that a deployment spans. */
  public static final int ZONES = 3;

  /**
   * The upper limit on appends in flight. At 1,000 appends a second, this many still drain within
   * the default request deadline.
   */
  private static final int IN_FLIGHT_MAX = 8_192;

  /**
   * The configuration keys of a layout, mapped to their values in the default layout, {@code
   * SINGLE}.
   */
  public static final Map<String, String> DEFAULTS =
      Map.of("partitions", "1", "producers", "1", "consumers", "0");

  private Layouts() {}

  /** The layout of a load spec's loads. */
  public static Layout of(LoadSpec loadSpec) {
    return Loads.workload(loadSpec).layout();
  }

  /** Whether a load spec has the default layout. */
  public static boolean isSingle(LoadSpec loadSpec) {
    return of(loadSpec).equals(Layout.SINGLE);
  }

  /**
   * Describes a layout, for example {@code 12 partitions, 2 producers, 1 consumer}. Returns an
   * empty string for the default layout.
   */
  public static String inWords(Layout layout) {
    if (layout.equals(Layout.SINGLE)) {
      return "";
    }
    return count(layout.partitions(), "partition")
        + (", " + count(layout.producers(), "producer"))
        + (layout.consumers() == 0 ? "" : ", " + count(layout.consumers(), "consumer"));
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /**
   * Returns the number of appends that a load at full speed keeps in flight. The number grows with
   * the partitions and producers. Clients batch per partition, so with a fixed total, more
   * partitions would mean smaller batches, and the load would measure that effect. The total is
   * capped to fit into one client's buffer, because all appends can pile up at the slowest
   * producer.
   *
   * @param depth the appends in flight per producer and partition, and the minimum for the total
   */
  public static int inFlight(int depth, Layout layout, Cell cell) {
    Setting<? extends Number> key = CommonSettings.PENDING_BYTES;
    long buffer = key.parse(cell.settings().getOrDefault(key.key(), key.defaultText())).longValue();
    long max = Math.min(IN_FLIGHT_MAX, buffer / 2 / cell.recordBytes());
    long wanted = (long) depth * layout.partitions() * layout.producers();
    return (int) Math.max(depth, Math.min(wanted, max));
  }

  /**
   * Returns the zone of the node, ZooKeeper server or host with this number. These numbers and the
   * zones both start at 1.
   */
  public static int zone(int number) {
    return (number - 1) % ZONES + 1;
  }

  /**
   * Returns the ZooKeeper ensemble size for this many machines: the largest odd number that fits,
   * and at most five.
   */
  public static int zooKeeperServers(int machines) {
    return Math.min(5, machines % 2 == 1 ? machines : machines - 1);
  }
}

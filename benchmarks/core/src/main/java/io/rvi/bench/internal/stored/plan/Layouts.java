package io.rvi.bench.internal.stored.plan;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Workload.Layout;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import java.util.Map;

/** Helpers for the layout of a load: its partitions, producers and consumers. */
public final class Layouts {
  /** Why the baseline, the predictions and the claims about latency do not apply to a layout. */
  public static final String SINGLE_ONLY =
      "applies only to one partition with one producer and no consumer";

  /** The suffix of the file that times a load's operations until a consumer received them. */
  public static final String END_TO_END_FILE = ".end-to-end.csv.gz";

  /** The number of zones that a deployment spans. */
  public static final int ZONES = 3;

  /** At 1,000 appends a second, this many still drain within the default request deadline. */
  private static final int IN_FLIGHT_MAX = 8_192;

  /** The configuration keys of a layout, with the values that stand for {@code SINGLE}. */
  public static final Map<String, String> DEFAULTS =
      Map.of("partitions", "1", "producers", "1", "consumers", "0");

  private Layouts() {}

  /** The layout of a shape's loads. */
  public static Layout of(Shape shape) {
    return Loads.workload(shape).layout();
  }

  /** Whether a shape has the default layout. */
  public static boolean isSingle(Shape shape) {
    return of(shape).equals(Layout.SINGLE);
  }

  /** Such as {@code 12 partitions, 2 producers, 1 consumer}; empty for the default layout. */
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
   * The appends that a load at full speed keeps in flight. Clients batch per partition, so a fixed
   * total would shrink the batches as partitions are added, and measure that instead. All appends
   * can pile up at the slowest producer, so they must fit into one client's buffer.
   *
   * @param depth for each producer and partition; the total is never lower
   */
  public static int inFlight(int depth, Layout layout, Cell cell) {
    Setting<? extends Number> key = CommonSettings.PENDING_BYTES;
    long buffer = key.parse(cell.settings().getOrDefault(key.key(), key.defaultText())).longValue();
    long max = Math.min(IN_FLIGHT_MAX, buffer / 2 / cell.recordBytes());
    long wanted = (long) depth * layout.partitions() * layout.producers();
    return (int) Math.max(depth, Math.min(wanted, max));
  }

  /** The zone of a node, ZooKeeper server or host. All of them are numbered from 1. */
  public static int zone(int number) {
    return (number - 1) % ZONES + 1;
  }

  /** The ensemble that fits on some machines: the largest odd size, and at most five. */
  public static int zooKeeperServers(int machines) {
    return Math.min(5, machines % 2 == 1 ? machines : machines - 1);
  }
}

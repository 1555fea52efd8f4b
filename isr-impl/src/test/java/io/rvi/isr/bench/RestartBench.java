package io.rvi.isr.bench;

import io.rvi.isr.testkit.LocalZooKeeper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * Measures how long a killed node takes to serve again, for several log sizes. The arguments are
 * {@code DIRECTORY STARTS GIB...}. The benchmark writes one partition of each size, each on a
 * separate node. It then kills the nodes one after another during writes, and restarts them. The
 * directory must have room for all partitions at once, and is emptied at the end.
 */
final class RestartBench {
  private static final int TICK_MS = 100;

  private RestartBench() {}

  /** Runs the comparison. */
  public static void main(String[] arguments) throws Exception {
    Path root = Path.of(arguments[0]);
    int starts = Integer.parseInt(arguments[1]);
    List<KilledNode> nodes = new ArrayList<>();
    try (LocalZooKeeper zooKeeper = LocalZooKeeper.start(TICK_MS)) {
      for (String gib : List.of(arguments).subList(2, arguments.length)) {
        KilledNode node = new KilledNode(gib + "GiB", root.resolve(gib), zooKeeper.connectString());
        nodes.add(node);
        node.start();
        node.write(Long.parseLong(gib) << 30);
      }
      for (int start = 1; start <= starts; start++) {
        for (KilledNode node : nodes) {
          node.killAmidWrites();
          print("start %2d of %s", start, node.start());
        }
        Collections.reverse(nodes);
      }
      nodes.sort((a, b) -> Long.compare(a.writtenBytes(), b.writtenBytes()));
      nodes.forEach(node -> print("%s", node.summary(nodes.get(0))));
    } finally {
      for (KilledNode node : nodes) {
        node.close();
      }
    }
    System.exit(0);
  }

  private static void print(String format, Object... arguments) {
    System.out.printf(Locale.ROOT, format + "%n", arguments);
  }
}

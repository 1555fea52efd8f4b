package io.rvi.raft.bench;

import io.rvi.api.NodeId;
import io.rvi.raft.RaftBackend;
import io.rvi.raft.config.RaftSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node process of a benchmark. The arguments are {@code PORTS DIR ID [KEY VALUE]...}. It runs
 * until its standard input ends, and prints its {@link Footprint} for each byte of input.
 */
final class BenchProcess {
  private BenchProcess() {}

  /** Runs a node. */
  public static void main(String[] arguments) throws Exception {
    List<Endpoint> nodes = Arrays.stream(arguments[0].split(",", -1)).map(Endpoint::parse).toList();
    int id = Integer.parseInt(arguments[2]);
    Map<String, String> settings = new TreeMap<>();
    for (int i = 3; i < arguments.length; i += 2) {
      settings.put(arguments[i], arguments[i + 1]);
    }
    var unused =
        new RaftBackend()
            .startNode(
                new NodeSpec(
                    "bench",
                    new NodeId(id),
                    nodes.get(id - 1),
                    byId(nodes),
                    Path.of(arguments[1]),
                    Map.of(),
                    Settings.resolve(RaftSettings.all(), settings)));
    System.out.println("ready");
    while (System.in.read() >= 0) {
      System.out.println(Footprint.now().encode());
    }
    Runtime.getRuntime().halt(0);
  }

  static Map<NodeId, Endpoint> byId(List<Endpoint> nodes) {
    Map<NodeId, Endpoint> byId = new TreeMap<>();
    for (int i = 0; i < nodes.size(); i++) {
      byId.put(new NodeId(i + 1), nodes.get(i));
    }
    return byId;
  }
}

import io.rvi.api.*;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.*;
import io.rvi.bench.link.*;
import java.nio.file.Path;
import java.util.Map;

public class Faults {
  public static void main(String[] args) throws Exception {
    ClusterSpec spec = ClusterSpec.of(args[0], 3, Topology.PROCESSES).withWiring(Wiring.PROXIED);
    try (Lab lab = Lab.open(Path.of("rvi-lab"));
        Cluster cluster = lab.start(spec);
        LogClient client = cluster.connect("app", Map.of("request.deadline", "60s"))) {
      client.createTopic("orders", 1, 3).join();
      ReplicatedLog log = client.open("orders", 0);
      append(log, "healthy");
      NodeId leader = cluster.leader("orders", 0).orElseThrow();
      NodeId follower = cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
      Party from = Party.node(leader);
      Party to = Party.node(follower);

      Links links = cluster.links().orElseThrow();
      links.shape(from, to, LinkShape.delayed(Delay.parse("20ms"))); // one direction
      append(log, "delayed");
      links.cut(from, to, CutStyle.SILENCE);
      append(log, "cut");
      links.healAll();

      cluster.pause(follower); // SIGSTOP
      append(log, "paused");
      cluster.resume(follower);

      cluster.kill(follower); // SIGKILL; stop() shuts a node down gracefully
      append(log, "crashed");
      cluster.start(follower); // with the data that it had
      append(log, "restarted");
    }
  }

  static void append(ReplicatedLog log, String state) {
    System.out.println(state + ": offset " + log.append(state.getBytes()).join().offset());
  }
}

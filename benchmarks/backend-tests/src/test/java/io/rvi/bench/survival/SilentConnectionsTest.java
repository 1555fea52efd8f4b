package io.rvi.bench.survival;

import static io.rvi.bench.survival.Scene.N1;
import static io.rvi.bench.survival.Scene.N2;
import static io.rvi.bench.survival.Scene.N3;
import static io.rvi.bench.survival.Scene.SPEC;
import static io.rvi.bench.survival.Scene.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.link.CutStyle;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.Firewall;
import io.rvi.bench.link.Link;
import io.rvi.bench.link.LinkShape;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that Raft nodes and clients replace connections that a firewall has forgotten, and keep
 * those that are only slow.
 */
@Tag("clusters")
class SilentConnectionsTest {
  private static final int MIB = 1 << 20;

  /** A record of 1 MiB takes longer on this link than any timeout but the deadline. */
  private static final LinkShape SLOW = new LinkShape(Delay.NONE, 150_000);

  private Scene scene;

  @BeforeEach
  void startCluster(@TempDir Path directory) throws Exception {
    scene = new Scene(directory, SPEC.withWiring(Wiring.PROXIED), 1);
  }

  @AfterEach
  void stopCluster() {
    scene.close();
  }

  @Test
  void shouldResumeAfterEveryConnectionHasDied() throws Exception {
    for (NodeId leader : List.of(N2, N3, N1)) { // This opens the connections of every pair.
      scene.leadFrom(leader);
      appendAndRead();
    }

    List<Party> parties = scene.links().parties();
    for (Party dialer : parties) {
      for (Party target : parties) {
        scene.links().link(dialer, target).ifPresent(link -> Firewall.forget(link, any -> true));
      }
    }

    appendAndRead();
    for (NodeId node : scene.cluster.nodes()) {
      scene.awaitRecords(node, 4);
    }
    assertThat(scene.cluster.status(N1).detail())
        .contains("a connection to n2 at ", "a connection to n3 at ");
  }

  @Test
  void shouldResumeWhicheverConnectionToTheOnlyFollowerOrTheLeaderDies() throws Exception {
    scene.cluster.stop(N3);
    for (Party dialer : List.of(Party.node(N1), Party.client("client"))) {
      Party target = Party.node(dialer.kind() == Party.Kind.NODE ? N2 : N1);
      Link link = scene.links().link(dialer, target).orElseThrow();
      appendAndRead();
      int connections = Firewall.forget(link, none -> false);
      assertThat(connections).isGreaterThanOrEqualTo(2);
      for (int which = 0; which < connections; which++) {
        scene.leadFrom(N1);
        appendAndRead();

        int chosen = which;
        assertThat(Firewall.forget(link, position -> position == chosen)).isGreaterThanOrEqualTo(2);

        appendAndRead();
      }
    }
  }

  @Test
  void shouldSendALargeRecordToASlowFollowerOnlyOnce() throws Exception {
    scene.links().shape(Party.node(N1), Party.node(N3), SLOW);
    long before = passed(Party.node(N1), Party.node(N3));

    scene.append(scene.client, 1, MIB, 1);
    scene.awaitRecords(N3, 1);

    assertThat(passed(Party.node(N1), Party.node(N3)) - before).isLessThan(3 * MIB / 2);
    assertThat(scene.cluster.status(N1).detail()).doesNotContain("n3");
  }

  @Test
  void shouldKeepWhatAStalledLinkHasCarriedOfALargeRecord() throws Exception {
    Party leader = Party.node(N1);
    Party follower = Party.node(N3);
    appendAndRead();
    scene.awaitRecords(N3, 1);
    Firewall.discardAfterClose(scene.links().link(leader, follower).orElseThrow());
    scene.links().shape(leader, follower, SLOW);
    long before = passed(leader, follower);
    scene.append(scene.client, 1, MIB, 1);
    Waits.until("half has passed", () -> passed(leader, follower) - before > MIB / 2);

    scene.links().cut(leader, follower, CutStyle.SILENCE);
    scene.links().shape(leader, follower, new LinkShape(Delay.NONE, 1));
    Waits.until(
        "the status names n3",
        () -> scene.cluster.status(N1).detail().contains("a connection to n3 at "));
    scene.links().shape(leader, follower, SLOW);
    scene.links().heal(leader, follower);

    scene.awaitRecords(N3, 2);
    assertThat(passed(leader, follower) - before).isLessThan(5 * MIB / 4);
  }

  @Test
  void shouldLetASlowClientWriteAndReadALargeRecordOnce() throws Exception {
    LogClient far = scene.cluster.connect("far", Map.of());
    Party client = Party.client("far");
    scene.links().shape(client, Party.node(N1), SLOW);
    scene.links().shape(Party.node(N1), client, SLOW);

    scene.append(far, 1, MIB, 1);
    assertThat(scene.await(far.open(TOPIC, 0).read(0, MIB, Consistency.COMMITTED)).records())
        .hasSize(1);

    assertThat(passed(client, Party.node(N1))).isLessThan(3 * MIB / 2);
    assertThat(passed(Party.node(N1), client)).isLessThan(3 * MIB / 2);
  }

  @Test
  void shouldNameAPausedFollowerAndUseItOnceItResumes() throws Exception {
    scene.cluster.pause(N3);
    scene.append(scene.client, 8, MIB, 8);
    Waits.until(
        "the status names n3",
        () -> scene.cluster.status(N1).detail().contains("a connection to n3 at "));

    scene.cluster.resume(N3);

    appendAndRead();
    scene.awaitRecords(N3, 9);
  }

  /** An append needs the connections for entries, and a linearizable read those for heartbeats. */
  private void appendAndRead() throws Exception {
    scene.append(scene.client, 1, 1, 1);
    assertThat(
            scene.await(scene.client.open(TOPIC, 0).read(0, 1, Consistency.LINEARIZABLE)).records())
        .hasSize(1);
  }

  private long passed(Party from, Party to) {
    return scene.links().traffic(from, to).passedBytes();
  }
}

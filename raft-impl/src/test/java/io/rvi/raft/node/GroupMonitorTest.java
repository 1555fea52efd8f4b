package io.rvi.raft.node;

import static io.rvi.raft.Fakes.answering;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.raft.RaftBackend;
import io.rvi.raft.wire.Names;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a node's monitor handles stalled logs and hung disks. */
@Tag("slow")
final class GroupMonitorTest {
  private static final NodeId ONE = new NodeId(1);

  private final CountDownLatch hanging = new CountDownLatch(1);
  private final CountDownLatch healed = new CountDownLatch(1);
  private final CountDownLatch handedOver = new CountDownLatch(1);

  @AfterEach
  void healTheDisk() {
    healed.countDown();
  }

  @Test
  void shouldHandOverAGroupThatStandsStillWhileTheNoteOfItsNewestFileHangs() throws Exception {
    // given a group that this node leads, with entries that are not written
    RaftServer.Division stalled = division();
    GroupMonitor watch =
        watch(
            stalled,
            groups -> {
              assertThat(groups).containsExactly(stalled);
              handedOver.countDown();
            },
            (group, nanos) -> hang());

    // when
    watch.start();

    // then
    try {
      hanging.await();
      handedOver.await();
      assertThat(healed.getCount()).as("the note still hangs").isEqualTo(1);
    } finally {
      watch.close();
    }
  }

  @Test
  void shouldCloseWhileACallbackHangsUninterruptibly() throws Exception {
    // given
    GroupMonitor watch = watch(division(), groups -> {}, (group, nanos) -> hang());
    watch.start();
    hanging.await();

    // when
    watch.close();

    // then

    assertThat(healed.getCount()).as("the note still hangs").isEqualTo(1);
  }

  /** Blocks and ignores interrupts, like a call to a disk that does not respond. */
  private void hang() {
    hanging.countDown();
    boolean interrupted = false;
    while (healed.getCount() > 0) {
      try {
        healed.await();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static GroupMonitor watch(
      RaftServer.Division division,
      Consumer<List<RaftServer.Division>> handOver,
      ObjLongConsumer<RaftServer.Division> note) {
    Endpoint endpoint = new Endpoint("127.0.0.1", 1);
    Settings settings =
        Settings.resolve(new RaftBackend().settings(), Map.of("storage.stall.max", "500ms"));
    NodeSpec spec =
        new NodeSpec(
            "c", ONE, endpoint, Map.of(ONE, endpoint), Path.of("unused"), Map.of(), settings);
    return new GroupMonitor(
        spec, () -> List.of(division), handOver, note, group -> true, (open, sleptMs) -> {});
  }

  /** Creates a group that this node leads, with five entries of which two are written. */
  private static RaftServer.Division division() {
    RaftGroupMemberId member = RaftGroupMemberId.valueOf(Names.peer(ONE), RaftGroupId.randomId());
    DivisionInfo info = answering(DivisionInfo.class, Map.of("isLeader", true));
    RaftLog log = answering(RaftLog.class, Map.of("getFlushIndex", 1L, "getNextIndex", 5L));
    return answering(
        RaftServer.Division.class,
        Map.of("getMemberId", member, "getInfo", info, "getRaftLog", log));
  }
}

package io.rvi.isr.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.isr.log.DiskLane;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.Test;

/** Tests how a node's threads behave while the node is stopping. */
final class NodeThreadsTest {
  @Test
  void shouldNeitherWriteNorAcknowledgeNorFailOnceTheDiskPoolIsShutDown() {
    ThreadPoolExecutor pool = NodeThreads.diskPool(new NodeId(1), 2);
    List<String> events = new ArrayList<>();
    DiskLane lane = new DiskLane(pool, Runnable::run, failure -> events.add("failed"));
    pool.shutdown();

    lane.submit(() -> () -> events.add("written"), () -> events.add("acknowledged"));

    assertThat(pool.isTerminated()).isTrue();
    assertThat(events).isEmpty();
  }
}

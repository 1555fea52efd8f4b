package io.rvi.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/** Lets tests that run Ratis without a node close its groups as a node does. */
public final class TestGroups {
  private static final Duration WAIT_MAX = Duration.ofMinutes(3);

  private TestGroups() {}

  /** Closes replicas as a node does, which also ends the threads that Ratis leaves behind. */
  public static void close(List<RaftServer.Division> replicas) {
    new GroupCloser("test", WAIT_MAX).closeAll(replicas);
    assertThat(replicas)
        .as("the replicas, after at most %s", WAIT_MAX)
        .allMatch(one -> one.getInfo().getLifeCycleState() == LifeCycle.State.CLOSED, "closed");
  }
}

package io.rvi.raft.node;

import java.time.Duration;
import java.util.List;
import org.apache.ratis.server.RaftServer;

/** Lets tests that run Ratis without a node close its groups as a node does. */
public final class TestGroups {
  private static final Duration WAIT_MAX = Duration.ofSeconds(60);

  private TestGroups() {}

  /** Ratis's own {@code close} can deadlock; see {@link GroupCloser}. */
  public static void close(List<RaftServer.Division> replicas) {
    new GroupCloser("test", WAIT_MAX).closeAll(replicas);
  }
}

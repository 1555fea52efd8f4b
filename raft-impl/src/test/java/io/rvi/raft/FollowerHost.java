package io.rvi.raft;

import io.rvi.raft.machine.ReplicaHost;
import io.rvi.raft.wire.Topic;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/** The host of a replica that never leads. */
record FollowerHost(CompletableFuture<Throwable> logFailure) implements ReplicaHost {
  @Override
  public Executor readers() {
    return Runnable::run;
  }

  @Override
  public CompletableFuture<Boolean> stillLeads(RaftServer.Division division) {
    return CompletableFuture.completedFuture(false);
  }

  @Override
  public void topicChanged(Topic topic) {}

  @Override
  public void logFailed(RaftGroupId failed, Throwable cause) {
    logFailure.complete(cause);
  }
}

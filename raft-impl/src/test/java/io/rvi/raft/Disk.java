package io.rvi.raft;

import io.rvi.raft.ratis.ReplicaLog;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/**
 * A state machine with a partition's log, whose writer it can block. The writer waits for these
 * futures before it flushes or finishes a truncation.
 */
final class Disk extends BaseStateMachine {
  volatile CompletableFuture<Void> flush = CompletableFuture.completedFuture(null);
  volatile CompletableFuture<Void> truncation = CompletableFuture.completedFuture(null);

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    ReplicaLog.installForPartition(server.getDivision(group), storage);
  }

  @Override
  public CompletableFuture<Void> flush(long index) {
    return flush;
  }

  @Override
  public CompletableFuture<Void> truncate(long index) {
    return truncation;
  }
}

package io.rvi.raft;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** A state machine that can block Ratis's log writer. */
final class Disk extends BaseStateMachine {
  volatile CompletableFuture<Void> flush = CompletableFuture.completedFuture(null);

  @Override
  public CompletableFuture<Void> flush(long index) {
    return flush;
  }
}

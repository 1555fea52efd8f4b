package io.rvi.raft.ratis;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.MemoizedSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets other threads apply a replica's committed entries while Ratis's thread for that sleeps. It
 * stands in for the signal on which that thread waits, which loses a wake-up that comes just before
 * the wait. Thread-safe.
 */
final class Applier extends AwaitForSignal {
  private static final Members RATIS = Members.get();

  /** A longer backlog would keep the caller from its own work. */
  private static final int ENTRIES_MAX = 32;

  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final RaftServer.Division replica;
  private final Semaphore wakeUps = new Semaphore(0);

  /** The right to apply entries. Ratis's thread holds it, except in {@link #await}. */
  private final Semaphore turn = new Semaphore(0);

  // Set before the replica starts.
  private volatile @Nullable Object updater;
  private volatile @Nullable WriterQueue writer;
  private volatile @Nullable LogEntries entries;

  /** The thread within {@link #applyAfter}, if any. */
  private volatile @Nullable Thread committer;

  /** What another thread failed with, for Ratis's thread to close the replica. */
  private volatile @Nullable RuntimeException failure;

  private Applier(RaftServer.Division replica) {
    super(replica.getMemberId());
    this.replica = replica;
  }

  /** Must be called while the replica's state machine initializes. */
  static Applier install(RaftServer.Division replica) {
    Applier applier = new Applier(replica);
    Object state = RATIS.replicaState.get(replica);
    MemoizedSupplier<?> original = (MemoizedSupplier<?>) RATIS.updater.get(state);
    RATIS.updater.set(
        state,
        MemoizedSupplier.valueOf(
            () -> {
              Object updater = original.get();
              RATIS.commitSignal.set(updater, applier);
              applier.updater = updater;
              return updater;
            }));
    return applier;
  }

  void attach(WriterQueue queue, LogEntries log) {
    writer = queue;
    entries = log;
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    Objects.requireNonNull(entries).endReplay();
    turn.release();
    try {
      // No wake-up is lost, so there is no need to poll as often as Ratis asks.
      var unused = wakeUps.tryAcquire(1, TimeUnit.SECONDS);
      wakeUps.drainPermits();
    } finally {
      turn.acquireUninterruptibly();
    }
    RuntimeException failed = failure;
    if (failed != null) {
      throw failed;
    }
    return true;
  }

  @Override
  public void signal() {
    WriterQueue queue = Objects.requireNonNull(writer);
    if (Thread.currentThread().equals(committer)) {
      return;
    }
    if (queue.isWriterThread()) {
      queue.defer(this::applyOrWake); // A follower replies first.
    } else {
      wakeUps.release();
    }
  }

  /**
   * Runs a leader's commit, and applies its entries. The caller must hold the replica's lock, which
   * keeps the commit index from rising beyond the entries that were found in memory.
   */
  void applyAfter(Runnable commit) {
    committer = Thread.currentThread();
    try {
      commit.run();
    } finally {
      committer = null;
      applyOrWake();
    }
  }

  private void applyOrWake() {
    if (replica.getInfo().getLastAppliedIndex() >= replica.getRaftLog().getLastCommittedIndex()) {
      return;
    }
    boolean isApplied = false;
    if (turn.tryAcquire()) {
      try {
        isApplied = failure == null && applyFromMemory();
      } finally {
        turn.release();
      }
    }
    if (!isApplied) {
      wakeUps.release();
    }
  }

  private boolean applyFromMemory() {
    long applied = replica.getInfo().getLastAppliedIndex();
    long committed = replica.getRaftLog().getLastCommittedIndex();
    // Applying a voter change writes a file.
    return committed - applied <= ENTRIES_MAX
        && replica.getRaftConf().getLogEntryIndex() <= applied
        && replica.getRaftLog().isOpened()
        && Objects.requireNonNull(entries).whileInMemory(applied + 1, committed, this::apply)
        && failure == null;
  }

  private void apply() {
    try {
      RATIS.apply.call(Objects.requireNonNull(updater), DONE);
    } catch (RuntimeException e) {
      failure = e; // An entry may be half applied, so nobody may try it again.
    }
  }
}

package io.rvi.raft.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Removes the fsync that Ratis's {@code unsafe-flush} queues after every write to one replica's
 * log. A segment is still synced when it closes, and the term and vote are not affected.
 *
 * <p>Ratis's log writer calls the state machine just before each flush. At that point this class
 * writes the buffer to the operating system and marks the segment as synced, so that Ratis skips
 * its fsync. The mark is cleared when Ratis then attaches a callback to the segment's flush future.
 * All of this runs on the log writer's thread, the only one that uses this object.
 */
public final class UnsyncedWrites {
  /** The property that, when true, keeps Ratis's fsync. */
  public static final String KEEP_KEY = "log.background.fsync";

  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final Members ratis = Members.get();
  private @Nullable Object writer;

  /** The flush future of a segment that was marked as synced without an fsync. */
  private final class Unsynced extends CompletableFuture<@Nullable Void> {
    private final Object segment;

    Unsynced(Object segment) {
      this.segment = segment;
      complete(null);
    }

    @Override
    public CompletableFuture<@Nullable Void> whenComplete(
        BiConsumer<? super @Nullable Void, ? super @Nullable Throwable> action) {
      ratis.forced.set(segment, false);
      return super.whenComplete(action);
    }
  }

  /** Whether a server with these properties should skip the fsync. */
  public static boolean applyTo(RaftProperties properties) {
    return RaftServerConfigKeys.Log.unsafeFlushEnabled(properties)
        && !properties.getBoolean(KEEP_KEY, false);
  }

  /**
   * Writes the buffered entries and suppresses Ratis's fsync. Must be called from the {@code flush}
   * method of {@code machine}, which must return the result.
   */
  public CompletableFuture<Void> beforeFlush(
      RaftServer server, RaftGroupId group, StateMachine machine) {
    if (writer == null) {
      writer = findWriter(server, group, machine);
    }
    return writer == null ? DONE : write(ratis.segmentChannel.get(ratis.segmentStream.get(writer)));
  }

  /**
   * Returns the replica's log writer, or null if the replica is being removed. In that case Ratis
   * syncs the last writes as usual.
   */
  private @Nullable Object findWriter(RaftServer server, RaftGroupId group, StateMachine machine) {
    try {
      RaftServer.Division replica = server.getDivision(group);
      return machine.equals(replica.getStateMachine())
          ? ratis.logWorker.get(replica.getRaftLog())
          : null;
    } catch (IOException removed) {
      return null;
    }
  }

  private CompletableFuture<Void> write(Object segment) {
    try {
      ratis.flushBuffer.attempt(segment);
    } catch (InvocationTargetException e) {
      // Ratis then marks the log as failed.
      return CompletableFuture.failedFuture(e.getTargetException());
    }
    @SuppressWarnings("unchecked") // The field holds a future without a value.
    var pending = (AtomicReference<Object>) ratis.pendingFlush.get(segment);
    if (!(pending.get() instanceof Unsynced)) {
      pending.set(new Unsynced(segment));
    }
    ratis.forced.set(segment, true);
    return DONE;
  }
}

package io.rvi.isr.coordination;

import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.protocol.controller.TopicAssignment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.jspecify.annotations.Nullable;

/**
 * Reads partition states, and writes them by compare-and-set. Each write is sent at most once, and
 * waits if there is no connection. If it is refused or its response is lost, its outcome is
 * unknown. The protocol then writes again with the same expected version, which fences the lost
 * write.
 */
final class StateWrites {
  /**
   * The maximum number of writes that may wait for a connection. The limit is higher than any
   * node's partition count. Writes beyond the limit are not sent, and their outcome is reported as
   * unknown.
   */
  private static final int WAITING_MAX = 65_536;

  private final Paths paths;
  private final LoopExecutor loopExecutor;
  private final Retries retries;
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /**
   * The reads that wait for a connection, or for the pause after a failure. A read has no outcome
   * that could report a refusal, so none is refused. Instead, equal reads are merged, which leaves
   * one for each caller and partition however often the caller retries.
   */
  private final Set<Read> waitingReads = new LinkedHashSet<>();

  private @Nullable Session session;

  /** The number of connections so far, which identifies the latest one. */
  private long connections;

  private record Waiting(Consumer<Session> send) {}

  private record Read(TopicPartition partition, Consumer<VersionedState> current) {}

  StateWrites(Paths paths, LoopExecutor loopExecutor, Retries retries) {
    this.paths = paths;
    this.loopExecutor = loopExecutor;
    this.retries = retries;
  }

  void connected(Session connected) {
    session = connected;
    connections++;
    List<Waiting> due = List.copyOf(waiting);
    waiting.clear();
    due.forEach(next -> next.send.accept(connected));
    sendWaitingReads();
  }

  private void sendWaitingReads() {
    List<Read> reads = List.copyOf(waitingReads);
    waitingReads.clear();
    reads.forEach(this::send);
  }

  void disconnected() {
    session = null;
  }

  /** Changes the in-sync set on behalf of the leader. */
  void asLeader(
      TopicPartition partition,
      PartitionState desired,
      int expectedVersion,
      Consumer<WriteOutcome> outcome) {
    String path = path(partition);
    byte[] content = StateText.write(path, desired);
    submit(
        by ->
            by.handle()
                .setData(
                    path,
                    content,
                    checked(expectedVersion),
                    (code, at, context, stat) ->
                        loopExecutor.run(
                            () ->
                                end(
                                    by,
                                    path,
                                    Code.get(code),
                                    stat == null ? -1 : stat.getVersion(),
                                    outcome)),
                    null),
        outcome);
  }

  /** Changes a partition's state on behalf of the controller. */
  void asController(
      long controllerEpoch,
      TopicPartition partition,
      PartitionState desired,
      int expectedVersion,
      Consumer<WriteOutcome> outcome) {
    String path = path(partition);
    List<Op> ops =
        List.of(
            fence(controllerEpoch),
            Op.setData(path, StateText.write(path, desired), checked(expectedVersion)));
    transact(ops, path, expectedVersion + 1, true, outcome);
  }

  /** Creates a topic together with its partitions on behalf of the controller. */
  void create(
      long controllerEpoch,
      TopicAssignment topic,
      List<PartitionState> states,
      Consumer<WriteOutcome> outcome) {
    String path = paths.topic(topic.topic());
    List<Op> ops = new ArrayList<>();
    ops.add(fence(controllerEpoch));
    ops.add(create(path, StateText.write(path, topic)));
    for (int partition = 0; partition < states.size(); partition++) {
      String at = paths.partition(topic.topic(), partition);
      ops.add(create(at, StateText.write(at, states.get(partition))));
    }
    transact(ops, path, 0, true, outcome);
  }

  /**
   * Checks whether a version is still current. This uses a transaction that changes nothing,
   * because ZooKeeper orders transactions with the writes, whereas a read can be stale.
   */
  void confirm(TopicPartition partition, int version, Consumer<WriteOutcome> outcome) {
    String path = path(partition);
    transact(List.of(Op.check(path, checked(version))), path, version, false, outcome);
  }

  /**
   * Reads a partition's state, after a sync, and retries until both requests succeed. Waiting reads
   * of one partition with equal callbacks are answered by a single call.
   */
  void read(TopicPartition partition, Consumer<VersionedState> current) {
    send(new Read(partition, current));
  }

  private void send(Read read) {
    Session by = session;
    if (by == null) {
      waitingReads.add(read);
      return;
    }
    long sentOn = connections;
    String path = path(read.partition());
    // The responses arrive in order, so the read does not have to wait for that of the sync.
    AtomicInteger syncCode = new AtomicInteger();
    by.handle().sync(path, (code, at, context) -> syncCode.set(code), null);
    by.handle()
        .getData(
            path,
            false,
            (code, at, context, data, stat) ->
                loopExecutor.run(
                    () -> {
                      Code synced = Code.get(syncCode.get());
                      Code result = synced == Code.OK ? Code.get(code) : synced;
                      if (result == Code.OK) {
                        read.current().accept(StateText.state(ZNode.of(path, data, stat)));
                      } else if (result != Code.NONODE) {
                        retry(read, sentOn, result);
                      }
                    }),
            null);
  }

  private void retry(Read read, long failedOn, Code code) {
    if (failedOn == connections) {
      waitingReads.add(read);
      retries.failed(code, path(read.partition()), this::sendWaitingReads);
    } else {
      // The reconnect was reported before this failure, and there may never be another.
      send(read);
    }
  }

  private void transact(
      List<Op> ops,
      String path,
      int versionReached,
      boolean asController,
      Consumer<WriteOutcome> outcome) {
    submit(
        by ->
            by.handle()
                .multi(
                    ops,
                    (code, at, context, results) ->
                        loopExecutor.run(
                            () -> {
                              if (asController && isFenced(results)) {
                                outcome.accept(new WriteOutcome.ControllerMoved());
                              } else {
                                end(by, path, Code.get(code), versionReached, outcome);
                              }
                            }),
                    null),
        outcome);
  }

  private void submit(Consumer<Session> send, Consumer<WriteOutcome> outcome) {
    Session by = session;
    if (by != null) {
      send.accept(by);
    } else if (waiting.size() < WAITING_MAX) {
      waiting.add(new Waiting(send));
    } else {
      outcome.accept(new WriteOutcome.Unknown());
    }
  }

  private void end(
      Session by, String path, Code code, int version, Consumer<WriteOutcome> outcome) {
    switch (code) {
      case OK -> outcome.accept(new WriteOutcome.Committed(version));
      case BADVERSION, NODEEXISTS -> readCurrent(by, path, outcome);
      case NONODE -> outcome.accept(new WriteOutcome.Rejected(null));
      default -> failed(code, path, outcome);
    }
  }

  private void failed(Code code, String path, Consumer<WriteOutcome> outcome) {
    retries.failed(code, path);
    outcome.accept(new WriteOutcome.Unknown());
  }

  /**
   * Reads the state that caused a write to be rejected. The read goes to the same server after the
   * rejection, so its result is at least as new as that state.
   */
  private void readCurrent(Session by, String path, Consumer<WriteOutcome> outcome) {
    by.handle()
        .getData(
            path,
            false,
            (code, at, context, data, stat) ->
                loopExecutor.run(
                    () -> {
                      if (Code.get(code) == Code.OK) {
                        outcome.accept(
                            new WriteOutcome.Rejected(current(ZNode.of(path, data, stat))));
                      } else {
                        failed(Code.get(code), path, outcome);
                      }
                    }),
            null);
  }

  private @Nullable VersionedState current(ZNode found) {
    return paths.isPartition(found.path()) ? StateText.state(found) : null;
  }

  private String path(TopicPartition partition) {
    return paths.partition(partition.topic(), partition.partition());
  }

  private Op fence(long controllerEpoch) {
    return Op.check(paths.controllerEpoch(), checked(Math.toIntExact(controllerEpoch)));
  }

  private static Op create(String path, byte[] content) {
    return Op.create(path, content, Paths.OPEN, CreateMode.PERSISTENT);
  }

  private static boolean isFenced(@Nullable List<OpResult> results) {
    return results != null
        && results.get(0) instanceof OpResult.ErrorResult first
        && first.getErr() == Code.BADVERSION.intValue();
  }

  /**
   * Rejects a negative version. ZooKeeper takes -1 to mean any version, so a version that was never
   * read must not be sent.
   */
  private static int checked(int version) {
    if (version < 0) {
      throw new IllegalArgumentException("a version is 0 or more, not " + version);
    }
    return version;
  }
}

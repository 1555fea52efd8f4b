package io.rvi.reference.kv;

import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/**
 * An in-memory store that loses or delays chosen writes, which a real store cannot do on demand.
 */
final class ScriptedStore implements Store {
  /** What happens to one write. */
  enum Fate {
    DELIVERED,
    REQUEST_LOST,
    RESPONSE_LOST,
    /** The client sees a failure, but the write takes effect just before the next write. */
    LATE,
    /** The write takes effect, but the client never gets a response. */
    SILENT,
    FULL
  }

  final CountDownLatch silenced = new CountDownLatch(1);

  private final Map<String, byte[]> values = new HashMap<>();
  private final Map<String, Long> versions = new HashMap<>();
  private final List<Write> late = new ArrayList<>();
  private Supplier<Fate> fates = () -> Fate.DELIVERED;
  private int leader = 1;
  private long epoch = 1;
  private int polls;

  synchronized void script(Supplier<Fate> next) {
    fates = next;
  }

  /** Makes a node the leader. Node 0 means that there is no leader. */
  synchronized void elect(int node) {
    leader = node;
    epoch++;
  }

  synchronized int polls() {
    return polls;
  }

  synchronized int keys() {
    return values.size();
  }

  @Override
  public synchronized CompletableFuture<Status> status(NodeId node) {
    polls++;
    return CompletableFuture.completedFuture(new Status(node.value() == leader, epoch));
  }

  @Override
  public synchronized CompletableFuture<List<Optional<byte[]>>> get(
      NodeId node, List<String> keys, boolean linearizable) {
    return CompletableFuture.completedFuture(
        keys.stream().map(key -> Optional.ofNullable(values.get(key))).toList());
  }

  @Override
  public synchronized CompletableFuture<OptionalLong> write(NodeId node, Write write) {
    late.forEach(this::apply);
    late.clear();
    Fate fate = fates.get();
    switch (fate) {
      case DELIVERED -> {
        return CompletableFuture.completedFuture(
            apply(write) ? OptionalLong.of(epoch) : OptionalLong.empty());
      }
      case SILENT -> {
        apply(write);
        silenced.countDown();
        return new CompletableFuture<>();
      }
      case FULL -> {
        return CompletableFuture.failedFuture(
            new RequestFailedException(ErrorCode.STORAGE, "full"));
      }
      case RESPONSE_LOST -> apply(write);
      case LATE -> late.add(write);
      case REQUEST_LOST -> {}
    }
    return CompletableFuture.failedFuture(new IOException(fate.name()));
  }

  private boolean apply(Write write) {
    if (versions.getOrDefault(write.key(), 0L) != write.version()) {
      return false;
    }
    if (write.creates().keySet().stream().anyMatch(values::containsKey)
        || !values.keySet().containsAll(write.deletes())) {
      throw new IllegalArgumentException("ZooKeeper would refuse this write");
    }
    versions.put(write.key(), write.version() + 1);
    values.put(write.key(), write.value());
    values.putAll(write.creates());
    write.deletes().forEach(values::remove);
    return true;
  }

  @Override
  public void close() {}
}

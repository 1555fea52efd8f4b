package io.rvi.reference.zookeeper;

import io.rvi.api.NodeId;
import io.rvi.reference.kv.KvBackend;
import io.rvi.reference.kv.Store;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * A store on ZooKeeper, in which each key is a child of the root znode. The store keeps one session
 * per server. It replaces a session when the connection breaks, because ZooKeeper's client would
 * sleep for up to two seconds before reconnecting.
 */
final class ZooKeeperStore implements Store {
  static final int SESSION_MS = 10_000;

  /**
   * The client's response limit. It exceeds the largest response, which is a read of many batches
   * of the maximum size.
   */
  private static final int RESPONSE_BYTES_MAX = 64 << 20;

  private static final Pattern SERVING = Pattern.compile("Zxid: 0x(\\p{XDigit}+)\\s+Mode: (\\w+)");

  private final Map<NodeId, Endpoint> nodes;
  private final int statusMs;

  /** The pool for the two blocking calls: a status request and closing a session. */
  private final ExecutorService blocking =
      Executors.newCachedThreadPool(
          task -> {
            Thread thread = new Thread(task, "zookeeper-store");
            thread.setDaemon(true);
            return thread;
          });

  // Guarded by this.
  private final Map<NodeId, Session> sessions = new HashMap<>();
  private boolean closed;

  ZooKeeperStore(ClientSpec spec) {
    nodes = spec.nodes();
    statusMs = (int) KvBackend.attemptTimeout(spec.settings()).toMillis();
  }

  @Override
  public CompletableFuture<Status> status(NodeId node) {
    try {
      return CompletableFuture.supplyAsync(() -> srvr(endpoint(node)), blocking);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Status srvr(Endpoint server) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(server.host(), server.port()), statusMs);
      socket.setSoTimeout(statusMs);
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      String text = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      Matcher serving = SERVING.matcher(text);
      if (!serving.find()) {
        throw new IOException("not serving requests");
      }
      return new Status(
          serving.group(2).equals("leader"), epoch(Long.parseUnsignedLong(serving.group(1), 16)));
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private static long epoch(long zxid) {
    return zxid >>> Integer.SIZE;
  }

  @Override
  public CompletableFuture<List<Optional<byte[]>>> get(
      NodeId node, List<String> keys, boolean linearizable) {
    return multi(node, keys.stream().map(key -> Op.getData("/" + key)).toList())
        .thenApply(results -> results.stream().map(ZooKeeperStore::value).toList());
  }

  private static Optional<byte[]> value(OpResult result) {
    if (result instanceof OpResult.GetDataResult found) {
      return Optional.of(found.getData());
    }
    if (code(result) == Code.NONODE) {
      return Optional.empty();
    }
    throw new IllegalStateException("a read failed with " + code(result));
  }

  @Override
  public CompletableFuture<OptionalLong> write(NodeId node, Write write) {
    List<Op> ops = new ArrayList<>();
    if (write.version() == 0) {
      // A new znode has version 0, so its version always equals the number of setData calls on it.
      ops.add(create(write.key(), new byte[0]));
    }
    int set = ops.size();
    ops.add(Op.setData("/" + write.key(), write.value(), Math.toIntExact(write.version())));
    write.creates().forEach((key, value) -> ops.add(create(key, value)));
    write.deletes().forEach(key -> ops.add(Op.delete("/" + key, -1)));
    return multi(node, ops)
        .thenApply(
            results -> {
              if (results.get(set) instanceof OpResult.SetDataResult done) {
                return OptionalLong.of(epoch(done.getStat().getMzxid()));
              }
              Code first = code(results.get(0));
              if (first == Code.BADVERSION || first == Code.NODEEXISTS) {
                return OptionalLong.empty();
              }
              throw new IllegalStateException(
                  "a write failed with " + results.stream().map(ZooKeeperStore::code).toList());
            });
  }

  private static Op create(String key, byte[] value) {
    return Op.create("/" + key, value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  private static Code code(OpResult result) {
    return result instanceof OpResult.ErrorResult error ? Code.get(error.getErr()) : Code.OK;
  }

  private CompletableFuture<List<OpResult>> multi(NodeId node, List<Op> ops) {
    CompletableFuture<List<OpResult>> response = new CompletableFuture<>();
    try {
      Session session = session(node);
      session.client.multi(
          ops,
          (code, path, context, results) -> {
            if (results != null) {
              response.complete(results);
            } else {
              discard(node, session);
              response.completeExceptionally(KeeperException.create(Code.get(code)));
            }
          },
          null);
    } catch (IOException e) {
      response.completeExceptionally(e);
    }
    return response;
  }

  private synchronized Session session(NodeId node) throws IOException {
    if (closed) {
      throw new IOException("the client is closed");
    }
    Session session = sessions.get(node);
    if (session == null) {
      session = new Session(node);
      sessions.put(node, session);
    }
    return session;
  }

  private synchronized void discard(NodeId node, Session session) {
    if (sessions.remove(node, session)) {
      blocking.execute(session::close);
    }
  }

  private Endpoint endpoint(NodeId node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  @Override
  public synchronized void close() {
    closed = true;
    Map.copyOf(sessions).forEach(this::discard);
    blocking.shutdown();
  }

  /** A ZooKeeper session that is discarded when its first connection breaks. */
  private final class Session {
    final ZooKeeper client;

    Session(NodeId node) throws IOException {
      ZKClientConfig config = new ZKClientConfig();
      config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
      config.setProperty(ZKClientConfig.JUTE_MAXBUFFER, Integer.toString(RESPONSE_BYTES_MAX));
      Watcher watcher =
          event -> {
            if (event.getState() != Watcher.Event.KeeperState.SyncConnected) {
              discard(node, this);
            }
          };
      client = new ZooKeeper(endpoint(node).toString(), SESSION_MS, watcher, config);
    }

    void close() {
      try {
        client.close();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

package io.rvi.raft;

import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A TCP relay on loopback, through which the other nodes reach one node. */
final class Relay implements AutoCloseable {
  private final NodeId target;
  private final Endpoint listen = FreePorts.next();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicLong bytes = new AtomicLong();
  private volatile @Nullable Endpoint upstream;
  private volatile ServerSocket listener;
  private volatile boolean answersLost;
  private volatile long bytesPerSecond = Long.MAX_VALUE;

  Relay(NodeId target) throws IOException {
    this.target = target;
    this.listener = bind();
  }

  /**
   * Wraps a backend, so that the other nodes get this relay's address in place of the target's. All
   * calls are forwarded to the backend.
   */
  LogBackend before(LogBackend backend) {
    return (LogBackend)
        Proxy.newProxyInstance(
            LogBackend.class.getClassLoader(),
            new Class<?>[] {LogBackend.class},
            (proxy, method, arguments) -> {
              try {
                return arguments != null && arguments[0] instanceof NodeSpec spec
                    ? method.invoke(backend, rewire(spec))
                    : method.invoke(backend, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  private NodeSpec rewire(NodeSpec spec) {
    Map<NodeId, Endpoint> peers = new TreeMap<>(spec.peers());
    upstream = peers.get(target);
    if (!spec.id().equals(target)) {
      peers.put(target, listen);
    }
    return new NodeSpec(
        spec.cluster(),
        spec.id(),
        spec.listen(),
        peers,
        spec.dataDir(),
        spec.services(),
        spec.settings());
  }

  Endpoint listen() {
    return listen;
  }

  /** Limits the throughput in each direction of each connection. */
  void limit(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  /** Returns the total number of bytes relayed in both directions. */
  long bytes() {
    return bytes.get();
  }

  /**
   * Refuses new connections until {@link #heal}. Open connections stay silent forever, like TCP
   * connections whose retransmissions have backed off during a long period of packet loss.
   */
  void cut() throws IOException {
    listener.close();
  }

  /** Drops the target's responses until {@link #heal}, but still forwards requests. */
  void loseAnswers() {
    answersLost = true;
  }

  void heal() throws IOException {
    answersLost = false;
    listener = bind();
  }

  private ServerSocket bind() throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.setReuseAddress(true);
    socket.bind(new InetSocketAddress(listen.host(), listen.port()));
    threads.execute(() -> accept(socket));
    return socket;
  }

  private void accept(ServerSocket origin) {
    while (!origin.isClosed()) {
      try {
        Socket from = origin.accept();
        Socket to = new Socket();
        sockets.addAll(List.of(from, to));
        threads.execute(() -> connect(origin, from, to));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void connect(ServerSocket origin, Socket from, Socket to) {
    Endpoint node = Objects.requireNonNull(upstream);
    try (from;
        to) {
      to.connect(new InetSocketAddress(node.host(), node.port()));
      threads.execute(() -> copy(origin, to, from, () -> answersLost));
      copy(origin, from, to, () -> false);
    } catch (IOException nodeIsDown) {
      // The connecting node sees its connection close.
    }
  }

  private void copy(ServerSocket origin, Socket from, Socket to, BooleanSupplier isLost) {
    byte[] buffer = new byte[16 << 10];
    try (to) {
      to.setTcpNoDelay(true);
      for (int n; (n = from.getInputStream().read(buffer)) >= 0; ) {
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(n) / bytesPerSecond);
        if (!origin.isClosed() && !isLost.getAsBoolean()) {
          bytes.addAndGet(n);
          to.getOutputStream().write(buffer, 0, n);
        }
      }
    } catch (IOException ended) {
      // Closing the other socket tells its peer that the connection has ended.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }
}

package io.rvi.raft.transport;

import io.rvi.raft.link.Addresses;
import io.rvi.spi.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/** The sending side of {@link SharedHeartbeats}, for one peer. */
final class PeerHeartbeats {
  /**
   * The minimum number of groups for which heartbeats are shared. With fewer groups, Ratis's
   * separate heartbeats are cheap enough.
   */
  static final int GROUPS_MIN = 8;

  /**
   * The number of rounds that still run after sharing ends, so that no appender misses a heartbeat.
   */
  private static final int ROUNDS_TO_WAKE = 2;

  private final Endpoint endpoint;
  private final Duration timeout;
  private final Set<PacedAppender> appenders = ConcurrentHashMap.newKeySet();
  private volatile boolean active;
  private int roundsLeft;

  /** The channel to the peer, which is opened on first use. Guarded by this. */
  private @Nullable ManagedChannel channel;

  private boolean closed;

  PeerHeartbeats(Endpoint endpoint, Duration timeout) {
    this.endpoint = endpoint;
    this.timeout = timeout;
  }

  void add(PacedAppender appender) {
    appenders.add(appender);
  }

  void remove(PacedAppender appender) {
    appenders.remove(appender);
  }

  /** How many of the groups that this node leads have a replica on the peer. */
  int groups() {
    return appenders.size();
  }

  /** Whether appenders can rely on shared heartbeats. */
  boolean isActive() {
    return active;
  }

  /** Sends one round. Called once per heartbeat interval, by one thread. */
  void sendRound() {
    appenders.removeIf(appender -> !appender.isRunning());
    active = appenders.size() >= GROUPS_MIN;
    roundsLeft = active ? ROUNDS_TO_WAKE : roundsLeft - 1;
    if (roundsLeft < 0) {
      roundsLeft = 0;
      return;
    }
    List<PacedAppender> senders = new ArrayList<>();
    List<AppendEntriesRequestProto> requests = new ArrayList<>();
    for (PacedAppender appender : appenders) {
      AppendEntriesRequestProto request = appender.sharedHeartbeat();
      if (request == null || appender.hasAppendEntries()) {
        appender.getEventAwaitForSignal().signal(); // Wake the appender from its long idle wait.
      }
      if (request != null) {
        senders.add(appender);
        requests.add(request);
      }
    }
    if (!requests.isEmpty()) {
      send(requests, senders);
    }
  }

  private synchronized void send(
      List<AppendEntriesRequestProto> requests, List<PacedAppender> senders) {
    if (closed) {
      return;
    }
    if (channel == null) {
      channel =
          NettyChannelBuilder.forTarget(Addresses.of(endpoint))
              .proxyDetector(address -> null)
              .usePlaintext()
              .disableRetry()
              .build();
    }
    channel.resetConnectBackoff(); // Reconnect now; the backoff can last minutes.
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    ClientCalls.asyncUnaryCall(
        channel.newCall(HeartbeatRpc.SEND, options), requests, new Replies(senders));
  }

  /** Closes the connection. The next round opens a new one. */
  synchronized void disconnect() {
    if (channel != null) {
      channel.shutdownNow();
      channel = null;
    }
  }

  synchronized void close() {
    closed = true;
    disconnect();
  }

  private record Replies(List<PacedAppender> senders)
      implements StreamObserver<List<AppendEntriesReplyProto>> {
    @Override
    public void onNext(List<AppendEntriesReplyProto> replies) {
      for (int i = 0; i < senders.size(); i++) {
        senders.get(i).sharedReply(i < replies.size() ? replies.get(i) : HeartbeatRpc.DECLINED);
      }
    }

    /**
     * Handles a failed call. The failure is ignored if the peer is down or slow, because separate
     * heartbeats would not reach the peer either. After any other failure, the groups send their
     * heartbeats separately.
     */
    @Override
    public void onError(Throwable failure) {
      Status.Code code = Status.fromThrowable(failure).getCode();
      if (code != Status.Code.UNAVAILABLE && code != Status.Code.DEADLINE_EXCEEDED) {
        onNext(List.of());
      }
    }

    @Override
    public void onCompleted() {}
  }
}

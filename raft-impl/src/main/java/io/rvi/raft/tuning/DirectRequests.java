package io.rvi.raft.tuning;

import io.rvi.raft.tuning.internal.RoutineAppends;
import java.io.IOException;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Handles routine appends on the network thread that received them.
 *
 * <p>That thread serves many connections, so it must not wait. An append goes to a pool if it is
 * not {@link RoutineAppends routine} or arrives during a vote. All other requests go to the pool
 * too. The check takes no lock, so an append that races with a vote or a failed write can still
 * wait for that one disk operation.
 */
public final class DirectRequests implements ServerInterceptor {
  private final RaftServer server;
  private final Predicate<RaftServer.Division> isFenced;

  private final RoutineAppends routine;

  /**
   * Creates the interceptor. {@code isFenced} must tell, without blocking, whether a vote or an
   * append is holding up a replica.
   */
  public DirectRequests(RaftServer server, Predicate<RaftServer.Division> isFenced) {
    this.server = server;
    this.isFenced = isFenced;
    this.routine = new RoutineAppends(server.getProperties());
  }

  /**
   * Installs this interceptor. Must be called after all other interceptors are added, so that their
   * listeners run on the same thread.
   */
  public NettyServerBuilder install(NettyServerBuilder builder) {
    return builder.directExecutor().intercept(this);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    return new Requests<>(
        next.startCall(call, headers), new Callbacks(failure -> abort(call, failure)));
  }

  private static void abort(ServerCall<?, ?> call, Throwable failure) {
    try {
      call.close(Status.UNKNOWN.withCause(failure), new Metadata());
    } catch (IllegalStateException closed) {
      failure.addSuppressed(closed);
    }
    LoggerFactory.getLogger(DirectRequests.class)
        .error("{} failed", call.getMethodDescriptor().getFullMethodName(), failure);
  }

  /** The header of an append from a client or a leader; null for other requests. */
  private static @Nullable RaftRpcRequestProto appendHeader(Object request) {
    if (request instanceof AppendEntriesRequestProto entries) {
      return entries.getServerRequest();
    }
    return request instanceof RaftClientRequestProto client && client.hasWrite()
        ? client.getRpcRequest()
        : null;
  }

  /** Whether a replica can handle this append without blocking. */
  public boolean isRoutine(RaftServer.Division replica, Object append) {
    return !isFenced.test(replica) && routine.test(replica, append);
  }

  /** The callbacks of one call. */
  private final class Requests<Q> extends ServerCall.Listener<Q> {
    private final ServerCall.Listener<Q> ratis;
    private final Callbacks callbacks;

    /**
     * The target replica of the last append that ran on the pool. It is cached because a lookup
     * blocks while the replica is opening.
     */
    private volatile RaftServer.@Nullable Division replica;

    Requests(ServerCall.Listener<Q> ratis, Callbacks callbacks) {
      this.ratis = ratis;
      this.callbacks = callbacks;
    }

    @Override
    public void onMessage(Q request) {
      RaftRpcRequestProto header = appendHeader(request);
      RaftServer.Division known = replica;
      if (header == null) {
        callbacks.later(() -> ratis.onMessage(request));
      } else if (known != null && isFor(known, header) && isRoutine(known, request)) {
        callbacks.now(() -> ratis.onMessage(request));
      } else {
        callbacks.later(
            () -> {
              replica = find(header);
              ratis.onMessage(request);
            });
      }
    }

    private boolean isFor(RaftServer.Division known, RaftRpcRequestProto header) {
      return known
          .getMemberId()
          .getGroupId()
          .toByteString()
          .equals(header.getRaftGroupId().getId());
    }

    private RaftServer.@Nullable Division find(RaftRpcRequestProto header) {
      try {
        return server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
      } catch (IOException | IllegalArgumentException reportedByRatis) {
        return null;
      }
    }

    @Override
    public void onReady() {
      callbacks.now(ratis::onReady);
    }

    @Override
    public void onHalfClose() {
      callbacks.later(ratis::onHalfClose);
    }

    @Override
    public void onCancel() {
      callbacks.later(ratis::onCancel);
    }

    @Override
    public void onComplete() {
      callbacks.later(ratis::onComplete);
    }
  }
}

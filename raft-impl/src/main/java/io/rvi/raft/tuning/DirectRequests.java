package io.rvi.raft.tuning;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Handles routine appends on the network thread that received them.
 *
 * <p>That thread serves many connections, so it must not wait. Ratis waits when a message changes a
 * replica's term or role, when entries overlap the log, and when the log writer's queue is full.
 * Such messages, and all other requests, go to a pool. A slow disk thus moves its own appends off
 * the network thread.
 */
public final class DirectRequests implements ServerInterceptor {
  /** Unwritten entries, those of the message included. Far below the limit of the queue. */
  private static final int BACKLOG_MAX = 16;

  private final RaftServer server;

  private DirectRequests(RaftServer server) {
    this.server = server;
  }

  /** Must come after all other interceptors, so that their listeners run on the same thread. */
  public static NettyServerBuilder install(NettyServerBuilder builder, RaftServer server) {
    return builder.directExecutor().intercept(new DirectRequests(server));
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

  /** Whether a replica can take this append without waiting. */
  public static boolean isRoutine(RaftServer.Division replica, Object append) {
    DivisionInfo info = replica.getInfo();
    if (info.getLifeCycleState() != LifeCycle.State.RUNNING) {
      return false;
    }
    try {
      RaftLog log = replica.getRaftLog();
      long next = log.getNextIndex();
      long room = BACKLOG_MAX - (next - 1 - log.getFlushIndex());
      if (append instanceof AppendEntriesRequestProto request) {
        return info.isFollower()
            && info.getCurrentTerm() == request.getLeaderTerm()
            && info.getLeaderId() != null
            && request.getEntriesCount() < room
            && (request.getEntriesCount() == 0 || request.getEntries(0).getIndex() == next);
      }
      return info.isLeaderReady() && room > 0;
    } catch (IllegalStateException closed) {
      return false;
    }
  }

  /** The callbacks of one call. */
  private final class Requests<Q> extends ServerCall.Listener<Q> {
    private final ServerCall.Listener<Q> ratis;
    private final Callbacks callbacks;

    /** The target of the last append on the pool. Looking it up waits while it is being opened. */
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

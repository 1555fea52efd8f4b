package io.rvi.raft.tuning;

import io.rvi.raft.tuning.internal.Members;
import io.rvi.raft.tuning.internal.PrivateField;
import java.io.IOException;
import java.util.concurrent.ThreadPoolExecutor;
import org.apache.ratis.grpc.client.GrpcClientRpc;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.AbstractStub;
import org.apache.ratis.util.PeerProxyMap;

/**
 * Saves the thread handoffs that Ratis and gRPC make when a reply is sent or received. Only
 * successes are handled on the network thread: after a failure, Ratis takes locks that may be held
 * during disk I/O.
 */
public final class DirectReplies {
  private DirectReplies() {}

  /** Makes a server send each reply to a client on the thread that completed the request. */
  public static void toClients(GrpcServices server) {
    // Ratis offers no way to replace this pool. Once it is shut down, it rejects every task, and
    // the rejection handler runs the task on the calling thread.
    ThreadPoolExecutor pool = (ThreadPoolExecutor) Members.get().replyPool.get(server);
    pool.setRejectedExecutionHandler((task, closed) -> task.run());
    pool.shutdown();
  }

  /**
   * Makes a leader handle a follower's replies directly on the network thread. Applies to the
   * streams for entries that the leader opens after this call.
   */
  public static void fromFollower(GrpcServicesImpl leader, RaftPeerId follower) throws IOException {
    PeerProxyMap<?> peers = leader.getProxies();
    intercept(Members.get().peerStub, peers.getProxy(follower));
  }

  /**
   * Makes a client handle a server's replies directly on the network thread. Applies to the streams
   * that the client opens after this call.
   */
  public static void fromServer(GrpcClientRpc client, RaftPeerId server) throws IOException {
    intercept(Members.get().clientStub, client.getProxies().getProxy(server));
  }

  /**
   * Replaces a connection's stub with one that has the interceptor, because Ratis offers no hook
   * into its channels. This method must be idempotent, because groups share a connection.
   */
  private static void intercept(PrivateField<?> member, Object connection) {
    @SuppressWarnings("unchecked") // A stub's methods return stubs of its own class.
    PrivateField<Object> field = (PrivateField<Object>) member;
    AbstractStub<?> stub = (AbstractStub<?>) field.get(connection);
    if (stub.getCallOptions().getExecutor() == null) {
      field.set(
          connection,
          stub.withExecutor(MoreExecutors.directExecutor()).withInterceptors(new Interceptor()));
    }
  }

  private static boolean isSuccess(Object reply) {
    return (reply instanceof AppendEntriesReplyProto append
            && append.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS)
        || (reply instanceof RaftClientReplyProto client && client.getRpcReply().getSuccess());
  }

  /**
   * Runs the callbacks for successful replies on the network thread, and moves all other callbacks
   * off that thread.
   */
  private static final class Interceptor implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
        @Override
        public void start(Listener<R> listener, Metadata headers) {
          Callbacks callbacks = new Callbacks(failure -> cancel("can't handle a reply", failure));
          super.start(new Replies<>(listener, callbacks), headers);
        }
      };
    }
  }

  /** The callbacks of one call. */
  private static final class Replies<R> extends ClientCall.Listener<R> {
    private final ClientCall.Listener<R> ratis;
    private final Callbacks callbacks;

    Replies(ClientCall.Listener<R> ratis, Callbacks callbacks) {
      this.ratis = ratis;
      this.callbacks = callbacks;
    }

    @Override
    public void onMessage(R reply) {
      if (isSuccess(reply)) {
        callbacks.now(() -> ratis.onMessage(reply));
      } else {
        callbacks.later(() -> ratis.onMessage(reply));
      }
    }

    @Override
    public void onHeaders(Metadata headers) {
      callbacks.now(() -> ratis.onHeaders(headers));
    }

    @Override
    public void onReady() {
      callbacks.now(ratis::onReady);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      callbacks.later(() -> ratis.onClose(status, trailers));
    }
  }
}

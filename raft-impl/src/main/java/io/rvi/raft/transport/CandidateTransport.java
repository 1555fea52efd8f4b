package io.rvi.raft.transport;

import io.rvi.raft.transport.internal.Candidacy;
import io.rvi.raft.tuning.PeerChannels;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the gRPC transport for Ratis's candidates. Vote requests pass through {@link Candidacy},
 * and a failed vote request makes its channel reconnect. All other calls are forwarded unchanged.
 */
final class CandidateTransport implements InvocationHandler {
  private final GrpcServices transport;
  private final RaftServer server;
  private final ReplicaChecks checks;

  private CandidateTransport(GrpcServices transport, RaftServer server, ReplicaChecks checks) {
    this.transport = transport;
    this.server = server;
    this.checks = checks;
  }

  static GrpcServices around(GrpcServices transport, RaftServer server, ReplicaChecks checks) {
    return (GrpcServices)
        Proxy.newProxyInstance(
            GrpcServices.class.getClassLoader(),
            new Class<?>[] {GrpcServices.class},
            new CandidateTransport(transport, server, checks));
  }

  /** Returns Ratis's own transport, which Ratis's appenders require. */
  static GrpcServicesImpl unwrap(RaftServerRpc rpc) {
    return rpc instanceof GrpcServicesImpl plain
        ? plain
        : (GrpcServicesImpl) ((CandidateTransport) Proxy.getInvocationHandler(rpc)).transport;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return method.getName().equals("requestVote")
          ? Candidacy.requestVote(
              server, checks, (RequestVoteRequestProto) arguments[0], this::send)
          : method.invoke(transport, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private RequestVoteReplyProto send(RequestVoteRequestProto request) throws IOException {
    try {
      return transport.requestVote(request);
    } catch (StatusRuntimeException e) {
      // Skip the reconnect backoff, which can grow to two minutes. Ratis resets the backoff only
      // for a leader's appenders, not for a candidate.
      PeerChannels.skipBackoff(
          (GrpcServicesImpl) transport,
          RaftPeerId.valueOf(request.getServerRequest().getReplyId()));
      throw e;
    }
  }
}

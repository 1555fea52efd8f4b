package io.rvi.raft.transport;

import io.rvi.raft.transport.internal.FencedServer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Routes the calls of Ratis's gRPC services to a {@link FencedServer} if it handles them. */
record FencedProxy(RaftServer server, FencedServer fenced) implements InvocationHandler {
  static RaftServer of(RaftServer server, FencedServer fenced) {
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(),
            new Class<?>[] {RaftServer.class},
            new FencedProxy(server, fenced));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return switch (method.getName()) {
        case "appendEntriesAsync" -> fenced.append((AppendEntriesRequestProto) arguments[0]);
        case "submitClientRequestAsync" -> fenced.submit((RaftClientRequest) arguments[0]);
        case "installSnapshot" -> fenced.install((InstallSnapshotRequestProto) arguments[0]);
        case "requestVote" -> fenced.vote((RequestVoteRequestProto) arguments[0]);
        case "startLeaderElection" ->
            fenced.campaign((StartLeaderElectionRequestProto) arguments[0]);
        default -> method.invoke(server, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}

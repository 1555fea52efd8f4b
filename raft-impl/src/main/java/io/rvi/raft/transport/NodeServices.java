package io.rvi.raft.transport;

import java.util.EnumSet;
import java.util.function.ToLongFunction;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/** Puts what a node adds to Ratis's gRPC services in front of them. */
public final class NodeServices implements GrpcServices.Customizer {
  private final OpenedGate gate;
  private final ToLongFunction<RaftGroupId> terms;

  /**
   * For one node.
   *
   * @param gate of that node
   * @param terms the current term of a group, none of whose votes is being decided meanwhile; 0 or
   *     less when the node does not carry it; asked by several threads
   */
  public NodeServices(OpenedGate gate, ToLongFunction<RaftGroupId> terms) {
    this.gate = gate;
    this.terms = terms;
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    return builder
        .intercept(gate)
        .intercept(new EmptyLogVotes())
        .intercept(new FencedAcknowledgements(terms));
  }
}

package io.rvi.raft.transport;

import java.util.EnumSet;
import java.util.function.ToLongFunction;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/** Puts what a node adds to Ratis's gRPC services in front of them. */
public final class NodeServices implements GrpcServices.Customizer {
  private final OpenedGate gate;

  /** For the node that has this gate. */
  public NodeServices(OpenedGate gate) {
    this.gate = gate;
  }

  /** Like the other constructor. The transport reads the terms itself, and ignores {@code terms}. */
  public NodeServices(OpenedGate gate, ToLongFunction<RaftGroupId> terms) {
    this(gate);
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    return builder.intercept(gate);
  }
}

package io.rvi.raft.transport;

import java.util.EnumSet;
import java.util.function.ToLongFunction;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/** Installs a node's interceptor in front of Ratis's gRPC services. */
public final class NodeServices implements GrpcServices.Customizer {
  private final OpenedGate gate;

  /** Creates the customizer that installs the given gate. */
  public NodeServices(OpenedGate gate) {
    this.gate = gate;
  }

  /**
   * Equivalent to the other constructor. It ignores {@code terms}, because the transport reads the
   * terms itself.
   */
  public NodeServices(OpenedGate gate, ToLongFunction<RaftGroupId> terms) {
    this(gate);
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    return builder.intercept(gate);
  }
}

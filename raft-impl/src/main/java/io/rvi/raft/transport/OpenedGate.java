package io.rvi.raft.transport;

import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Rejects requests for a node's group list until the node has opened all its groups. Ratis responds
 * as soon as its port is open, so a restarting node would report no groups, and a peer could
 * mistake the cluster for a new one.
 *
 * <p>Thread-safe.
 */
public final class OpenedGate implements ServerInterceptor {
  private static final String GROUP_LIST = "/groupList";

  private volatile boolean opened;

  /** Creates a closed gate. */
  public OpenedGate() {}

  /** Lets requests for the group list through from now on. */
  public void open() {
    opened = true;
  }

  public boolean isOpen() {
    return opened;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (opened || !call.getMethodDescriptor().getFullMethodName().endsWith(GROUP_LIST)) {
      return next.startCall(call, headers);
    }
    call.close(Status.UNAVAILABLE.withDescription("groups are being opened"), new Metadata());
    return new ServerCall.Listener<>() {};
  }
}

package io.rvi.reference.etcd.client;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.rvi.api.ErrorCode;
import io.rvi.api.NodeId;
import io.rvi.api.RequestFailedException;
import io.rvi.reference.kv.KvBackend;
import io.rvi.reference.kv.Store;
import io.rvi.spi.ClientSpec;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Calls etcd through jetcd's gRPC stubs, with one connection per server. The {@code Client} class
 * of jetcd is unsuitable, because it has no deadlines and opens a connection for each status
 * request.
 */
public final class EtcdStore implements Store {
  /**
   * A strong reference to gRPC's logger. The JDK forgets the level of a logger that nothing
   * references.
   */
  private static final Logger GRPC_LOG = Logger.getLogger("io.grpc");

  private final Map<NodeId, ManagedChannel> channels = new HashMap<>();
  private final long deadlineNanos;

  /** Creates a store that connects on first use. */
  public EtcdStore(ClientSpec spec) {
    GRPC_LOG.setLevel(Level.SEVERE);
    // The caller times out first, so this deadline only frees client and server resources.
    deadlineNanos = 2 * KvBackend.attemptTimeout(spec.settings()).toNanos();
    // gRPC finds its providers through the context class loader.
    Thread thread = Thread.currentThread();
    ClassLoader callers = thread.getContextClassLoader();
    thread.setContextClassLoader(EtcdStore.class.getClassLoader());
    try {
      spec.nodes()
          .forEach(
              (node, at) ->
                  channels.put(
                      node,
                      NettyChannelBuilder.forAddress(new InetSocketAddress(at.host(), at.port()))
                          .usePlaintext()
                          .directExecutor()
                          .disableRetry()
                          .maxInboundMessageSize(Integer.MAX_VALUE)
                          .build()));
    } finally {
      thread.setContextClassLoader(callers);
    }
  }

  @Override
  public CompletableFuture<Status> status(NodeId node) {
    return call(node, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
        .thenApply(
            status ->
                new Status(
                    status.getLeader() == status.getHeader().getMemberId(), status.getRaftTerm()));
  }

  @Override
  public CompletableFuture<List<Optional<byte[]>>> get(
      NodeId node, List<String> keys, boolean linearizable) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (String key : keys) {
      txn.addSuccessBuilder()
          .setRequestRange(
              RangeRequest.newBuilder().setKey(bytes(key)).setSerializable(!linearizable));
    }
    return call(node, KVGrpc.getTxnMethod(), txn.build())
        .thenApply(response -> response.getResponsesList().stream().map(EtcdStore::value).toList());
  }

  private static Optional<byte[]> value(ResponseOp response) {
    return response.getResponseRange().getKvsList().stream()
        .findFirst()
        .map(entry -> entry.getValue().toByteArray());
  }

  @Override
  public CompletableFuture<OptionalLong> write(NodeId node, Write write) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    txn.addCompareBuilder()
        .setKey(bytes(write.key()))
        .setTarget(Compare.CompareTarget.VERSION)
        .setResult(Compare.CompareResult.EQUAL)
        .setVersion(write.version());
    txn.addSuccess(put(write.key(), write.value()));
    write.creates().forEach((key, value) -> txn.addSuccess(put(key, value)));
    for (String key : write.deletes()) {
      txn.addSuccessBuilder()
          .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)));
    }
    return call(node, KVGrpc.getTxnMethod(), txn.build())
        .thenApply(
            response ->
                response.getSucceeded()
                    ? OptionalLong.of(response.getHeader().getRaftTerm())
                    : OptionalLong.empty());
  }

  private static RequestOp put(String key, byte[] value) {
    return RequestOp.newBuilder()
        .setRequestPut(
            PutRequest.newBuilder().setKey(bytes(key)).setValue(ByteString.copyFrom(value)))
        .build();
  }

  private static ByteString bytes(String key) {
    return ByteString.copyFromUtf8(key);
  }

  private <Q, R> CompletableFuture<R> call(NodeId node, MethodDescriptor<Q, R> method, Q request) {
    ManagedChannel channel = Objects.requireNonNull(channels.get(node));
    CallOptions options =
        CallOptions.DEFAULT.withDeadlineAfter(deadlineNanos, TimeUnit.NANOSECONDS);
    CompletableFuture<R> response = new CompletableFuture<>();
    ClientCalls.asyncUnaryCall(
        channel.newCall(method, options),
        request,
        new StreamObserver<R>() {
          @Override
          public void onNext(R value) {
            response.complete(value);
          }

          @Override
          public void onError(Throwable failure) {
            // Reset the backoff, because gRPC would wait up to two minutes before reconnecting to a
            // restarted server.
            channel.resetConnectBackoff();
            response.completeExceptionally(classified(failure));
          }

          @Override
          public void onCompleted() {}
        });
    return response;
  }

  private static Throwable classified(Throwable failure) {
    if (String.valueOf(failure.getMessage()).contains("database space exceeded")) {
      return new RequestFailedException(
          ErrorCode.STORAGE,
          "etcd's database is full; raise etcd.quota-backend-bytes or shorten the load",
          failure);
    }
    return failure;
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }
}

package solo;

import io.rvi.api.*;
import io.rvi.api.TopicDescription.Partition;
import io.rvi.api.TopicDescription.ReplicaState;
import io.rvi.spi.*;
import java.io.*;
import java.net.*;
import java.util.*;
import java.util.concurrent.*;
import solo.SoloNode.Request;

/** Sends one request at a time, from one thread, so appends keep their order. It never retries. */
final class SoloClient implements LogClient {
  private static final int PENDING_MAX = 10_000;

  private final NodeId node;
  private final Endpoint address;
  private final int deadlineMs;
  private final ExecutorService sender =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(PENDING_MAX));
  private volatile Socket socket = new Socket();
  private DataInputStream in;
  private DataOutputStream out;

  SoloClient(ClientSpec spec) {
    node = Collections.min(spec.nodes().keySet());
    address = spec.nodes().get(node);
    deadlineMs = (int) spec.settings().get(CommonSettings.REQUEST_DEADLINE).toMillis();
  }

  @Override
  public CompletableFuture<Void> createTopic(String name, int partitions, int replicas) {
    return call(Request.CREATE, name, partitions, () -> reply().readInt()).thenAccept(count -> {});
  }

  @Override
  public CompletableFuture<TopicDescription> describe(String topic) {
    return call(
        Request.COUNT_PARTITIONS,
        topic,
        0,
        () -> {
          List<Partition> all = new ArrayList<>();
          int count = reply().readInt();
          for (int i = 0; i < count; i++) {
            send(Request.END, topic, i);
            long end = reply().readLong();
            List<ReplicaState> states = List.of(new ReplicaState(node, 0, end, end));
            all.add(
                new Partition(
                    i, Optional.of(node), 0, List.of(node), Set.of(node), end, end, states));
          }
          if (all.isEmpty()) {
            throw new RequestFailedException(ErrorCode.UNKNOWN_TOPIC, "no topic " + topic);
          }
          return new TopicDescription(topic, all);
        });
  }

  @Override
  public CompletableFuture<Void> reassign(String topic, int partition, List<NodeId> replicas) {
    return transferLeadership(topic, partition, node);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String topic, int partition, NodeId leader) {
    return CompletableFuture.failedFuture(
        new RequestFailedException(ErrorCode.UNSUPPORTED, "solo has only one node"));
  }

  @Override
  public ReplicatedLog open(String topic, int partition) {
    return new Log(this, topic, partition);
  }

  @Override
  public LogConsumer consumer(String topic) {
    return new PollingConsumer(this, topic);
  }

  @Override
  public void close() {
    sender.shutdown();
    disconnect();
  }

  private record Log(SoloClient client, String topic, int partition) implements ReplicatedLog {
    @Override
    public CompletableFuture<Appended> append(byte[] payload) {
      byte[] record = payload.clone();
      return client.call(
          Request.APPEND,
          topic,
          partition,
          () -> {
            SoloNode.writeRecord(record, client.out);
            return new Appended(client.reply().readLong(), 0);
          });
    }

    @Override
    public CompletableFuture<Batch> read(long from, int maxBytes, Consistency consistency) {
      return client.call(
          Request.READ,
          topic,
          partition,
          () -> {
            client.out.writeLong(from);
            client.out.writeInt(maxBytes);
            long end = client.reply().readLong();
            List<LogRecord> records = new ArrayList<>();
            for (int left = client.in.readInt(); left > 0; left--) {
              records.add(new LogRecord(from + records.size(), SoloNode.readRecord(client.in)));
            }
            if (from < 0 || from > end) {
              throw new RequestFailedException(ErrorCode.OFFSET_OUT_OF_RANGE, "read 0 to " + end);
            }
            return new Batch(from, records, end);
          });
    }

    @Override
    public CompletableFuture<Long> highWatermark(Consistency consistency) {
      return client.call(Request.END, topic, partition, () -> client.reply().readLong());
    }
  }

  /** Queues a request. {@code rest} sends what follows the request's start, and reads the reply. */
  private <T> CompletableFuture<T> call(
      Request request, String topic, int number, Callable<T> rest) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable exchange =
        () -> {
          try {
            send(request, topic, number);
            result.complete(rest.call());
          } catch (LogException e) {
            result.completeExceptionally(e);
          } catch (Exception e) {
            disconnect();
            result.completeExceptionally(failure(request, ErrorCode.NO_LEADER, e));
          }
        };
    try {
      sender.execute(exchange);
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(failure(request, ErrorCode.OVERLOADED, e));
    }
    return result;
  }

  /** An append that failed may have been stored, and must say so by the type of its error. */
  private LogException failure(Request request, ErrorCode reason, Exception cause) {
    ErrorCode code = sender.isShutdown() ? ErrorCode.CLOSED : reason;
    String message = "a request to " + address + " failed: " + cause;
    return request == Request.APPEND
        ? new UnknownOutcomeException(code, message, cause)
        : new RequestFailedException(code, message, cause);
  }

  private void send(Request request, String topic, int number) throws IOException {
    if (sender.isShutdown()) {
      throw new IOException("the client is closed");
    }
    if (socket.isClosed() || !socket.isConnected()) {
      socket = new Socket();
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(deadlineMs);
      socket.connect(new InetSocketAddress(address.host(), address.port()), deadlineMs);
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }
    out.writeByte(request.ordinal());
    out.writeUTF(topic);
    out.writeInt(number);
  }

  private DataInputStream reply() throws IOException {
    out.flush();
    return in;
  }

  private void disconnect() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

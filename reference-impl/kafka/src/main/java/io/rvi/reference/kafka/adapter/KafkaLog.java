package io.rvi.reference.kafka.adapter;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogRecord;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import io.rvi.api.TopicDescription;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.utils.Utils;

/**
 * The log of one partition. Reads are sent to the partition's leader, with the leader epoch that
 * the client last saw.
 */
final class KafkaLog implements ReplicatedLog {
  private static final int FETCH_BYTES_MAX = 8 << 20;

  private final String topic;
  private final int partition;
  private final Appends.Lane lane;
  private final Topics topics;
  private final Operations operations;
  private final AtomicLong highWatermark = new AtomicLong();
  private volatile boolean isLeaderInDoubt;

  /** A request to the leader. */
  private interface Request<T> {
    T send(Broker leader, int epoch) throws IOException;
  }

  KafkaLog(String topic, int partition, Appends appends, Topics topics, Operations operations) {
    this.topic = topic;
    this.partition = partition;
    this.lane = appends.new Lane(topic, partition);
    this.topics = topics;
    this.operations = operations;
  }

  @Override
  public String topic() {
    return topic;
  }

  @Override
  public int partition() {
    return partition;
  }

  @Override
  public CompletableFuture<Appended> append(byte[] payload) {
    return lane.append(payload);
  }

  @Override
  public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
    if (maxBytes < 1) {
      return CompletableFuture.failedFuture(
          new RequestFailedException(
              ErrorCode.INVALID_ARGUMENT, "maxBytes must be 1 or more, not " + maxBytes));
    }
    return ask(consistency, (leader, epoch) -> fetch(leader, epoch, fromOffset, maxBytes));
  }

  @Override
  public CompletableFuture<Long> startOffset() {
    return ask(
        Consistency.COMMITTED,
        (leader, epoch) -> offset(leader, epoch, ListOffsetsRequest.EARLIEST_TIMESTAMP));
  }

  @Override
  public CompletableFuture<Long> highWatermark(Consistency consistency) {
    return ask(consistency, this::end);
  }

  private <T> CompletableFuture<T> ask(Consistency consistency, Request<T> request) {
    if (consistency == Consistency.LINEARIZABLE) {
      return CompletableFuture.failedFuture(
          new RequestFailedException(
              ErrorCode.UNSUPPORTED, "Kafka has no linearizable reads; read at COMMITTED"));
    }
    return operations.start(
        "reading " + topic + "-" + partition,
        () -> {
          try {
            TopicDescription.Partition known = topics.partition(topic, partition, isLeaderInDoubt);
            Broker leader =
                topics.broker(known.leader().orElseThrow(() -> new IOException("no leader")));
            T response = request.send(leader, Math.toIntExact(known.epoch()));
            isLeaderInDoubt = false;
            return response;
          } catch (IOException e) {
            isLeaderInDoubt = true;
            throw e;
          }
        });
  }

  private Batch fetch(Broker leader, int epoch, long from, int maxBytes) throws IOException {
    FetchPartition wanted =
        new FetchPartition()
            .setPartition(partition)
            .setCurrentLeaderEpoch(epoch)
            .setFetchOffset(from)
            .setPartitionMaxBytes(Math.min(maxBytes, FETCH_BYTES_MAX));
    PartitionData data = leader.fetch(topic, List.of(wanted)).get(0);
    if (from < 0 || from > data.highWatermark() || data.errorCode() != Errors.NONE.code()) {
      // Use ListOffsets here, because a new leader's high watermark may lag. Unlike a fetch, a
      // ListOffsets request fails until the high watermark has caught up.
      long end = end(leader, epoch);
      long start = offset(leader, epoch, ListOffsetsRequest.EARLIEST_TIMESTAMP);
      if (from < start || from > end) {
        throw new RequestFailedException(
            ErrorCode.OFFSET_OUT_OF_RANGE,
            "offset "
                + from
                + " of "
                + topic
                + "-"
                + partition
                + " is outside "
                + start
                + " to "
                + end);
      }
      throw new IOException(
          leader.id() + " cannot serve the offset: " + Errors.forCode(data.errorCode()));
    }
    List<LogRecord> records = new ArrayList<>();
    long bytes = 0;
    // Kafka returns whole batches, so the first may begin before the offset.
    for (Record record : FetchResponse.recordsOrFail(data).records()) {
      if (record.offset() >= from) {
        bytes += record.valueSize();
        if (record.offset() >= data.highWatermark() || (bytes > maxBytes && !records.isEmpty())) {
          break;
        }
        records.add(new LogRecord(record.offset(), Utils.toArray(record.value())));
      }
    }
    if (records.isEmpty() && from < data.highWatermark()) {
      throw new IOException(leader.id() + " returned no record below its high watermark");
    }
    highWatermark.accumulateAndGet(data.highWatermark(), Math::max);
    return new Batch(from, records, data.highWatermark());
  }

  private long end(Broker leader, int epoch) throws IOException {
    long end = offset(leader, epoch, ListOffsetsRequest.LATEST_TIMESTAMP);
    return highWatermark.accumulateAndGet(end, Math::max);
  }

  private long offset(Broker leader, int epoch, long timestamp) throws IOException {
    ListOffsetsPartition wanted =
        new ListOffsetsPartition()
            .setPartitionIndex(partition)
            .setCurrentLeaderEpoch(epoch)
            .setTimestamp(timestamp);
    var found =
        leader.offsets(topic, ListOffsetsRequest.CONSUMER_REPLICA_ID, List.of(wanted)).get(0);
    if (found.errorCode() != Errors.NONE.code()) {
      throw new IOException(leader.id() + " responded " + Errors.forCode(found.errorCode()));
    }
    return found.offset();
  }
}

package io.rvi.reference.kafka.adapter;

import io.rvi.api.NodeId;
import io.rvi.spi.Endpoint;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * Sends blocking requests to one broker, encoded by Kafka's own classes. Kafka's admin client and
 * consumer are unsuitable: they cannot address a follower, and they hang if the broker that they
 * chose is paused.
 */
final class Broker implements AutoCloseable {
  private final NodeId id;
  private final Endpoint address;
  private final String clientId;
  private final int timeoutMs;
  private final Deque<Socket> idle = new ConcurrentLinkedDeque<>();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  Broker(NodeId id, Endpoint address, String clientId, int timeoutMs) {
    this.id = id;
    this.address = address;
    this.clientId = clientId;
    this.timeoutMs = timeoutMs;
  }

  NodeId id() {
    return id;
  }

  MetadataResponseTopic metadata(String topic) throws IOException {
    MetadataRequestData request =
        new MetadataRequestData()
            .setAllowAutoTopicCreation(false)
            .setTopics(List.of(new MetadataRequestTopic().setName(topic)));
    return ((MetadataResponseData) call(request, 12)).topics().iterator().next();
  }

  CreatableTopicResult create(CreatableTopic topic) throws IOException {
    CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(timeoutMs);
    request.topics().add(topic);
    return ((CreateTopicsResponseData) call(request, 7)).topics().iterator().next();
  }

  List<ListOffsetsPartitionResponse> offsets(
      String topic, int replicaId, List<ListOffsetsPartition> partitions) throws IOException {
    ListOffsetsRequestData request =
        new ListOffsetsRequestData()
            .setReplicaId(replicaId)
            .setTopics(List.of(new ListOffsetsTopic().setName(topic).setPartitions(partitions)));
    return ((ListOffsetsResponseData) call(request, 7))
        .topics().stream().flatMap(one -> one.partitions().stream()).toList();
  }

  /** Fetches committed records without waiting. Version 12 is the last that accepts topic names. */
  List<PartitionData> fetch(String topic, List<FetchPartition> partitions) throws IOException {
    FetchRequestData request =
        new FetchRequestData()
            .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(partitions)));
    return ((FetchResponseData) call(request, 12))
        .responses().stream().flatMap(one -> one.partitions().stream()).toList();
  }

  private ApiMessage call(ApiMessage request, int version) throws IOException {
    Socket reused = idle.pollFirst();
    Socket socket = reused == null ? new Socket() : reused;
    try {
      if (reused == null) {
        connect(socket);
      }
      ApiMessage response = exchange(socket, request, (short) version);
      idle.addFirst(socket);
      return response;
    } catch (IOException e) {
      discard(socket);
      if (reused == null || e instanceof SocketTimeoutException) {
        throw new IOException(id + " at " + address + ": " + e, e);
      }
      // The broker may have restarted since this connection was last used.
      return call(request, version);
    }
  }

  private void connect(Socket socket) throws IOException {
    open.add(socket);
    if (closed) {
      throw new IOException("the client is closed");
    }
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(timeoutMs);
    socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutMs);
  }

  private ApiMessage exchange(Socket socket, ApiMessage request, short version) throws IOException {
    RequestHeader header = new RequestHeader(ApiKeys.forId(request.apiKey()), version, clientId, 0);
    ByteBuffer body =
        RequestUtils.serialize(header.data(), header.headerVersion(), request, version);
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + body.remaining());
    socket.getOutputStream().write(frame.putInt(body.remaining()).put(body).array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] response = new byte[in.readInt()];
    in.readFully(response);
    return AbstractResponse.parseResponse(ByteBuffer.wrap(response), header).data();
  }

  private void discard(Socket socket) {
    open.remove(socket);
    try {
      socket.close();
    } catch (IOException ignored) {
      // The file descriptor is released even if closing fails.
    }
  }

  @Override
  public void close() {
    closed = true;
    open.forEach(this::discard);
  }
}

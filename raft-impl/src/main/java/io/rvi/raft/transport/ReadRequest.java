package io.rvi.raft.transport;

import io.rvi.raft.link.Frame;
import io.rvi.raft.wire.Query;
import java.nio.BufferUnderflowException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;

/** A client's request for records, with the query that its frame carries. */
record ReadRequest(Frame frame, Query.Read query, boolean isLinearizable) {
  /** Returns empty if the frame is any other request. */
  static Optional<ReadRequest> of(Frame frame) {
    if (!(frame.body() instanceof RaftClientRequestProto client) || client.hasWrite()) {
      return Optional.empty();
    }
    try {
      Query query = Query.parse(client.getMessage().getContent());
      Query inner = query instanceof Query.Linearizable wrapped ? wrapped.query() : query;
      return inner instanceof Query.Read read
          ? Optional.of(new ReadRequest(frame, read, query instanceof Query.Linearizable))
          : Optional.empty();
    } catch (IllegalArgumentException | BufferUnderflowException malformed) {
      return Optional.empty(); // The state machine rejects it.
    }
  }

  int maxBytes() {
    return query.maxBytes();
  }

  /** Returns the same request for at most this many bytes. */
  ReadRequest limitedTo(int bytes) {
    Query.Read read = new Query.Read(query.fromOffset(), Math.min(bytes, maxBytes()));
    Query whole = isLinearizable ? new Query.Linearizable(read) : read;
    RaftClientRequestProto.Builder body = ((RaftClientRequestProto) frame.body()).toBuilder();
    body.getMessageBuilder().setContent(whole.encode());
    return new ReadRequest(new Frame(frame.kind(), frame.id(), body.build()), read, isLinearizable);
  }
}

package io.rvi.raft.transport;

import io.rvi.raft.link.Frame;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;

/**
 * Inspects the start of a request's body, before the node has room for the rest. A malformed body
 * is not reported here, because the decoder reports it later.
 */
final class RequestHead {
  private RequestHead() {}

  /** Whether a complete body is a client's write, or a leader's message with entries. */
  static boolean hasRecords(Frame.Kind kind, ByteBuffer body) {
    try {
      CodedInputStream in = CodedInputStream.newInstance(body);
      return (kind == Frame.Kind.CLIENT && seek(in, RaftClientRequestProto.WRITE_FIELD_NUMBER))
          || (kind == Frame.Kind.APPEND
              && seek(in, AppendEntriesRequestProto.ENTRIES_FIELD_NUMBER));
    } catch (IOException malformed) {
      return false;
    }
  }

  /** Returns bytes that identify the group of a client's request, or none if it names no group. */
  static ByteString group(ByteBuffer head) {
    try {
      CodedInputStream in = CodedInputStream.newInstance(head);
      if (!seek(in, RaftClientRequestProto.RPCREQUEST_FIELD_NUMBER)) {
        return ByteString.EMPTY;
      }
      var unused = in.readRawVarint32(); // The length of the nested message.
      return seek(in, RaftRpcRequestProto.RAFTGROUPID_FIELD_NUMBER)
          ? in.readBytes()
          : ByteString.EMPTY;
    } catch (IOException malformed) {
      return ByteString.EMPTY;
    }
  }

  private static boolean seek(CodedInputStream in, int field) throws IOException {
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (WireFormat.getTagFieldNumber(tag) == field) {
        return true;
      }
      if (!in.skipField(tag)) {
        break;
      }
    }
    return false;
  }
}

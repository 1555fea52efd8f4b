package io.rvi.raft.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Creates a topic. The reply is the resulting {@link Topic}, whose partition count and replication
 * factor can differ from the request if the name was already taken. The reply is empty if the
 * cluster has fewer nodes than the requested replicas.
 *
 * @param partitions at least 1
 * @param replicas the replication factor, at least 1
 */
public record CreateTopic(String name, int partitions, int replicas) implements CatalogCommand {
  static final byte KIND = 1;

  /** Serializes the kind, partitions, replicas and name, in that order. */
  @Override
  public ByteString encode() {
    return ByteString.copyFrom(
            ByteBuffer.allocate(9).put(KIND).putInt(partitions).putInt(replicas).flip())
        .concat(ByteString.copyFromUtf8(name));
  }

  static CreateTopic read(ByteBuffer in) {
    int partitions = in.getInt();
    int replicas = in.getInt();
    return new CreateTopic(StandardCharsets.UTF_8.decode(in).toString(), partitions, replicas);
  }
}

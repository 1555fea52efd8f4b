package io.rvi.raft.wire;

import io.rvi.api.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * A topic and the replica assignments of its partitions.
 *
 * @param replicas the replication factor that the topic was created with
 * @param rows one row per partition, in partition order
 */
public record Topic(String name, int replicas, List<Row> rows) {
  public Topic {
    rows = List.copyOf(rows);
  }

  /**
   * Returns a new topic.
   *
   * @param assignment the replicas of each partition, with the preferred leader first
   */
  public static Topic created(String name, List<List<NodeId>> assignment) {
    return new Topic(
        name, assignment.get(0).size(), assignment.stream().map(Row::created).toList());
  }

  /** The number of partitions. */
  public int partitions() {
    return rows.size();
  }

  /** Returns the target nodes of each partition, with the preferred leader first. */
  public List<List<NodeId>> assignment() {
    return rows.stream().map(Row::target).toList();
  }

  /**
   * Returns a number that increases with each reassignment or lost replica of any partition. Of two
   * copies of the topic, the one with the higher number is newer.
   */
  public long version() {
    return rows.stream().mapToLong(Row::generation).sum();
  }

  /** Returns a copy in which one partition's row is replaced. */
  public Topic with(int partition, Row row) {
    List<Row> changed = new ArrayList<>(rows);
    changed.set(partition, row);
    return new Topic(name, replicas, changed);
  }

  /** Serializes the name's length, the name, the replica and partition counts, and the rows. */
  public ByteString encode() {
    byte[] text = name.getBytes(StandardCharsets.UTF_8);
    int rowBytes = rows.stream().mapToInt(Row::bytes).sum();
    ByteBuffer out = ByteBuffer.allocate(12 + text.length + rowBytes);
    out.putInt(text.length).put(text).putInt(replicas).putInt(partitions());
    rows.forEach(row -> row.write(out));
    return ByteString.copyFrom(out.flip());
  }

  /** Parses the output of {@link #encode}. */
  public static Topic parse(ByteString bytes) {
    ByteBuffer in = bytes.asReadOnlyByteBuffer();
    byte[] text = new byte[in.getInt()];
    in.get(text);
    int replicas = in.getInt();
    List<Row> rows = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      rows.add(Row.read(in));
    }
    return new Topic(new String(text, StandardCharsets.UTF_8), replicas, rows);
  }
}

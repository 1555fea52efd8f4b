package io.rvi.raft.ratis;

import io.rvi.raft.storage.EntryFrame;
import io.rvi.raft.storage.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * Appends entries to one segment file, in the same bytes as Ratis's own stream. That stream
 * computes its checksums in Java, and writes every byte twice, first as a zero.
 *
 * <p>Thread-safe, because Ratis closes the stream from another thread if its writer hangs, and then
 * frees the buffer.
 */
final class SegmentWriter extends SegmentedRaftLogOutputStream {
  /**
   * An fsync is faster if the file has not grown, so zeros are written ahead of small writes. They
   * must serve this many fsyncs to repay their own writing.
   */
  private static final int SYNCS_PER_PREALLOCATION = 16;

  private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(256 << 10).asReadOnlyBuffer();

  private final long firstIndex;
  private final FileChannel channel;
  private final ByteBuffer buffer;
  private final Policy policy;
  private final SegmentSyncs syncs;
  private final CRC32C checksum = new CRC32C();

  // Positions in the file. Zeros lie between written and allocated, if that is higher.
  private long flushed;
  private long written;
  private long allocated;

  private boolean isSynced;
  private boolean isFull;
  private boolean isClosed;

  /**
   * How a log's segments are written.
   *
   * @param fsync whether each flush ends with an fsync
   */
  record Policy(boolean fsync, long segmentBytes, long preallocatedBytes) {}

  /** Continues a file that ends with its header or with an entry. */
  SegmentWriter(SegmentFile file, ByteBuffer buffer, Policy policy, SegmentSyncs syncs)
      throws IOException {
    super(file.path().toFile(), true, 0, 0, buffer);
    super.close(); // Closing the superclass's channel later would cut the file back.
    this.firstIndex = file.firstIndex();
    this.channel = FileChannel.open(file.path(), StandardOpenOption.WRITE);
    this.buffer = buffer;
    this.policy = policy;
    this.syncs = syncs;
    this.written = channel.size();
    this.flushed = written;
  }

  @Override
  public synchronized void write(LogEntryProto entry) throws IOException {
    if (isClosed) {
      throw new ClosedChannelException();
    }
    int framedBytes = CodedOutputStream.computeMessageSizeNoTag(entry);
    int bytes = framedBytes + EntryFrame.CHECKSUM_BYTES;
    if (bytes > buffer.remaining()) {
      drain(buffer);
    }
    // The buffer follows this node's settings, and the leader's may allow larger entries.
    boolean fits = bytes <= buffer.remaining();
    ByteBuffer target = fits ? buffer : ByteBuffer.allocate(bytes);
    int start = target.position();
    CodedOutputStream coded = CodedOutputStream.newInstance(target);
    coded.writeMessageNoTag(entry);
    coded.flush();
    checksum.reset();
    checksum.update(target.slice(start, framedBytes));
    target.putInt((int) checksum.getValue());
    if (!fits) {
      drain(target);
    }
  }

  @Override
  public synchronized void flush() throws IOException {
    if (channel == null) {
      return; // The constructor is closing the superclass.
    }
    syncs.check();
    drain(buffer);
    if (policy.fsync()) {
      preallocate();
      channel.force(false);
      isSynced = true;
    }
    flushed = written;
  }

  private void drain(ByteBuffer source) throws IOException {
    try {
      for (source.flip(); source.hasRemaining(); ) {
        isSynced = false;
        written += channel.write(source, written);
      }
    } finally {
      source.clear();
    }
  }

  private void preallocate() throws IOException {
    if (written >= allocated
        && (written - flushed) * SYNCS_PER_PREALLOCATION <= policy.preallocatedBytes()) {
      long end = Math.min(policy.segmentBytes(), written + policy.preallocatedBytes());
      for (allocated = written; allocated < end; ) {
        int bytes = (int) Math.min(ZEROS.capacity(), end - allocated);
        allocated += channel.write(ZEROS.slice(0, bytes), allocated);
      }
    }
  }

  /** Says that the next {@link #close} only makes way for the next segment. */
  synchronized void markFull() {
    isFull = true;
  }

  /**
   * Closes the file. It and all earlier segments are then synced, unless it is {@linkplain
   * #markFull full} and the log has no fsync.
   */
  @Override
  public synchronized void close() throws IOException {
    if (isClosed) {
      return;
    }
    isClosed = true;
    boolean isHandedOver = false;
    try {
      drain(buffer);
      channel.truncate(written);
      isHandedOver = isFull && !policy.fsync() && syncs.closeLater(channel, firstIndex);
      if (!isHandedOver) {
        if (!isSynced) {
          channel.force(false);
        }
        syncs.finish();
      }
    } finally {
      if (!isHandedOver) {
        channel.close();
      }
    }
  }
}

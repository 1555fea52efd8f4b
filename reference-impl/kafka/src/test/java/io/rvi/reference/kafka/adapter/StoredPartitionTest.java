package io.rvi.reference.kafka.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;
import io.rvi.spi.OfflineLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reading segments that Kafka's own classes encoded, both intact and after a power loss. */
final class StoredPartitionTest {
  private static final int EPOCH = 7;

  @TempDir private Path dataDir;

  @Test
  void shouldReadAllSegmentsInOrder() throws IOException {
    write(12, batch(12, Compression.gzip().build()));
    write(10, batch(10, Compression.NONE));

    assertThat(read()).containsExactly("10:r10", "11:r11", "12:r12", "13:r13");
    try (OfflineLog log = new StoredPartition(dataDir, "t", 0)) {
      assertThat(log.startOffset()).isEqualTo(10);
      assertThat(log.next().orElseThrow().epoch()).isEqualTo(EPOCH);
    }
  }

  @Test
  void shouldEndBeforeATornBatchAndLeaveTheFileAsItIs() throws IOException {
    byte[] last = batch(2, Compression.NONE);
    for (int kept = 0; kept < last.length - 1; kept++) {
      byte[] cut = Arrays.copyOf(last, kept);
      for (byte[] tail : List.of(cut, Arrays.copyOf(cut, 4_096))) {
        Path file = write(0, batch(0, Compression.NONE), tail);
        byte[] before = Files.readAllBytes(file);

        assertThat(read()).as("%d of %d bytes", kept, tail.length).containsExactly("0:r0", "1:r1");
        assertThat(file).hasBinaryContent(before);
      }
    }
  }

  @Test
  void shouldNameDamageBeforeTheEnd() throws IOException {
    byte[] flipped = batch(0, Compression.NONE);
    flipped[flipped.length - 2] ^= 1;
    Path file = write(0, flipped, batch(2, Compression.NONE));

    assertThatIOException().isThrownBy(this::read).withMessageStartingWith(file + " at byte 0");

    write(0, flipped);
    write(2, batch(2, Compression.NONE));

    assertThatIOException().isThrownBy(this::read).withMessageContaining("another segment follows");
  }

  @Test
  void shouldTellAnEmptyReplicaFromAnAbsentOne() throws IOException {
    assertThatExceptionOfType(RequestFailedException.class)
        .isThrownBy(this::read)
        .matches(refused -> refused.code() == ErrorCode.UNKNOWN_PARTITION);

    write(0);

    assertThat(read()).isEmpty();
  }

  /** Encodes a batch of two records, each named after its offset. */
  private static byte[] batch(long offset, Compression compression) {
    return Utils.toArray(
        MemoryRecords.withRecords(offset, compression, EPOCH, record(offset), record(offset + 1))
            .buffer());
  }

  private static SimpleRecord record(long offset) {
    return new SimpleRecord(("r" + offset).getBytes(StandardCharsets.US_ASCII));
  }

  private Path write(long baseOffset, byte[]... parts) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(bytes::writeBytes);
    Path directory = Files.createDirectories(dataDir.resolve("t-0"));
    return Files.write(
        directory.resolve(String.format(Locale.ROOT, "%020d.log", baseOffset)),
        bytes.toByteArray());
  }

  private List<String> read() throws IOException {
    List<String> records = new ArrayList<>();
    try (OfflineLog log = new StoredPartition(dataDir, "t", 0)) {
      for (var next = log.next(); next.isPresent(); next = log.next()) {
        OfflineLog.Entry entry = next.get();
        records.add(entry.offset() + ":" + new String(entry.payload(), StandardCharsets.US_ASCII));
      }
    }
    return records;
  }
}

package io.rvi.bench.experiment.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.host.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the count of stored bytes includes only written data, not preallocated space. */
final class ByteCountTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 4095, 4096, 4097, 100_000})
  void shouldCountTheSameWithAndWithoutPreallocation(int length, @TempDir Path node)
      throws IOException {
    byte[] log = new byte[length];
    log[length - 1] = 1;

    Files.write(node.resolve("segment"), log);
    assertThat(ByteCount.bytesUnder(new LocalHost(), node)).isEqualTo(length);
    Files.write(node.resolve("segment"), Arrays.copyOf(log, 1 << 20));
    Files.write(node.resolve("next-segment"), new byte[1 << 20]);
    assertThat(ByteCount.bytesUnder(new LocalHost(), node)).isEqualTo(length);
  }
}

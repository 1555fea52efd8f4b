package io.rvi.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BaselineFileTest {
  @TempDir private Path temp;

  @Test
  void shouldNeverGrowAFileThatItSyncs() throws IOException {
    ByteBuffer uneven = ByteBuffer.allocate(BaselineSocket.READ_MAX - 1);
    try (BaselineFile file = BaselineFile.open(temp.resolve("ring"), true)) {
      long bytes = file.size();

      for (long written = 0; written < 2 * bytes; written += uneven.capacity()) {
        file.write(uneven.clear());
      }

      assertThat(file.size()).isPositive().isEqualTo(bytes);
    }
  }
}

package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests which obstacles make the sync of a directory fail. */
final class DirectoriesTest {
  @Test
  void shouldReportAMissingDirectory(@TempDir Path root) {
    assertThatThrownBy(() -> Directories.sync(root.resolve("missing")))
        .isInstanceOf(NoSuchFileException.class);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldAcceptAFileSystemThatCannotSyncDirectories() {
    assertThatCode(() -> Directories.sync(Path.of("/proc/self"))).doesNotThrowAnyException();
  }

  @Test
  void shouldKeepAPendingInterrupt(@TempDir Path root) throws IOException {
    Thread.currentThread().interrupt();
    try {
      Directories.sync(root);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}

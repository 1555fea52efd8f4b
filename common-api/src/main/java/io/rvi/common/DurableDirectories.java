package io.rvi.common;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates directories whose names survive a power loss, which no fsync inside them ensures. */
public final class DurableDirectories {
  private DurableDirectories() {}

  /** Creates a directory and its missing parents, and syncs the parent of each. */
  public static void create(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent == null || Files.isDirectory(directory)) {
      return;
    }
    create(parent);
    Files.createDirectories(directory);
    try (FileChannel channel = FileChannel.open(parent)) {
      channel.force(true);
    }
  }
}

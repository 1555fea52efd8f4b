package io.rvi.raft.storage;

import io.rvi.raft.replica.CommitPoint;
import io.rvi.raft.wire.Names;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Lets tests in other packages find and alter the groups in a stopped node's data directory. */
public final class StoredGroups {
  private StoredGroups() {}

  /** The directory of a topic's first partition. */
  public static Path home(Path data, String topic) throws IOException {
    String group = Names.partition(NodeDirectory.clusterOf(data), topic, 0).getUuid().toString();
    return data.resolve("groups").resolve(group);
  }

  /** Returns the file that records the last known committed entry of a topic's first partition. */
  public static Path commitFile(Path data, String topic) throws IOException {
    return CommitPoint.fileIn(home(data, topic));
  }

  /** The index that a replica with these files would report as committed after a restart. */
  public static long committedIndex(Path home) {
    try {
      return CommitPoint.read(home).get().getIndex();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Resets the registry entry of a topic's first partition to {@code PLANNED}, the state that it
   * had before its directory was created.
   */
  public static void markPlanned(Path data, String topic) throws IOException, StartException {
    GroupRegistry registry = GroupRegistry.read(data.resolve("groups.list"));
    GroupEntry entry = Objects.requireNonNull(registry.find(GroupEntry.name(topic, 0)));
    registry.put(List.of(entry.as(GroupEntry.State.PLANNED)));
  }
}

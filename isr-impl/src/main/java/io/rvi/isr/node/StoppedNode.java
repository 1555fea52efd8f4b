package io.rvi.isr.node;

import io.rvi.api.ErrorCode;
import io.rvi.api.RequestFailedException;
import io.rvi.isr.log.Disk;
import io.rvi.isr.log.RealDisk;
import io.rvi.isr.log.StoppedLog;
import io.rvi.isr.log.StorageDirectory;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Locates the logs in a stopped node's data directory. */
public final class StoppedNode {
  private StoppedNode() {}

  /**
   * Opens the log of a partition for reading.
   *
   * @throws RequestFailedException with {@link ErrorCode#UNKNOWN_PARTITION} if the directory holds
   *     no replica of the partition
   * @throws IOException if the directory is in use, is unreadable, or contains logs of two
   *     different topics with the given name. The exception's message names the directory
   */
  public static OfflineLog open(Path dataDir, String topic, int partition) throws IOException {
    StorageDirectory.requireUnused(dataDir);
    Disk disk = RealDisk.toRead();
    Path logs = dataDir.resolve(NodeStorage.LOGS);
    TopicPartition wanted = new TopicPartition(topic, partition);
    List<String> found =
        disk.exists(logs)
            ? disk.list(logs).stream()
                .filter(
                    name ->
                        ReplicaName.parse(name)
                            .map(ReplicaName::partition)
                            .equals(Optional.of(wanted)))
                .toList()
            : List.of();
    if (found.isEmpty()) {
      throw new RequestFailedException(
          ErrorCode.UNKNOWN_PARTITION, dataDir + " holds no replica of " + wanted);
    }
    if (found.size() > 1) {
      throw new IOException(
          logs
              + " holds "
              + found
              + ", from different topics with the same name; check with dump-log which one you want,"
              + " and move the other out of a copy of the data directory");
    }
    return StoppedLog.open(disk, logs.resolve(found.get(0)));
  }
}

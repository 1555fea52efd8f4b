package io.rvi.isr.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The file that binds a data directory to the cluster that it first joined. */
public final class ClusterIdFile {
  /**
   * The file's format version. A version 1 file contains only the id, without a header or checksum.
   */
  private static final int VERSION = 2;

  private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private final SideFile file;

  /**
   * Creates an accessor for the file in the data directory {@code root}. The file is not read yet.
   */
  public ClusterIdFile(Disk disk, Path root) {
    file = new SideFile(disk, root.resolve("cluster-id"), "rvi-cluster-id", VERSION);
  }

  /** The cluster's id, or null if the directory has not joined one. */
  public @Nullable UUID read() throws LogFailure {
    if (!file.exists()) {
      return null;
    }
    try {
      String bare = new String(file.readBytes(), StandardCharsets.UTF_8).strip();
      String id = ID.matcher(bare).matches() ? bare : String.join("", file.read());
      if (!ID.matcher(id).matches()) {
        throw new SideFile.Unreadable(file.path() + " does not hold a cluster id");
      }
      return UUID.fromString(id);
    } catch (SideFile.Unreadable e) {
      throw new LogFailure(
          LogFailure.Kind.DAMAGED,
          e.getMessage()
              + ": restore it from another node's directory, or check that this node is configured"
              + " with its own cluster's ZooKeeper and only then delete it",
          e);
    } catch (IOException e) {
      throw failure("read", e);
    }
  }

  /** Stores the id that ZooKeeper has confirmed, durably and in the current format. */
  public void write(UUID clusterId) throws LogFailure {
    List<String> lines = List.of(clusterId.toString());
    try {
      if (!file.holds(lines)) {
        file.write(lines);
      }
    } catch (IOException e) {
      throw failure("write", e);
    }
  }

  private LogFailure failure(String action, IOException cause) {
    return cause instanceof LogFailure known
        ? known
        : new LogFailure(
            LogFailure.Kind.DISK, "cannot " + action + " " + file.path() + ": " + cause, cause);
  }
}

package io.rvi.isr.log;

import io.rvi.common.DirectoryLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's data directory. It tracks the lock, the storage identity, the replicas for which the
 * storage may have acknowledged records, and whether the last shutdown was clean. One thread at a
 * time may use it.
 *
 * <p>The identity includes a random <em>storage id</em>. Under a new id, the node's earlier
 * acknowledgements no longer count. After opening the directory, the caller opens the logs,
 * replaces the storage id if they may have lost acknowledged records, and then calls {@link
 * #judged}. Opening a log can destroy the evidence of a loss. So if a start is interrupted before
 * {@code judged} completes, the next start assumes the same possible losses.
 *
 * <p>The replica list is part of the identity file so that the two cannot be lost or updated
 * separately.
 */
public final class StorageDirectory {
  /** The subdirectory that holds one log directory per replica. */
  public static final String LOGS = "logs";

  static final String CLEAN_STOP = "clean-stop";
  static final String CLEAN_STOP_KIND = "rvi-clean-stop";
  static final String OWNER = "storage";
  static final String OWNER_KIND = "rvi-logs-of";

  private static final int VERSION = 1;
  private static final String STORAGE_ID = "storage-id ";

  /** The boot token used if the identity file is unreadable. It matches no real boot token. */
  private static final String NEVER_JUDGED = "(never judged)";

  private final Disk disk;
  private final Path path;
  private final DirectoryLock lock;
  private final String bootToken;
  private final SideFile identityFile;
  private final SideFile cleanStopFile;

  /**
   * The file that records which storage id the {@link #LOGS} directory belongs to. It is needed
   * because that directory may be a separate mount point.
   */
  private final SideFile ownerFile;

  private final List<String> warnings = new ArrayList<>();

  /** The storage identity. It always matches the durable content of the identity file. */
  private StorageIdentity identity;

  private final boolean cleanStop;
  private final boolean powerLossPossible;

  /**
   * The node that opens the directory.
   *
   * @param bootToken a value that changes whenever unflushed data may have been lost, such as the
   *     kernel's boot id
   * @param newStorageIds generates random storage ids
   */
  public record Tenant(String cluster, int node, String bootToken, Supplier<UUID> newStorageIds) {
    private String words() {
      return "node " + node + " of cluster " + cluster;
    }

    private String process() {
      return words() + ", process " + ProcessHandle.current().pid();
    }
  }

  private StorageDirectory(Disk disk, Path path, DirectoryLock lock, Tenant tenant)
      throws IOException {
    this.disk = disk;
    this.path = path;
    this.lock = lock;
    this.bootToken = tenant.bootToken();
    this.identityFile = StorageIdentity.file(disk, path);
    this.cleanStopFile = new SideFile(disk, path.resolve(CLEAN_STOP), CLEAN_STOP_KIND, VERSION);
    this.ownerFile = new SideFile(disk, path.resolve(LOGS).resolve(OWNER), OWNER_KIND, VERSION);
    boolean blank = DirectoryContents.of(path).isBlank();
    @Nullable StorageIdentity found = readIdentity(blank);
    if (found != null) {
      checkOurs(found, tenant);
    }
    lock.sign(tenant.process()); // Write to the lock file only after the ownership check.
    this.cleanStop = found != null && readCleanStop(found);
    this.powerLossPossible =
        !cleanStop && (found == null || !found.bootToken().equals(tenant.bootToken()));
    this.identity = found != null ? found : formatted(tenant, blank);
    // A clean stop rules out data loss. Record the new boot token now, because the clean-stop
    // marker is about to be deleted.
    StorageIdentity begun = cleanStop ? identity.withBootToken(bootToken) : identity;
    if (!begun.equals(found)) {
      begun.write(identityFile);
      identity = begun;
    }
    if (cleanStopFile.exists()) {
      cleanStopFile.delete();
    }
  }

  private static StorageIdentity formatted(Tenant tenant, boolean blank) {
    return new StorageIdentity(
        tenant.cluster(),
        tenant.node(),
        tenant.newStorageIds().get(),
        blank ? tenant.bootToken() : NEVER_JUDGED,
        Set.of());
  }

  /**
   * Opens and locks a directory, and creates it if it does not exist. A lock file left by a dead
   * process is reused. The clean-stop marker is durably deleted before the call returns.
   *
   * @throws LogFailure if the directory is in use, belongs to another node or holds only foreign
   *     files, in which cases its contents are unchanged; or if the disk fails
   */
  public static StorageDirectory open(Disk disk, Path path, Tenant tenant) throws LogFailure {
    try {
      disk.createDirectories(path);
      DirectoryContents.of(path).requireOurs(); // Check first: locking may create a file.
      DirectoryLock lock = DirectoryLock.take(path);
      try {
        return new StorageDirectory(disk, path, lock, tenant);
      } catch (IOException e) {
        lock.close();
        throw e;
      }
    } catch (DirectoryLock.InUse e) {
      throw inUse(e, tenant.process() + " needs one of its own");
    } catch (LogFailure e) {
      throw e;
    } catch (IOException e) {
      throw new LogFailure(
          LogFailure.Kind.DISK, "cannot use the data directory " + path + ": " + e, e);
    }
  }

  /**
   * Checks that no node is using a directory, without changing anything.
   *
   * @throws LogFailure if a node is using it; the message names that node
   */
  public static void requireUnused(Path path) throws IOException {
    try {
      DirectoryLock.requireFree(path);
    } catch (DirectoryLock.InUse e) {
      throw inUse(e, "stop it first");
    }
  }

  private static LogFailure inUse(DirectoryLock.InUse cause, String remedy) {
    return new LogFailure(LogFailure.Kind.NOT_OURS, cause.getMessage() + "; " + remedy, null);
  }

  private @Nullable StorageIdentity readIdentity(boolean blank) throws IOException {
    try {
      return StorageIdentity.read(identityFile);
    } catch (SideFile.Unreadable e) {
      if (!blank) {
        warnings.add(
            e.getMessage()
                + "; the storage gets a new identity and must catch up before it rejoins the ISR");
      }
      return null;
    }
  }

  private void checkOurs(StorageIdentity found, Tenant tenant) throws LogFailure {
    if (!found.cluster().equals(tenant.cluster()) || found.node() != tenant.node()) {
      throw new LogFailure(
          LogFailure.Kind.NOT_OURS,
          "the data directory "
              + path
              + " belongs to node "
              + found.node()
              + " of cluster "
              + found.cluster()
              + ", not to "
              + tenant.words()
              + "; check the data directories",
          null);
    }
  }

  private boolean readCleanStop(StorageIdentity found) throws IOException {
    if (!cleanStopFile.exists()) {
      return false;
    }
    try {
      return cleanStopFile.read().equals(List.of(STORAGE_ID + found.storageId()));
    } catch (SideFile.Unreadable e) {
      warnings.add(e.getMessage() + "; the stop counts as unclean");
      return false;
    }
  }

  public Path path() {
    return path;
  }

  public StorageIdentity identity() {
    return identity;
  }

  /** Whether all logs were closed cleanly the last time the directory was used. */
  public boolean cleanStop() {
    return cleanStop;
  }

  /**
   * Whether unflushed data may have been lost: the last stop was unclean, and the boot token is
   * unknown or has changed since the last call to {@link #judged}.
   */
  public boolean powerLossPossible() {
    return powerLossPossible;
  }

  /** One line for each of the directory's own files that could not be read or closed. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Checks that every replica listed in the identity file still has its log. Returns one message
   * per loss, and each message names the affected directory. Call this before opening any log,
   * because opening creates missing files.
   *
   * @throws LogFailure if the disk fails
   */
  public List<String> losses() throws LogFailure {
    List<String> losses = new ArrayList<>();
    try {
      for (String replica : identity.replicas()) {
        Path directory = path.resolve(LOGS).resolve(replica);
        if (!holdsLog(directory)) {
          losses.add(directory + " held a replica, but the directory or its log is missing");
        }
      }
      boolean expected = losses.isEmpty() && !identity.replicas().isEmpty();
      if (expected && !ownsLogs()) {
        losses.add(
            path.resolve(LOGS)
                + " may hold outdated logs: "
                + ownerFile.path()
                + " does not name this storage");
      }
    } catch (IOException e) {
      throw new LogFailure(
          LogFailure.Kind.DISK, "cannot look for the logs under " + path + ": " + e, e);
    }
    return losses;
  }

  /** Whether a directory has a segment. Once created, a log always has at least one. */
  private boolean holdsLog(Path directory) throws IOException {
    return disk.exists(directory)
        && disk.list(directory).stream().anyMatch(name -> name.matches("\\d{20}\\.log"));
  }

  private boolean ownsLogs() throws IOException {
    return ownerFile.holds(List.of(STORAGE_ID + identity.storageId()));
  }

  /** Durably replaces the storage id, which invalidates all acknowledgements under the old id. */
  public void replaceIdentity(UUID storageId) throws LogFailure {
    write(identity.withStorageId(storageId));
  }

  /**
   * Durably records that the startup check for data loss is complete: all logs were opened, and the
   * storage id was replaced if necessary.
   *
   * @param replicas the directory names of the replicas that the storage holds; they replace the
   *     previous list
   */
  public void judged(Set<String> replicas) throws LogFailure {
    // Write the owner file first. Without it, the replicas listed in the identity file count as
    // lost.
    try {
      if (!ownsLogs()) {
        disk.createDirectories(path.resolve(LOGS));
        disk.forceDirectory(path);
        ownerFile.write(List.of(STORAGE_ID + identity.storageId()));
      }
    } catch (IOException e) {
      throw cannotWrite(ownerFile, e);
    }
    writeHeld(identity.withBootToken(bootToken).withReplicas(replicas));
  }

  /**
   * Durably adds replicas to the identity file. From then on, it counts as data loss if the
   * directory of one of these replicas is missing. The number of fsyncs does not depend on the
   * number of replicas.
   *
   * @param replicas the names of the replicas' directories, each of which must hold a durable log
   */
  public void hold(Collection<String> replicas) throws LogFailure {
    Set<String> more = new TreeSet<>(identity.replicas());
    more.addAll(replicas);
    writeHeld(identity.withReplicas(more));
  }

  /**
   * Writes an identity with an updated replica list. The logs directory is fsynced first, so that
   * no replica is listed before its directory is durable.
   */
  private void writeHeld(StorageIdentity changed) throws LogFailure {
    Path logs = path.resolve(LOGS);
    try {
      disk.forceDirectory(logs);
    } catch (IOException e) {
      throw new LogFailure(LogFailure.Kind.DISK, "cannot flush " + logs + ": " + e, e);
    }
    write(changed);
  }

  /**
   * Durably removes a replica from the identity file, so that its directory can be deleted without
   * counting as data loss.
   *
   * @param replica the name of the replica's directory
   */
  public void release(String replica) throws LogFailure {
    Set<String> fewer = new TreeSet<>(identity.replicas());
    fewer.remove(replica);
    write(identity.withReplicas(fewer));
  }

  private void write(StorageIdentity changed) throws LogFailure {
    if (changed.equals(identity)) {
      return;
    }
    try {
      changed.write(identityFile);
    } catch (IOException e) {
      throw cannotWrite(identityFile, e);
    }
    identity = changed;
  }

  private static LogFailure cannotWrite(SideFile file, IOException e) {
    return new LogFailure(LogFailure.Kind.DISK, "cannot write " + file.path() + ": " + e, e);
  }

  /**
   * Writes the clean-stop marker and releases the directory. If the boot token has changed since an
   * unclean stop, {@link #judged} must have been called first.
   *
   * @throws LogFailure if the marker cannot be written; the stop then counts as unclean
   */
  public void closeClean() throws LogFailure {
    if (!identity.bootToken().equals(bootToken)) {
      throw new IllegalStateException("the logs under " + path + " were not checked");
    }
    try {
      cleanStopFile.write(List.of(STORAGE_ID + identity.storageId()));
    } catch (IOException e) {
      throw cannotWrite(cleanStopFile, e);
    } finally {
      abandon();
    }
  }

  /** Releases the directory without writing the clean-stop marker, as a killed process would. */
  public void abandon() {
    lock.close();
  }
}

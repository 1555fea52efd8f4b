package io.rvi.isr.node;

import io.rvi.api.Flush;
import io.rvi.isr.log.ClusterIdFile;
import io.rvi.isr.log.Damage;
import io.rvi.isr.log.Departures;
import io.rvi.isr.log.Disk;
import io.rvi.isr.log.DiskLane;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.log.LogPlace;
import io.rvi.isr.log.StorageDirectory;
import io.rvi.spi.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's directory and the logs in it. Decides under which identity the storage is offered (rule
 * R12): it gets a new one when it may have lost what it acknowledged, which is the case when the
 * log of a replica that it holds is gone, after damage that no crash explains or when a log has
 * forgotten what epoch was accepted, and in flush class {@code none} after a stop by which the page
 * cache may have gone too.
 *
 * <p>A replica is held from {@link #create} to {@link #remove}. Its files are durable before the
 * storage says so, and go after it says so no more: a crash between the two leaves files of which
 * nobody was promised anything, which the next start takes for a replica like any other.
 */
final class NodeStorage {
  private static final Logger LOG = LoggerFactory.getLogger(NodeStorage.class);

  static final String LOGS = StorageDirectory.LOGS;

  /** With a number, ends the name of a replica's directory that is to be deleted. */
  private static final String REMOVED = ".removed-";

  /** Never the name of a replica, which ends in a UUID, whatever its topic is called. */
  private static final Pattern REMOVED_NAME = Pattern.compile(".*\\.removed-(\\d{1,9})");

  private final Disk disk;
  private final Path root;
  private final NodeSettings settings;
  private final StorageDirectory directory;
  private final Executor owner;
  private final Executor pool;
  private final Map<ReplicaName, OpenedLog> found = new ConcurrentHashMap<>();
  private final Departures departures;
  private int removals;

  private NodeStorage(
      Disk disk, StorageDirectory directory, NodeSettings settings, Executor owner, Executor pool) {
    this.disk = disk;
    this.root = directory.path();
    this.directory = directory;
    this.settings = settings;
    this.departures = new Departures(disk, root);
    this.owner = owner;
    this.pool = pool;
  }

  /**
   * Takes the directory into use and opens its logs. Blocks while it reads them.
   *
   * @param disk beneath it
   * @param spec whose directory
   * @param settings the node's
   * @param owner the thread that the logs are used on, which is this one
   * @param pool threads that may block on the disk
   * @throws LogFailure when the directory can't be used, or a file in it, naming it
   */
  static NodeStorage open(
      Disk disk, NodeSpec spec, NodeSettings settings, Executor owner, Executor pool)
      throws LogFailure {
    return open(disk, spec, settings, BootToken.read(settings.bootToken()), owner, pool);
  }

  /** Opens the directory with a boot token that was read earlier in this process. */
  static NodeStorage open(
      Disk disk,
      NodeSpec spec,
      NodeSettings settings,
      String bootToken,
      Executor owner,
      Executor pool)
      throws LogFailure {
    StorageDirectory.Tenant tenant =
        new StorageDirectory.Tenant(spec.cluster(), spec.id().value(), bootToken, UUID::randomUUID);
    StorageDirectory directory = StorageDirectory.open(disk, spec.dataDir(), tenant);
    NodeStorage storage = new NodeStorage(disk, directory, settings, owner, pool);
    try {
      storage.openLogs();
      return storage;
    } catch (LogFailure | RuntimeException e) {
      storage.abandon();
      throw e;
    }
  }

  private void openLogs() throws LogFailure {
    deleteRemoved();
    directory.warnings().forEach(LOG::warn);
    giveUpWhatIsLost();
    boolean doubtful = directory.powerLossPossible() && settings.replica().flush() == Flush.NONE;
    for (ReplicaName name : names()) {
      OpenedLog opened = openReadable(name);
      found.put(name, opened);
      opened.log().recovery().warnings().forEach(LOG::warn);
      Optional<Damage> damage = opened.log().recovery().damage();
      if (damage.isPresent()) {
        LOG.error("{}; the storage gets a new identity and replicates the log again", damage.get());
        doubtful = true;
      }
      doubtful |= opened.log().recovery().epochForgotten();
    }
    if (doubtful && !found.isEmpty()) {
      // First the identity, then the repair: a crash between the two must not hide the damage.
      directory.replaceIdentity(UUID.randomUUID());
      for (OpenedLog opened : found.values()) {
        if (opened.log().recovery().damage().isPresent()) {
          opened.log().setAsideDamage();
        }
      }
    }
    for (OpenedLog opened : found.values()) {
      if (!opened.isReadAhead()) {
        // What is damaged now was not when it was repaired; it comes again as the replica is
        // hosted.
        var unused = opened.readAhead(settings.replica());
      }
    }
    directory.judged(
        found.keySet().stream().map(ReplicaName::toString).collect(Collectors.toSet()));
  }

  /**
   * After a clean stop a log is taken for whole when it is opened. If its end then cannot be read,
   * it is opened once more, which reads all that is in doubt, so that this very start judges it.
   */
  private OpenedLog openReadable(ReplicaName name) throws LogFailure {
    OpenedLog opened = openLog(name);
    try {
      if (opened.log().recovery().damage().isPresent() || opened.readAhead(settings.replica())) {
        return opened;
      }
    } catch (LogFailure e) {
      opened.log().abandon();
      throw e;
    }
    opened.log().abandon();
    return openLog(name);
  }

  /**
   * Before any log is opened: that makes what is not there, and a start that died then would leave
   * an empty log as if it had always been one.
   */
  private void giveUpWhatIsLost() throws LogFailure {
    List<String> losses = directory.losses();
    for (String loss : losses) {
      LOG.error("{}; the storage gets a new identity and replicates all logs again", loss);
    }
    if (!losses.isEmpty()) {
      directory.replaceIdentity(UUID.randomUUID());
    }
  }

  private Iterable<ReplicaName> names() throws LogFailure {
    Path logs = root.resolve(LOGS);
    try {
      disk.createDirectories(logs);
      return disk.list(logs).stream()
          .sorted()
          .map(ReplicaName::parse)
          .flatMap(Optional::stream)
          .toList();
    } catch (IOException e) {
      throw new LogFailure(LogFailure.Kind.DISK, "cannot list " + logs + ": " + e, e);
    }
  }

  /**
   * Makes the logs of replicas that are new here, and notes that the storage holds them, durably;
   * then they are {@link #found}. Blocks. May run in a {@link #lane}; meanwhile the owner's thread
   * may only take over what is found.
   */
  void create(List<ReplicaName> names) throws LogFailure {
    Map<ReplicaName, OpenedLog> created = new HashMap<>();
    try {
      for (ReplicaName name : names) {
        created.put(name, openLog(name));
      }
      directory.hold(names.stream().map(ReplicaName::toString).toList());
    } catch (LogFailure e) {
      created.values().forEach(opened -> opened.log().abandon());
      throw e;
    }
    found.putAll(created);
  }

  /** Does work on this storage beside the owner's thread. */
  DiskLane lane(Consumer<IOException> failed) {
    return new DiskLane(pool, owner, failed);
  }

  private OpenedLog openLog(ReplicaName name) throws LogFailure {
    LogPlace place =
        new LogPlace(
            disk, root.resolve(LOGS).resolve(name.toString()), settings.log(), owner, pool);
    return new OpenedLog(place, directory.powerLossPossible(), departures.epoch(name.toString()));
  }

  /**
   * Deletes a replica: its directory gets another name in one step, so that a crash leaves all of
   * it or nothing; its files go afterwards, beside the loop. A power loss may bring the whole
   * directory back, which is found to be reassigned once more then.
   *
   * @param name whose log was closed
   * @param epoch in which it was reassigned; remembered first, and that the replica is not held
   */
  void remove(ReplicaName name, long epoch) throws LogFailure {
    departures.note(name.toString(), epoch);
    directory.release(name.toString());
    Path logs = root.resolve(LOGS);
    Path replica = logs.resolve(name.toString());
    Path removed = logs.resolve(name + REMOVED + ++removals);
    try {
      disk.replace(replica, removed);
    } catch (IOException e) {
      throw new LogFailure(LogFailure.Kind.DISK, "cannot rename " + replica + ": " + e, e);
    }
    pool.execute(() -> delete(removed));
  }

  /** File by file, each a task of its own: fsyncs of other logs use the same threads. */
  private void delete(Path removed) {
    try {
      // The new name first, or a power loss could bring the replica back with half of its files.
      disk.forceDirectory(removed.resolveSibling("."));
      deleteNext(removed, disk.list(removed).iterator());
    } catch (IOException e) {
      warnOf(removed, e);
    }
  }

  private void deleteNext(Path removed, Iterator<String> files) {
    try {
      if (files.hasNext()) {
        disk.delete(removed.resolve(files.next()));
        pool.execute(() -> deleteNext(removed, files));
      } else {
        disk.delete(removed);
        disk.forceDirectory(removed.resolveSibling("."));
      }
    } catch (IOException e) {
      warnOf(removed, e);
    } catch (RejectedExecutionException e) {
      // The node stops; its next start deletes the rest.
    }
  }

  private static void warnOf(Path removed, IOException e) {
    LOG.warn("cannot delete {}, the next start tries again: {}", removed, e.toString());
  }

  /** What a removal left behind when the node stopped. */
  private void deleteRemoved() throws LogFailure {
    Path logs = root.resolve(LOGS);
    try {
      disk.createDirectories(logs);
      for (String name : disk.list(logs)) {
        Matcher removed = REMOVED_NAME.matcher(name);
        if (removed.matches()) {
          removals = Math.max(removals, Integer.parseInt(removed.group(1)));
          delete(logs.resolve(name));
        }
      }
    } catch (IOException e) {
      throw new LogFailure(LogFailure.Kind.DISK, "cannot list " + logs + ": " + e, e);
    }
  }

  /** The logs that no replica has taken over yet; whoever does removes it. */
  Map<ReplicaName, OpenedLog> found() {
    return found;
  }

  UUID storageId() {
    return directory.identity().storageId();
  }

  boolean cleanStop() {
    return directory.cleanStop();
  }

  /** The cluster that the directory belongs to, or null when it is new. */
  @Nullable UUID clusterId() throws LogFailure {
    return new ClusterIdFile(disk, root).read();
  }

  /** Binds a new directory to its cluster, durably. */
  void bind(UUID clusterId) throws LogFailure {
    new ClusterIdFile(disk, root).write(clusterId);
  }

  /**
   * Gives the directory up in order, after the replicas have closed their logs well; closes those
   * that no replica has taken over.
   *
   * @throws LogFailure when one of them had failed, or fails now: the stop then counts as unclean
   */
  void closeClean() throws LogFailure {
    for (OpenedLog opened : found.values()) {
      opened.log().close();
    }
    directory.closeClean();
  }

  /** Gives up the directory, and the logs that no replica has taken over, as a killed process. */
  void abandon() {
    found.values().forEach(opened -> opened.log().abandon());
    directory.abandon();
  }
}

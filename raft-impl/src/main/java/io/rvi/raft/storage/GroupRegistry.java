package io.rvi.raft.storage;

import io.rvi.api.NodeId;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The durable list of this node's groups. It lets a restarted node serve its partitions before the
 * catalog (the Raft group that holds the topic metadata) has a quorum, and detect that a group's
 * directory is missing.
 *
 * <p>A group is recorded as planned before its directory is created, and as created afterwards. If
 * the node crashes between those two writes, it creates the group again after the restart. A group
 * that was reassigned away is recorded as leaving until all its files are deleted.
 */
public final class GroupRegistry {
  private final Path file;

  /**
   * The file's content, by name and in creation order. The map is copied on write so that readers,
   * above all {@code GroupMonitor}, never block on the disk.
   */
  private volatile Map<String, GroupEntry> entries;

  private GroupRegistry(Path file, Map<String, GroupEntry> entries) {
    this.file = file;
    this.entries = entries;
  }

  /**
   * Reads the registry. A missing file counts as empty.
   *
   * @throws StartException if the file cannot be read; the message names the file
   */
  public static GroupRegistry read(Path file) throws StartException {
    Map<String, GroupEntry> read = new LinkedHashMap<>();
    try {
      if (Files.exists(file)) {
        for (String line : MetadataFile.GROUPS.read(file).lines().toList()) {
          GroupEntry entry = GroupEntry.parse(line);
          read.put(entry.name(), entry);
        }
      }
      return new GroupRegistry(file, read);
    } catch (MetadataFile.DamagedException e) {
      throw e.refusal();
    } catch (IOException | RuntimeException e) {
      throw new StartException(
          StartException.Kind.STORAGE,
          "group list " + file + " is damaged: " + e.getMessage() + "; " + Remedies.RESTORE_OR_WIPE,
          e);
    }
  }

  /**
   * Rejects an entry that lists an unknown node, or the same node twice. A version 1 {@link
   * MetadataFile} has no checksum, so a damaged node id can still parse.
   */
  public void requireOnly(Set<NodeId> nodes) throws StartException {
    for (GroupEntry entry : entries()) {
      List<NodeId> replicas = entry.replicas();
      if (replicas.stream().filter(nodes::contains).distinct().count() != replicas.size()) {
        throw new MetadataFile.DamagedException(
                file, "is damaged: " + entry.name() + " has unknown or repeated nodes " + replicas)
            .refusal();
      }
    }
  }

  /** The groups in creation order. */
  public List<GroupEntry> entries() {
    return List.copyOf(entries.values());
  }

  public boolean contains(String name) {
    return entries.containsKey(name);
  }

  public @Nullable GroupEntry find(String name) {
    return entries.get(name);
  }

  /** Adds or replaces entries atomically; durable on return. */
  public synchronized void put(List<GroupEntry> groups) throws IOException {
    Map<String, GroupEntry> next = new LinkedHashMap<>(entries);
    groups.forEach(entry -> next.put(entry.name(), entry));
    if (!next.equals(entries)) {
      replace(next);
    }
  }

  /** Removes an entry; durable on return. */
  public synchronized void remove(String name) throws IOException {
    Map<String, GroupEntry> next = new LinkedHashMap<>(entries);
    if (next.remove(name) != null) {
      replace(next);
    }
  }

  private void replace(Map<String, GroupEntry> next) throws IOException {
    MetadataFile.replace(
        file, next.values().stream().map(kept -> kept.line() + "\n").collect(Collectors.joining()));
    entries = next;
  }
}

package io.rvi.raft.storage;

import io.rvi.api.NodeId;
import io.rvi.common.DirectoryLock;
import io.rvi.common.DurableDirectories;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's data directory, locked for exclusive use and checked to belong to this node.
 *
 * <p>It holds {@code identity} (backend, cluster, node), {@code nodes} (the cluster's nodes),
 * {@code lock}, {@code groups.list} (see {@link GroupRegistry}), {@code groups} (a Ratis directory
 * per group), {@code marks} (see {@link NewestSegments}) and {@code none}, which stays empty. An
 * older directory also has a file {@code transport}, which is ignored because the logs never
 * depended on it.
 *
 * <p>The node list is fixed because a node recomputes replica placement from the list when it
 * replays the log of the catalog, the Raft group that holds the topic metadata. With a different
 * list, a node could delete the only replica of a partition.
 */
public final class NodeDirectory implements AutoCloseable {
  private static final String IDENTITY = "identity";
  private static final String NODES = "nodes";

  /** A directory that holds only these files still counts as empty. */
  private static final Set<String> IGNORED =
      Set.of(DirectoryLock.FILE, IDENTITY + ".new", "lost+found");

  private final Path root;
  private final DirectoryLock lock;

  private NodeDirectory(Path root, DirectoryLock lock) {
    this.root = root;
    this.lock = lock;
  }

  /**
   * Opens a node's directory, creating it if needed.
   *
   * @param nodes all nodes of the cluster
   * @throws StartException if the directory is unusable; the message names the directory and the
   *     problem, and existing data is left unchanged
   */
  public static NodeDirectory open(Path root, String cluster, NodeId node, Set<NodeId> nodes)
      throws StartException {
    NodeDirectory directory = lock(root);
    try {
      directory.identify("raft " + cluster + " " + node + "\n");
      // This keeps earlier releases out, so it must precede the first write to any log.
      MetadataFile.IDENTITY.upgrade(root.resolve(IDENTITY));
      directory.requireMetadata();
      directory.requireSameNodes(
          nodes.stream().sorted().map(NodeId::toString).collect(Collectors.joining(" ")));
      Files.createDirectories(directory.groups());
      Files.createDirectories(directory.none());
      Files.createDirectories(directory.marks());
      return directory;
    } catch (IOException e) {
      directory.close();
      throw unusable(root, e);
    } catch (StartException e) {
      directory.close();
      throw e;
    }
  }

  /** Where Ratis keeps the groups. */
  public Path groups() {
    return groupsOf(root);
  }

  /** Returns the same path as {@link #groups}, for a data directory that has not been opened. */
  public static Path groupsOf(Path root) {
    return root.resolve("groups");
  }

  /** Returns the same path as {@link #registry}, for a data directory that has not been opened. */
  public static Path registryOf(Path root) {
    return root.resolve("groups.list");
  }

  /** Reads the cluster name from the identity file, without locking the directory. */
  public static String clusterOf(Path root) throws IOException {
    String[] words = MetadataFile.IDENTITY.read(root.resolve(IDENTITY)).strip().split(" ", -1);
    if (words.length != 3) {
      throw new IOException("identity file " + root.resolve(IDENTITY) + " is damaged");
    }
    return words[1];
  }

  /**
   * Checks that no running node uses a directory. Does not modify the directory.
   *
   * @throws IOException if the directory is in use, unreadable or not a Raft node's; the message
   *     names the directory
   */
  public static void requireUnused(Path root) throws IOException {
    if (!Files.exists(root.resolve(DirectoryLock.FILE))) {
      throw new IOException("directory " + root + " does not belong to a raft node");
    }
    try {
      DirectoryLock.requireFree(root);
    } catch (DirectoryLock.InUse e) {
      throw new IOException(e.getMessage() + "; stop it first", e);
    }
  }

  /** Where {@link NewestSegments} keeps its marker files. */
  public Path marks() {
    return root.resolve("marks");
  }

  /** An empty directory, given to Ratis at startup so that it opens no groups by itself. */
  public Path none() {
    return root.resolve("none");
  }

  /** The file of the {@link GroupRegistry}. */
  public Path registry() {
    return registryOf(root);
  }

  @Override
  public void close() {
    lock.close();
  }

  /**
   * Rewrites the other files of earlier versions. Call this only after the node has opened its
   * groups from those files, so that damaged content never gets a valid checksum.
   */
  public void upgrade() throws StartException {
    try {
      MetadataFile.NODES.upgrade(root.resolve(NODES));
      MetadataFile.GROUPS.upgrade(registry());
    } catch (IOException e) {
      throw unusable(root, e);
    }
  }

  private static NodeDirectory lock(Path root) throws StartException {
    try {
      DurableDirectories.create(root);
      return new NodeDirectory(root, DirectoryLock.take(root));
    } catch (DirectoryLock.InUse e) {
      throw new StartException(
          StartException.Kind.MACHINE, e.getMessage() + "; give each node its own", null);
    } catch (IOException e) {
      throw unusable(root, e);
    }
  }

  private void identify(String mine) throws IOException, StartException {
    Path file = root.resolve(IDENTITY);
    if (Files.exists(file)) {
      // Never report another backend's directory as damaged: that error tells the operator to empty
      // the directory.
      boolean ours = Files.exists(root.resolve(NODES)) || MetadataFile.text(file).contains("raft ");
      String found = ours ? MetadataFile.IDENTITY.read(file) : "";
      if (!found.equals(mine)) {
        String owner = ours ? '"' + found.strip() + '"' : "another backend";
        throw new StartException(
            StartException.Kind.STORAGE,
            "data directory "
                + root
                + " belongs to "
                + owner
                + ", not to \""
                + mine.strip()
                + "\", according to "
                + file
                + "; give this node its own directory",
            null);
      }
      return;
    }
    List<String> strangers = contents(root);
    if (!strangers.isEmpty()) {
      throw new StartException(
          StartException.Kind.STORAGE,
          "data directory "
              + root
              + " does not belong to a raft node and holds "
              + strangers
              + "; give this node an empty directory",
          null);
    }
    MetadataFile.replace(file, mine);
  }

  /**
   * Records the node list on first use, and afterwards rejects a different list. The class comment
   * explains why.
   */
  private void requireSameNodes(String nodes) throws IOException, StartException {
    Path file = root.resolve(NODES);
    if (!Files.exists(file)) {
      MetadataFile.replace(file, nodes + "\n");
      return;
    }
    String known = MetadataFile.NODES.read(file).strip();
    if (!known.equals(nodes)) {
      throw new StartException(
          StartException.Kind.CONFIGURATION,
          "the cluster of data directory "
              + root
              + " has the nodes "
              + known
              + ", not "
              + nodes
              + ", according to "
              + file
              + "; cluster membership is fixed: use the original nodes, or create a new cluster",
          null);
    }
  }

  /**
   * Checks that the node list and the group registry exist if any group directory does. A node
   * writes both files before it creates its first group.
   */
  private void requireMetadata() throws IOException {
    for (Path file : List.of(root.resolve(NODES), registry())) {
      if (!Files.exists(file) && Files.isDirectory(groups()) && !contents(groups()).isEmpty()) {
        throw new MetadataFile.DamagedException(file, "is missing");
      }
    }
  }

  private static List<String> contents(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .map(entry -> entry.getFileName().toString())
          .filter(name -> !IGNORED.contains(name))
          .sorted()
          .toList();
    }
  }

  private static StartException unusable(Path root, IOException cause) {
    if (cause instanceof MetadataFile.DamagedException damaged) {
      return damaged.refusal();
    }
    return new StartException(
        StartException.Kind.MACHINE,
        "data directory " + root + " can't be used: " + cause + "; check its path and permissions",
        cause);
  }
}

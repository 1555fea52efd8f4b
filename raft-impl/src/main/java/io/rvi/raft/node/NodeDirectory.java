package io.rvi.raft.node;

import io.rvi.api.NodeId;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's data directory: whose it is, and that nobody else uses it.
 *
 * <p>Holds {@code identity} (backend, cluster, node), {@code nodes} (of the cluster), {@code lock},
 * {@code groups.list} (see {@link GroupRegistry}), {@code groups} (Ratis's directory of each
 * group), {@code marks} (see {@link NewestSegments}) and {@code none}, which stays empty.
 *
 * <p>The node list is fixed because placement is recomputed from it when the catalog is replayed.
 * With another list, a node could delete the only replica of a partition.
 */
final class NodeDirectory implements AutoCloseable {
  private static final String IDENTITY = "identity";
  private static final String NODES = "nodes";

  /** What an unused directory may hold. */
  private static final Set<String> IGNORED = Set.of("lock", IDENTITY + ".new", "lost+found");

  private final Path root;
  private final DirectoryLock lock;

  private NodeDirectory(Path root, DirectoryLock lock) {
    this.root = root;
    this.lock = lock;
  }

  /**
   * Opens a node's directory, making it when absent.
   *
   * @param root where
   * @param cluster the cluster's name
   * @param node who opens it
   * @param nodes all nodes of the cluster
   * @throws StartException naming the directory and what is wrong with it; nothing is changed then
   */
  static NodeDirectory open(Path root, String cluster, NodeId node, Set<NodeId> nodes)
      throws StartException {
    NodeDirectory directory = lock(root);
    try {
      directory.identify("raft " + cluster + " " + node + "\n");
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
  Path groups() {
    return groupsOf(root);
  }

  /** Where Ratis keeps the groups of a node that need not run. */
  static Path groupsOf(Path root) {
    return root.resolve("groups");
  }

  /** The group list of a node that need not run. */
  static Path registryOf(Path root) {
    return root.resolve("groups.list");
  }

  /** The cluster of a node that need not run. */
  static String clusterOf(Path root) throws IOException {
    String[] words = MetadataFile.IDENTITY.read(root.resolve(IDENTITY)).strip().split(" ", -1);
    if (words.length != 3) {
      throw new IOException("identity file " + root.resolve(IDENTITY) + " is damaged");
    }
    return words[1];
  }

  /**
   * Makes sure that no node uses a directory; changes nothing in it.
   *
   * @throws IOException naming the directory when one does, or when it can't be read
   */
  static void requireUnused(Path root) throws IOException {
    if (!Files.exists(DirectoryLock.fileOf(root))) {
      throw new IOException("directory " + root + " does not belong to a raft node");
    }
    DirectoryLock.takeExisting(root)
        .orElseThrow(
            () ->
                new IOException(
                    "directory " + root + " is in use by a running node; stop it first"))
        .close();
  }

  /** Where {@link NewestSegments} notes how far logs have come. */
  Path marks() {
    return root.resolve("marks");
  }

  /** A directory without groups. */
  Path none() {
    return root.resolve("none");
  }

  /** The file of the {@link GroupRegistry}. */
  Path registry() {
    return registryOf(root);
  }

  @Override
  public void close() {
    lock.close();
  }

  /** Adds checksums to version 1 files. Call it only once their content has proved usable. */
  void upgrade() throws StartException {
    try {
      MetadataFile.IDENTITY.upgrade(root.resolve(IDENTITY));
      MetadataFile.NODES.upgrade(root.resolve(NODES));
      MetadataFile.GROUPS.upgrade(registry());
    } catch (IOException e) {
      throw unusable(root, e);
    }
  }

  private static NodeDirectory lock(Path root) throws StartException {
    try {
      Files.createDirectories(root);
      return new NodeDirectory(
          root,
          DirectoryLock.take(root)
              .orElseThrow(
                  () ->
                      new StartException(
                          StartException.Kind.MACHINE,
                          "data directory "
                              + root
                              + " is in use by another node; give each node its own",
                          null)));
    } catch (IOException e) {
      throw unusable(root, e);
    }
  }

  private void identify(String mine) throws IOException, StartException {
    Path file = root.resolve(IDENTITY);
    if (Files.exists(file)) {
      // A foreign directory must not be called damaged: the remedy for damage is to empty it.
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
   * Where partitions lie follows from the catalog's log and the nodes of the cluster: with others
   * the same log would put them elsewhere, and a node would delete what it alone has.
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

  /** Both files are written before the first group is created. */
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

package io.rvi.bench.fault;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Host;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.NodeHosts;
import io.rvi.bench.os.LabException;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Kills a node and damages its files while it is down.
 *
 * <p>Healing restarts the node with the damaged files. A node may legitimately refuse to start with
 * them, in which case it is restarted with the original files. Wiped files are never restored.
 */
record DataFault(Kind kind, FaultTarget aim) implements Fault {
  /** The kinds of damage. */
  enum Kind {
    /** All files are deleted. */
    WIPE,
    /** One bit of the largest file is flipped. */
    BIT_FLIP,
    /** The largest file is truncated at a random position. */
    TRUNCATE
  }

  @Override
  public String name() {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public Optional<String> unavailable(ClusterSpec spec) {
    return Optional.empty();
  }

  @Override
  public Injected inject(FaultContext scene) {
    Cluster cluster = scene.cluster();
    List<NodeId> nodes = aim.resolve(scene);
    if (nodes.size() != 1) {
      throw new LabException(name() + " must target exactly one node, not " + nodes);
    }
    NodeId node = nodes.get(0);
    takeDown(cluster, node);
    try {
      return kind == Kind.WIPE ? wipe(cluster, node) : harm(scene, cluster, node);
    } catch (IOException e) {
      throw new LabException("cannot " + name() + " " + cluster.dataDir(node) + ": " + e, e);
    }
  }

  /** Kills the node, unless an earlier fault has already stopped it. */
  private static void takeDown(Cluster cluster, NodeId node) {
    if (cluster.status(node).state() != NodeStatus.State.STOPPED) {
      cluster.kill(node);
    }
  }

  /** Empties a node's directory, after killing the node if it is running. */
  static Injected wipeOf(Cluster cluster, NodeId node) {
    takeDown(cluster, node);
    try {
      return wipe(cluster, node);
    } catch (IOException e) {
      throw new LabException("cannot wipe " + cluster.dataDir(node) + ": " + e, e);
    }
  }

  private static Injected wipe(Cluster cluster, NodeId node) throws IOException {
    Path data = cluster.dataDir(node);
    Host host = NodeHosts.of(cluster, node);
    host.deleteTree(data);
    host.createDirectories(data);
    return new Harmed("wipe [" + node + "]", cluster, node, Optional.empty());
  }

  private Injected harm(FaultContext scene, Cluster cluster, NodeId node) throws IOException {
    Path file = largestFile(cluster.dataDir(node));
    byte[] original = Files.readAllBytes(file);
    int position = scene.random().nextInt(original.length);
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      if (kind == Kind.TRUNCATE) {
        access.setLength(position);
      } else {
        access.seek(position);
        access.write(original[position] ^ (1 << scene.random().nextInt(Byte.SIZE)));
      }
    }
    String what =
        name()
            + " ["
            + node
            + "] "
            + file.getFileName()
            + " of "
            + original.length
            + " bytes at "
            + position;
    return new Harmed(what, cluster, node, Optional.of(new Harm(file, original)));
  }

  private static Path largestFile(Path data) throws IOException {
    try (Stream<Path> tree = Files.walk(data)) {
      return tree.filter(Files::isRegularFile)
          .filter(file -> file.toFile().length() > 0)
          .sorted()
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .orElseThrow(() -> new IOException("the data directory has no non-empty file"));
    }
  }

  /** A damaged file and its original content. */
  @SuppressWarnings("ArrayRecordComponent") // The array is never modified.
  private record Harm(Path file, byte[] original) {}

  /** A stopped node with a damaged file or, if {@code harm} is empty, with no files. */
  private record Harmed(String what, Cluster cluster, NodeId node, Optional<Harm> harm)
      implements Injected {
    @Override
    public FaultEvidence landed() {
      try {
        if (harm.isEmpty()) {
          return NodeHosts.of(cluster, node).isEmpty(cluster.dataDir(node))
              ? new FaultEvidence(true, "the directory of " + node + " is empty")
              : new FaultEvidence(false, cluster.dataDir(node) + " is not empty");
        }
        Path file = harm.get().file();
        int same = Arrays.mismatch(Files.readAllBytes(file), harm.get().original());
        return same < 0
            ? new FaultEvidence(false, file + " is as it was")
            : new FaultEvidence(true, "the file differs from byte " + same + " on");
      } catch (IOException e) {
        return new FaultEvidence(false, "cannot look at the files of " + node + ": " + e);
      }
    }

    @Override
    public void heal() throws StartException {
      try {
        cluster.start(node);
      } catch (StartException refused) {
        if (harm.isEmpty()) {
          throw refused;
        }
        restore(harm.get(), refused);
        cluster.start(node);
      }
    }

    private static void restore(Harm harm, StartException refused) throws StartException {
      // Sync the file, so that a later power loss cannot undo the repair.
      try (FileChannel file =
          FileChannel.open(
              harm.file(), StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
        ByteBuffer bytes = ByteBuffer.wrap(harm.original());
        while (bytes.hasRemaining()) {
          file.write(bytes);
        }
        file.force(true);
      } catch (IOException e) {
        refused.addSuppressed(e);
        throw refused;
      }
    }
  }
}

package io.rvi.bench.lab;

import io.rvi.api.NodeId;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.host.Party;
import io.rvi.bench.host.Place;
import io.rvi.bench.os.LabException;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A cluster's directories: one on each host, with a subdirectory for each server. */
final class NodeDirectories implements AutoCloseable {
  /**
   * The size of a loop volume, which is enough for minutes of load. The image is sparse, so only
   * written data takes space.
   */
  private static final int VOLUME_MIB = 1_024;

  /** The setting through which a backend learns that unsynced data may have been lost. */
  private static final String BOOT_TOKEN = "storage.boot.token";

  private final Placement placement;
  private final Volumes kind;
  private final Map<NodeId, LoopVolume> volumes = new TreeMap<>();
  private boolean closed;

  NodeDirectories(Placement placement, Volumes kind) {
    this.placement = placement;
    this.kind = kind;
  }

  /** Where a node keeps its data. */
  Path dataDir(NodeId node) {
    return placement.path(Party.node(node), node.toString()).resolve("data");
  }

  /** Creates and returns the data directory of a server that is not a node. */
  synchronized Path create(Party server) throws StartException {
    refuseWhenClosed();
    Path path = placement.path(server, server.name());
    try {
      placement.of(server).host().createDirectories(path);
      return path;
    } catch (IOException e) {
      throw cannotCreate(path, e);
    }
  }

  /** Prevents a directory from being created after the cleanup. */
  private void refuseWhenClosed() throws StartException {
    if (closed) {
      throw new StartException(
          StartException.Kind.MACHINE, "the cluster's directory is being cleared away", null);
    }
  }

  private static StartException cannotCreate(Path path, IOException e) {
    return new StartException(
        StartException.Kind.MACHINE,
        "cannot create " + path + " (" + e + "); make room or choose another place",
        e);
  }

  /** Creates a node's directory and, if needed, its volume. */
  synchronized void create(NodeId node) throws StartException {
    refuseWhenClosed();
    Place place = placement.of(node);
    try {
      if (kind == Volumes.LOOP_MOUNTS) {
        Path mountPoint = place.directory().resolve(node.toString());
        volumes.put(node, LoopVolume.create(mountPoint, VOLUME_MIB));
      } else {
        place.host().createDirectories(place.directory());
        place.host().write(bootToken(node), "boot-0\n");
      }
      place.host().createDirectories(dataDir(node));
    } catch (LabException e) {
      throw new StartException(StartException.Kind.MACHINE, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw cannotCreate(dataDir(node), e);
    }
  }

  /** The volume of a node, if it has one. */
  synchronized Optional<LoopVolume> volume(NodeId node) {
    return Optional.ofNullable(volumes.get(node));
  }

  /**
   * Adds the node's boot token file to its settings, if the backend supports one. The lab decides
   * when a node loses power, so no node should depend on the host's boot id.
   */
  Settings withBootToken(NodeId node, LogBackend backend, Settings settings) {
    if (backend.settings().stream().noneMatch(known -> known.key().equals(BOOT_TOKEN))) {
      return settings;
    }
    Map<String, String> given = settings.given();
    given.putIfAbsent(BOOT_TOKEN, bootToken(node).toString());
    return Settings.resolve(backend.settings(), given);
  }

  /**
   * Returns the file whose content changes when the node's volume loses power. If the node has no
   * volume, the file never changes.
   */
  Path bootToken(NodeId node) {
    return volume(node)
        .map(LoopVolume::bootToken)
        .orElse(placement.path(Party.node(node), node + ".boot"));
  }

  /** Unmounts the volumes and deletes the directories. */
  @Override
  public synchronized void close() {
    closed = true;
    Cleanup closing = new Cleanup();
    volumes.values().forEach(volume -> closing.attempt(volume::remove));
    for (Place place : placement.places()) {
      if (place.host() instanceof LocalHost) {
        closing.attempt(() -> Mounts.unmountAllUnder(place.directory()));
      }
      closing.attempt(() -> place.host().deleteTree(place.directory()));
    }
    closing.finish("data directories");
  }
}

package io.rvi.bench.run;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the configuration files and command lines of third-party servers to a bundle, once for
 * each distinct cluster spec.
 */
public final class ServerConfigurations {
  private final BundleWriter writer;
  private final int earlier;
  private final Set<ClusterSpec> seen = new HashSet<>();

  /** A recorder for one bundle. A resumed run continues the numbering of the existing files. */
  public ServerConfigurations(BundleWriter writer) throws BundleException {
    this.earlier = Bundle.open(writer.directory()).files("config/servers-").size();
    this.writer = writer;
  }

  /**
   * Records a cluster's configuration, unless a cluster with the same spec was already recorded.
   * Such clusters differ only in their ports.
   */
  public synchronized void add(Cluster cluster) {
    ClusterSpec spec = cluster.spec();
    Map<String, String> files = cluster.configuration();
    if (files.isEmpty() || !seen.add(spec)) {
      return;
    }
    ObjectNode root =
        Json.object()
            .put("version", 1)
            .put("backend", spec.backend())
            .put("nodes", spec.nodes())
            .put("wiring", spec.wiring().name());
    new TreeMap<>(spec.settings()).forEach(root.putObject("settings")::put);
    files.forEach(root.putObject("files")::put);
    try {
      writer.add(
          BundleDirectory.CONFIG,
          "servers-" + (earlier + seen.size()) + ".json",
          StoredSettings.inJson(Json.text(root)));
    } catch (BundleException e) {
      throw new UncheckedIOException(e);
    }
  }
}

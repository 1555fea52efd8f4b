package io.rvi.bench.lab;

import io.rvi.spi.Endpoint;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper server's spec in the JSON form that its process reads.
 *
 * @param id the server's id in the ensemble
 * @param client the client address as host:port
 * @param quorum each member's quorum address as host:port, ordered by id; empty for a standalone
 *     server
 * @param election each member's election address as host:port, in the same order
 * @param tickMs ZooKeeper's {@code tickTime}
 * @param syncLimit how many ticks to wait for an unresponsive member; null selects a default,
 *     because a file that a user writes need not set it
 */
public record ZooKeeperFile(
    int id,
    String client,
    List<String> quorum,
    List<String> election,
    int tickMs,
    @Nullable Integer syncLimit,
    String dataDir) {

  /** A ZooKeeper server's spec in the form that is passed to its process. */
  public static ZooKeeperFile of(ZooKeeperSpec spec) {
    return new ZooKeeperFile(
        spec.id(),
        spec.client().toString(),
        spec.members().stream().map(member -> member.quorum().toString()).toList(),
        spec.members().stream().map(member -> member.election().toString()).toList(),
        spec.tickMs(),
        spec.syncLimit(),
        spec.dataDir().toString());
  }

  /**
   * Converts this file to a spec.
   *
   * @throws IllegalArgumentException naming an invalid address
   */
  public ZooKeeperSpec toSpec() {
    if (quorum.size() != election.size()) {
      throw new IllegalArgumentException(
          "quorum has " + quorum.size() + " addresses and election " + election.size());
    }
    List<ZooKeeperSpec.Member> members =
        java.util.stream.IntStream.range(0, quorum.size())
            .mapToObj(
                i ->
                    new ZooKeeperSpec.Member(
                        Endpoint.parse(quorum.get(i)), Endpoint.parse(election.get(i))))
            .toList();
    Endpoint address = Endpoint.parse(client);
    return syncLimit == null
        ? new ZooKeeperSpec(id, address, members, tickMs, Path.of(dataDir))
        : new ZooKeeperSpec(id, address, members, tickMs, syncLimit, Path.of(dataDir));
  }
}

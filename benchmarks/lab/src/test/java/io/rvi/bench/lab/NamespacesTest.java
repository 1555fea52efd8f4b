package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import io.rvi.bench.os.Commands;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerId;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the names and the cleanup of a cluster's network namespaces. */
@Tag("slow")
final class NamespacesTest {
  @ParameterizedTest
  @ValueSource(strings = {"c0", "c100", "c999999"})
  void shouldCreateAndDeleteTheNamespaceAndDeviceOfEveryKindOfServer(String name, @TempDir Path run)
      throws StartException {
    Waits.assume(Namespaces.unavailable());
    String cluster = NetworkNames.token(run) + name;
    List<Party> servers =
        List.of(
            Party.node(new NodeId(1)),
            Party.zooKeeper(1),
            ExternalServers.party(new ServerId(ServerId.Role.COORDINATOR, 2)));

    try (Namespaces network = new Namespaces(run.resolve(name), new Random(1))) {
      for (Party server : servers) {
        var unused = network.take(server);
        assertThat(NetworkNames.PLACE.resolve(cluster + "-" + server)).exists();
      }
      assertThat(NetworkNames.ofRun(run))
          .as("a bridge, and a device and a namespace for each server")
          .hasSize(1 + 2 * servers.size());
    }

    for (Party server : servers) {
      assertThat(NetworkNames.PLACE.resolve(cluster + "-" + server)).doesNotExist();
    }
    assertThat(Commands.run("ip", "-o", "link")).doesNotContain(NetworkNames.token(run));
  }

  @Test
  void shouldDeleteOnlyItsOwnClusterAndLeaveTheRestToTheRun(@TempDir Path run)
      throws StartException {
    Waits.assume(Namespaces.unavailable());
    Party node = Party.node(new NodeId(1));
    try (Namespaces other = new Namespaces(run.resolve("c1"), new Random(1))) {
      var unused = other.take(node);
      // Earlier releases named a device after its cluster and its server.
      Commands.run("ip", "link", "add", NetworkNames.token(run) + "c2ctl1", "type", "bridge");
      List<String> others = NetworkNames.ofRun(run);

      try (Namespaces own = new Namespaces(run.resolve("c10"), new Random(2))) {
        var unusedToo = own.take(node);
      }

      assertThat(NetworkNames.ofRun(run)).hasSize(4).isEqualTo(others);
    } finally {
      NetworkNames.deleteRun(run);
    }
    assertThat(Commands.run("ip", "-o", "link")).doesNotContain(NetworkNames.token(run));
  }
}

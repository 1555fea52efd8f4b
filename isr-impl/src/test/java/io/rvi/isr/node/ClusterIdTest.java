package io.rvi.isr.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.NodeId;
import io.rvi.spi.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests how a real node handles its {@code cluster-id} file. */
class ClusterIdTest {
  private static final NodeId NODE = new NodeId(1);

  @Test
  void shouldNameFileAndRemedyWhenADigitChanges() throws Exception {
    try (TestCluster cluster = new TestCluster(1, ReportedFaultsTest.steady(1))) {
      cluster.stop(NODE);
      Path file = cluster.directory(NODE).resolve("cluster-id");
      String intact = Files.readString(file);
      Files.writeString(file, intact.replaceFirst("-4", "-5"));

      assertThatThrownBy(() -> cluster.start(NODE))
          .isInstanceOf(StartException.class)
          .hasMessageContainingAll(file + " fails its checksum", "restore it", "delete it");

      Files.delete(file);
      cluster.start(NODE);
      assertThat(file).hasContent(intact);
    }
  }

  @Test
  void shouldUpgradeTheReleasedFormat() throws Exception {
    try (TestCluster cluster = new TestCluster(1, ReportedFaultsTest.steady(1))) {
      cluster.stop(NODE);
      Path file = cluster.directory(NODE).resolve("cluster-id");
      List<String> current = Files.readAllLines(file);
      Files.writeString(file, UUID.fromString(current.get(1)) + "\n");

      cluster.start(NODE);

      assertThat(Files.readAllLines(file)).isEqualTo(current);
    }
  }
}

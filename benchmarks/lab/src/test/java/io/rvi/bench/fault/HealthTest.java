package io.rvi.bench.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.spi.NodeStatus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests the text that describes an unhealthy node. */
final class HealthTest {
  @Test
  void shouldHideTheDataDirectoryOfAFailedNode() {
    Path data = Path.of("/srv/private/c7/n1/data");
    NodeStatus status = new NodeStatus(NodeStatus.State.FAILED, "delete " + data + "/groups/a");

    assertThat(Health.describe(new NodeId(1), status, data))
        .isEqualTo("n1 is FAILED: delete $DATA/groups/a");
  }
}

package io.rvi.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.api.NodeId;
import io.rvi.contract.hooks.OtherProcess;
import io.rvi.raft.RaftBackend;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryLockTest {
  private static final NodeId ONE = new NodeId(1);
  private static final Set<NodeId> NODES = Set.of(ONE);

  @TempDir private Path root;

  @Test
  void shouldKeepOtherProcessesOutAfterARefusedOpenInThisOne() throws Exception {
    // given
    NodeDirectory running = NodeDirectory.open(root, "c", ONE, NODES);

    // when
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> NodeDirectory.open(root, "c", ONE, NODES));
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> new RaftBackend().readOffline(root, "t", 0))
        .withMessageContaining("in use");

    // then
    assertThat(OtherProcess.canLock(root.resolve("lock"))).isFalse();
    running.close();
    assertThat(OtherProcess.canLock(root.resolve("lock"))).isTrue();
  }

  @Test
  void shouldLeaveTheLockToItsNextHolderWhenItIsClosedTwice() throws Exception {
    // given
    NodeDirectory first = NodeDirectory.open(root, "c", ONE, NODES);
    first.close();
    NodeDirectory second = NodeDirectory.open(root, "c", ONE, NODES);

    // when
    first.close();

    // then
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> NodeDirectory.open(root, "c", ONE, NODES));
    second.close();
  }
}

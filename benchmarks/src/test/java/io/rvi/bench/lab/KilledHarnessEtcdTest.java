package io.rvi.bench.lab;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that etcd servers end when their harness is killed. Unlike our nodes, an etcd server does
 * not watch its standard input, and a paused server could not do so anyway.
 */
@Tag("clusters")
@Tag("reference")
@EnabledIf(value = "io.rvi.bench.lab.Etcd#isInstalled", disabledReason = "no etcd in PATH")
final class KilledHarnessEtcdTest {
  @TempDir Path directory;

  @Test
  void shouldLeaveNoServerAfterASigkillPausedOrNot() throws Exception {
    // The cluster must start although these variables contradict its configuration.
    Map<String, String> variables = Map.of("ETCD_NAME", "another", "ETCD_MAX_REQUEST_BYTES", "1");
    NativeServers.assertEndWithHarness(directory, "etcd", "group", "etcd", variables);
  }
}

package io.rvi.bench.lab;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that MySQL servers end when their harness is killed. Unlike our nodes, a MySQL server does
 * not watch its standard input, and a paused server could not do so anyway.
 */
@Tag("clusters")
@Tag("reference")
@EnabledIf(value = "io.rvi.bench.lab.Mysql#isInstalled", disabledReason = "no mysqld in PATH")
final class KilledHarnessMysqlTest {
  @TempDir Path directory;

  @Test
  void shouldLeaveNoServerAfterASigkillPausedOrNot() throws Exception {
    NativeServers.assertEndWithHarness(directory, "mysql", "none", "mysqld", Map.of());
  }
}

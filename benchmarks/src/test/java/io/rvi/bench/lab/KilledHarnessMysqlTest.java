package io.rvi.bench.lab;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A MySQL server does not watch its input as our nodes do, and a paused one could not. */
@Tag("clusters")
@Timeout(300)
@EnabledIf(value = "io.rvi.bench.lab.Mysql#isInstalled", disabledReason = "no mysqld in PATH")
final class KilledHarnessMysqlTest {
  @TempDir Path directory;

  @Test
  void shouldLeaveNoServerAfterASigkillPausedOrNot() throws Exception {
    NativeServers.assertEndWithHarness(directory, "mysql", "none", "mysqld", Map.of());
  }
}

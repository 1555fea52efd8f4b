package io.rvi.bench.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.bench.os.Commands;
import io.rvi.spi.Endpoint;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests port reservation with real sockets. */
class PortPoolTest {
  private static final Path RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
  private static final int PORTS = 100;

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldHandOutPortsThatCanBeBoundWhileProcessesStart() throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    FutureTask<Boolean> starts =
        new FutureTask<>(
            () -> {
              while (!isDone.get()) {
                Commands.run("true");
              }
              return true;
            });
    new Thread(starts).start();
    try (PortPool pool = new PortPool(new SplittableRandom(1))) {
      for (int i = 0; i < 3_000; i++) {
        int port = pool.take().port();
        assertThatCode(() -> new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close())
            .doesNotThrowAnyException();
      }
    } finally {
      isDone.set(true);
    }
    assertThat(starts.get()).isTrue();
  }

  @Test
  void shouldTakePortsOutsideTheEphemeralRange() throws Exception {
    assumeTrue(Files.exists(RANGE), "the host does not tell its ephemeral range");
    String[] bounds = Commands.run("cat", RANGE.toString()).strip().split("\\s+", -1);
    try (PortPool pool = new PortPool(new SplittableRandom(1))) {
      for (int i = 0; i < PORTS; i++) {
        int port = pool.take().port();

        assertThat(port < Integer.parseInt(bounds[0]) || port > Integer.parseInt(bounds[1]))
            .as("port %d", port)
            .isTrue();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1024, 65534", "10320, 10319"})
  void shouldUseEphemeralPortsOnlyWhenNoOthersAreLeft(
      int rangeStart, int highest, @TempDir Path temp) throws Exception {
    Path range = Files.writeString(temp.resolve("range"), rangeStart + "\t65535\n");
    try (PortPool pool =
        new PortPool(
            new SplittableRandom(1), InetAddress.getLoopbackAddress(), Optional.of(range))) {
      assertThat(pool.take().port()).isBetween(10_000, highest);
      Set<Endpoint> given = new HashSet<>();
      for (int i = 0; i < PORTS; i++) {
        assertThat(given.add(pool.take())).isTrue();
      }
    }
  }

  @Test
  void shouldNeverGiveAPortTwiceWhilePoolsLive() throws Exception {
    // With the same seed, both pools would take the same blocks of ports if the blocks were not
    // locked.
    try (PortPool first = new PortPool(new SplittableRandom(7));
        PortPool second = new PortPool(new SplittableRandom(7))) {
      Set<Endpoint> given = new HashSet<>();
      for (int i = 0; i < PORTS; i++) {
        assertThat(given.add(first.take())).isTrue();
        assertThat(given.add(second.take())).isTrue();
      }
    }
  }
}

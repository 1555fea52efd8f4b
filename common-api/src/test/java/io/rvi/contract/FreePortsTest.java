package io.rvi.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two allocators stand for two JVMs: they share nothing but the kernel's table of sockets. */
final class FreePortsTest {
  private static final int MORE_THAN_RESERVED = 2_000;

  private final FreePorts one = new FreePorts();
  private final FreePorts other = new FreePorts();

  @AfterEach
  void release() throws IOException {
    one.release();
    other.release();
  }

  @Test
  void shouldNotGiveAwayAPortWhoseServerIsDown() {
    assertThat(take(one, MORE_THAN_RESERVED))
        .doesNotContainAnyElementsOf(take(other, MORE_THAN_RESERVED));
  }

  @Test
  void shouldNotRepeatAPortSoon() {
    assertThat(take(one, 500)).doesNotHaveDuplicates();
  }

  @Test
  void shouldSkipAPortInUseAfterWrappingAround() throws IOException {
    try (ServerSocket server = new ServerSocket(one.take(), 1, InetAddress.getLoopbackAddress())) {
      assertThat(take(one, MORE_THAN_RESERVED)).doesNotContain(server.getLocalPort());
    }
  }

  private static List<Integer> take(FreePorts ports, int count) {
    return Stream.generate(ports::take).limit(count).toList();
  }
}

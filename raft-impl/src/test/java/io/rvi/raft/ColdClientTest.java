package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Settings;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the first client of a process, which is modelled by a class loader that has loaded nothing
 * yet.
 */
@Tag("slow")
final class ColdClientTest {
  @Test
  void shouldLoadItsTransportBeforeTheDeadlineOfItsFirstRequestStarts() throws Exception {
    // given
    ColdLoader loader = new ColdLoader();
    Callable<?> connect =
        (Callable<?>) loader.loadClass(Connect.class.getName()).getConstructor().newInstance();

    // when
    try (AutoCloseable client = (AutoCloseable) connect.call()) {
      // then
      assertThat(client).isNotNull();
      assertThat(loader.hasLoaded("netty.channel.SingleThreadEventLoop")).isTrue();
    }
  }

  /** Creates a client, and sends nothing. */
  public record Connect() implements Callable<LogClient> {
    @Override
    public LogClient call() throws Exception {
      var nodes = Map.of(new NodeId(1), FreePorts.next());
      return new RaftBackend().connect(new ClientSpec("c", "cold", nodes, Settings.defaults()));
    }
  }
}

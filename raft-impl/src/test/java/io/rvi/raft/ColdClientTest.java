package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.raft.config.RaftSettings;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Settings;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the first client of a process, which is modelled by a class loader that has loaded nothing
 * yet.
 */
final class ColdClientTest {
  @ParameterizedTest
  @CsvSource({"tcp, netty.channel.SingleThreadEventLoop", "grpc, grpc.internal.ManagedChannelImpl"})
  void shouldLoadItsTransportBeforeTheDeadlineOfItsFirstRequestStarts(String transport, String type)
      throws Exception {
    // given
    ColdLoader loader = new ColdLoader();
    Callable<?> connect =
        (Callable<?>)
            loader
                .loadClass(Connect.class.getName())
                .getConstructor(String.class)
                .newInstance(transport);

    // when
    try (AutoCloseable client = (AutoCloseable) connect.call()) {
      // then
      assertThat(client).isNotNull();
      assertThat(loader.hasLoaded(type)).isTrue();
    }
  }

  /** Creates a client, and sends nothing. */
  public record Connect(String transport) implements Callable<LogClient> {
    @Override
    public LogClient call() throws Exception {
      var nodes = Map.of(new NodeId(1), FreePorts.next());
      return new RaftBackend()
          .connect(
              new ClientSpec(
                  "c",
                  "cold",
                  nodes,
                  Settings.resolve(RaftSettings.all(), Map.of("raft.transport", transport))));
    }
  }
}

package io.rvi.bench.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.host.Host;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.LinkShape;
import io.rvi.bench.os.LabException;
import io.rvi.spi.Endpoint;
import io.rvi.spi.server.Program;
import io.rvi.spi.server.ServerLaunch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests, over loopback, both ends of the connection between the harness and its agent on a remote
 * host. The agent's end serves a real {@code LocalHost}, not a mock.
 */
final class RpcClientTest {
  private static final Duration SHORT_LEASE = Duration.ofMillis(200);

  private final LocalHost local = new LocalHost();
  private final Socket near;
  private final Socket far;

  @TempDir private Path directory;

  RpcClientTest() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      near = new Socket(server.getInetAddress(), server.getLocalPort());
      far = server.accept();
    }
  }

  @AfterEach
  void disconnect() throws IOException {
    near.close();
    far.close();
    local.close();
  }

  @Test
  void shouldCarryValuesAndExceptions() throws Exception {
    var unused = serve(Wire.LEASE);
    Host host = caller(Wire.LEASE).root(Host.class);
    Path file = directory.resolve("a b\n%");

    host.write(file, "line\nnext");

    assertThat(host.read(file, 5, 100)).asString(StandardCharsets.UTF_8).isEqualTo("next");
    assertThat(host.list(directory)).containsExactly(new Host.StoredFile("a b\n%", 9, 9));
    assertThat(host.threadTimes(Integer.MAX_VALUE)).isEmpty();
    assertThatIOException()
        .isThrownBy(() -> host.read(directory.resolve("secret"), 0, 1))
        .withMessageStartingWith("host1: ")
        .withMessageEndingWith("hidden");
  }

  @Test
  void shouldCopyEveryKindOfDelayAndProgram() {
    Histogram recorded = new Histogram(3);
    recorded.recordValue(7);
    Program java = new Program.Jvm(List.of(directory), Map.of("k", "v"), "Main", List.of("x"));
    ServerLaunch launch =
        new ServerLaunch(
            Map.of(directory.resolve("a b"), "text"),
            Optional.of(java),
            new Program.Native(directory.resolve("bin"), List.of()),
            new Endpoint("h", 1));
    List<Record> values =
        List.of(
            launch,
            LinkShape.PLAIN,
            LinkShape.delayed(Delay.parse("uniform(1ms, 2ms)")),
            LinkShape.delayed(Delay.parse("lognormal(1ms, 0.5)")),
            LinkShape.delayed(new Delay.Recorded("r", recorded)));

    for (Record value : values) {
      assertThat(Wire.MAPPER.readValue(Wire.MAPPER.writeValueAsString(value), value.getClass()))
          .isEqualTo(value);
    }
  }

  @Test
  void shouldCloseWhatItHandedOutWhenTheInputEnds() throws Exception {
    CompletableFuture<Void> serving = serve(Wire.LEASE);
    Host host = caller(Wire.LEASE).root(Host.class);
    Endpoint link = host.relays(1).open("link", host.takePort()).listen();
    new Socket(link.host(), link.port()).close();

    near.close();
    serving.get();

    assertThatIOException().isThrownBy(() -> new Socket(link.host(), link.port()).close());
    assertThatThrownBy(host::takePort).hasMessageStartingWith("lost the connection to host1");
  }

  @Test
  void shouldEndTheLeaseOfASilentHarness() {
    assertThat(serve(SHORT_LEASE)).succeedsWithin(Duration.ofMinutes(1));
  }

  @Test
  void shouldGiveUpOnASilentAgent() throws IOException {
    RpcClient caller = caller(SHORT_LEASE);

    assertThatThrownBy(() -> caller.root(Host.class).exists(1))
        .isInstanceOf(LabException.class)
        .hasMessageContaining("silent");
    assertThat(caller.loss()).isPresent();
  }

  private RpcClient caller(Duration lease) throws IOException {
    return new RpcClient(
        "host1",
        reader(near),
        near.getOutputStream(),
        lease,
        text -> text.replace("secret", "hidden"));
  }

  private CompletableFuture<Void> serve(Duration lease) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            new RpcServer(far.getOutputStream()).offer(Host.class, local).serve(reader(far), lease);
          } catch (IOException | InterruptedException e) {
            throw new CompletionException(e);
          }
        },
        task -> new Thread(task).start());
  }

  private static BufferedReader reader(Socket socket) throws IOException {
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }
}

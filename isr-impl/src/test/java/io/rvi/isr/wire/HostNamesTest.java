package io.rvi.isr.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.rvi.isr.testkit.Eventually;
import io.rvi.spi.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostNamesTest {
  private static final Endpoint NODE = new Endpoint("node-1.test", 7_000);

  private final EventLoop loop = new DefaultEventLoop();
  private volatile HostNames.Lookup lookup = host -> InetAddress.getByName("192.0.2.1");
  private final HostNames names = new HostNames(Thread::new, host -> lookup.find(host));

  @AfterEach
  void stopLoop() {
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  @Test
  void shouldResolveALiteralAddressWithoutALookup() {
    assertThat(HostNames.addressOf(new Endpoint("192.0.2.7", 1)).isUnresolved()).isFalse();
    assertThat(HostNames.addressOf(new Endpoint("2001:db8::7", 1)).isUnresolved()).isFalse();
    assertThat(HostNames.addressOf(NODE).isUnresolved()).isTrue();
  }

  @Test
  void shouldFailForANameThatWasNeverFound() {
    lookup = new Gone();
    assertThatThrownBy(this::resolve).isInstanceOf(UnknownHostException.class);
  }

  @Test
  void shouldKeepTheLastGoodAddressWhenTheNameIsNotFoundAnyMore() {
    // given
    assertThat(resolve()).isEqualTo("192.0.2.1:7000");

    // when
    lookup = new Gone();

    // then
    assertThat(resolve()).isEqualTo("192.0.2.1:7000");
  }

  @Test
  void shouldKeepTheLastGoodAddressWhileTheNameServerIsSilent() throws Exception {
    // given
    assertThat(resolve()).isEqualTo("192.0.2.1:7000");

    // when
    CompletableFuture<InetAddress> answer = new CompletableFuture<>();
    lookup = host -> answer.join();

    // then
    assertThat(resolve()).isEqualTo("192.0.2.1:7000");
    answer.complete(InetAddress.getByName("192.0.2.1"));
  }

  @Test
  void shouldFindANodeThatHasMoved() {
    // given
    assertThat(resolve()).isEqualTo("192.0.2.1:7000");

    // when
    lookup = host -> InetAddress.getByName("192.0.2.2");

    // then a later lookup returns the new address (the very next lookup does, unless it is slow)
    Eventually.until(() -> "the new address", () -> resolve().equals("192.0.2.2:7000"));
  }

  private String resolve() {
    InetSocketAddress found =
        names.getResolver(loop).resolve(HostNames.addressOf(NODE)).syncUninterruptibly().getNow();
    return found.getAddress().getHostAddress() + ":" + found.getPort();
  }

  private static final class Gone implements HostNames.Lookup {
    @Override
    public InetAddress find(String host) throws UnknownHostException {
      throw new UnknownHostException(host);
    }
  }
}

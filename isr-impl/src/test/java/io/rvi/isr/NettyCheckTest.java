package io.rvi.isr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Service;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that nodes and clients report an incompatible Netty version when they start. */
final class NettyCheckTest {
  @TempDir private Path directory;

  @Test
  void shouldAcceptTheNettyThatItIsBuiltWith() {
    assertThatCode(NettyCheck::require).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "io.netty., netty-common cannot be loaded",
    "io.netty.util.concurrent.ThreadAwareExecutor, netty-common-4.",
    "io.netty.channel.MultiThreadIoEventLoopGroup, netty-transport-4.",
    "io.netty.channel.epoll., netty-transport-classes-epoll cannot be loaded"
  })
  void shouldNameTheArtifactThatLacksAClass(String hidden, String named) throws Exception {
    // given
    NodeId id = new NodeId(1);
    Endpoint endpoint = FreePorts.next();
    Map<NodeId, Endpoint> peers = Map.of(id, endpoint);
    Map<Service, String> services = Map.of(Service.ZOOKEEPER, FreePorts.next().toString());
    NodeSpec node =
        new NodeSpec("c", id, endpoint, peers, directory, services, Settings.defaults());
    ClientSpec client = new ClientSpec("c", "app", peers, Settings.defaults());
    try (URLClassLoader loader = new Without(hidden)) {
      LogBackend backend =
          loader
              .loadClass(IsrBackend.class.getName())
              .asSubclass(LogBackend.class)
              .getConstructor()
              .newInstance();

      // when, then
      for (ThrowingCallable start :
          List.<ThrowingCallable>of(() -> backend.startNode(node), () -> backend.connect(client))) {
        assertThatExceptionOfType(StartException.class)
            .isThrownBy(start)
            .matches(e -> e.kind() == StartException.Kind.CONFIGURATION)
            .withMessageContainingAll("needs Netty 4.2", named, "netty-bom");
      }
    }
    assertThat(directory).isEmptyDirectory();
  }

  /** Reloads the backend, hiding the classes whose names begin with a given prefix. */
  private static final class Without extends URLClassLoader {
    private final String hidden;

    Without(String hidden) {
      super(
          new URL[] {IsrBackend.class.getProtectionDomain().getCodeSource().getLocation()},
          IsrBackend.class.getClassLoader());
      this.hidden = hidden;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith(hidden)) {
        throw new ClassNotFoundException(name);
      }
      if (!name.startsWith(IsrBackend.class.getPackageName())) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }
}

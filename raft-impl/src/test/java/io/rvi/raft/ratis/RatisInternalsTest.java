package io.rvi.raft.ratis;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.raft.RaftBackend;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the backend refuses to run on a Ratis version whose internals it does not know. */
@Tag("slow")
final class RatisInternalsTest {
  @TempDir private Path changes;

  @Test
  void shouldRefuseAnotherRelease() throws Exception {
    Files.writeString(changes.resolve("ratis-version.properties"), "version=3.4.0");

    assertRefusal("is 3.4.0 according to");
  }

  @ParameterizedTest
  @CsvSource({
    "raftlog.segmented, SegmentedRaftLogWorker, '', NoSuchFieldException: queue",
    "impl, TransactionManager, '', NoSuchFieldException: contexts",
    "impl, RetryCacheImpl, String cache;, RetryCacheImpl.cache is not a",
    "impl, RaftServerImpl, '', RaftServerImpl.notifyTruncatedLogEntry"
  })
  void shouldRefuseAChangedClass(String place, String name, String body, String finding)
      throws Exception {
    Path source =
        Files.writeString(
            changes.resolve(name + ".java"),
            "package org.apache.ratis.server.%s; class %s { %s }".formatted(place, name, body));
    ToolProvider.getSystemJavaCompiler()
        .run(null, null, null, "-proc:none", "-d", changes.toString(), source.toString());

    assertRefusal(finding);
  }

  /** Reloads the backend with the changed files first on the class path, and expects a refusal. */
  private void assertRefusal(String finding) throws Exception {
    List<URL> path = new ArrayList<>(List.of(changes.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Object backend = loader.loadClass(RaftBackend.class.getName()).getConstructor().newInstance();
      for (String start : List.of("startNode", "connect")) {
        var method =
            Stream.of(backend.getClass().getMethods())
                .filter(one -> one.getName().equals(start))
                .findAny()
                .orElseThrow();
        assertThatThrownBy(() -> method.invoke(backend, new Object[1]))
            .cause()
            .hasMessageContainingAll(finding, "use the unmodified", RatisInternals.VERSION);
      }
    }
  }
}

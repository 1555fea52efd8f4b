package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code attach} in a new JVM, because the JDK reads many properties only once. */
@Tag("slow")
final class KafkaOptionsTest {
  /** Runs rvi, and then prints the settings that are in effect. */
  static final class Observer {
    private Observer() {}

    public static void main(String[] arguments) {
      Runtime.getRuntime().addShutdownHook(new Thread(Observer::print));
      Main.main(arguments);
    }

    private static void print() {
      System.out.println("security property: " + Security.getProperty("mine"));
      try {
        SocketChannel.open(StandardProtocolFamily.INET6).close();
      } catch (IOException | UnsupportedOperationException e) {
        System.out.println("IPv6 is off");
      }
    }
  }

  @Test
  void shouldApplyThemBeforeTheJdkReadsItsSettings(@TempDir Path directory) throws Exception {
    // Put a file where the output directory should be, so that the command fails before it
    // connects.
    Files.writeString(directory.resolve("results"), "");
    Files.writeString(directory.resolve("a.properties"), "bootstrap.servers=127.0.0.1:1");
    Files.writeString(directory.resolve("targets.yaml"), "targets: {a: {client: a.properties}}");
    Files.writeString(directory.resolve("security"), "mine=yes");
    Path log = directory.resolve("log");
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                ManagementFactory.getRuntimeMXBean().getClassPath(),
                Observer.class.getName(),
                "attach",
                "targets.yaml")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("XDG_STATE_HOME", directory.toString());
    builder
        .environment()
        .put(
            "KAFKA_OPTS",
            "-Djava.net.preferIPv4Stack=true -Xmx1k -Djava.security.properties=security");

    Process rvi = builder.start();
    try {
      rvi.waitFor();
    } finally {
      rvi.destroyForcibly();
    }

    String output = Files.readString(log);
    assertThat(rvi.exitValue()).as(output).isNotZero();
    assertThat(output)
        .contains("IPv6 is off", "security property: yes")
        .containsOnlyOnce("word 2 of KAFKA_OPTS is ignored");
  }
}

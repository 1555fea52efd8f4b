package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the host agent in a separate process, which is started in the same way as ssh would start
 * it.
 */
@EnabledOnOs(OS.LINUX)
final class HostAgentTest {
  @TempDir private Path temp;

  @Test
  void shouldLeaveNoFileWhenItCannotLoadNativeLibraries() throws Exception {
    // Use a damaged library. It fails to load at the same point as a library on a noexec mount, but
    // creating it needs no privileges.
    Path jar = temp.resolve("damaged.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("com/sun/jna/damaged/libjnidispatch.so"));
      zip.write("not a library".getBytes(UTF_8));
    }
    Path work = Files.createDirectory(temp.resolve("work"));
    Process agent =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:-UsePerfData",
                "-Djava.io.tmpdir=" + work,
                "-Djna.prefix=damaged",
                "-Djna.tmpdir=" + work,
                "-cp",
                jar + File.pathSeparator + System.getProperty("java.class.path"),
                HostAgent.class.getName(),
                work.toString(),
                "127.0.0.1",
                "false",
                "",
                "")
            .redirectErrorStream(true)
            .start();
    try {
      agent.getOutputStream().close();

      assertThat(new String(agent.getInputStream().readAllBytes(), UTF_8))
          .contains("cannot load native libraries", work.resolve("jna").toString());
      assertThat(work).isEmptyDirectory();
    } finally {
      agent.destroyForcibly();
    }
  }
}

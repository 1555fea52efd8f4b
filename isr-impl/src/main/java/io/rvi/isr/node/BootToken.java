package io.rvi.isr.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A token that changes when the machine reboots. The node uses it to distinguish a possible power
 * loss from a process crash.
 */
final class BootToken {
  private static final Logger LOG = LoggerFactory.getLogger(BootToken.class);
  private static final Path LINUX = Path.of("/proc/sys/kernel/random/boot_id");
  private static final List<String> MAC = List.of("/usr/sbin/sysctl", "-n", "kern.bootsessionuuid");
  private static final long COMMAND_WAIT_S = 5;

  private BootToken() {}

  static String read(Optional<Path> configured) {
    return read(configured.or(() -> Optional.of(LINUX).filter(Files::exists)), MAC);
  }

  /**
   * Reads the token from the file, or from the command's output if there is no file. On failure,
   * returns a random token, so that every crash is treated as a power loss.
   */
  static String read(Optional<Path> file, List<String> command) {
    try {
      String token = file.isPresent() ? Files.readString(file.get()) : output(command);
      if (token.isBlank()) {
        throw new IOException("it is empty");
      }
      return token.strip();
    } catch (IOException e) {
      LOG.warn(
          "no boot token ({}), so every crash counts as a power loss; check storage.boot.token",
          e.toString());
      return "unknown-" + UUID.randomUUID();
    }
  }

  private static String output(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).start();
    try {
      if (process.waitFor(COMMAND_WAIT_S, TimeUnit.SECONDS) && process.exitValue() == 0) {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      process.destroyForcibly();
    }
    throw new IOException(String.join(" ", command) + " printed no boot id");
  }
}

package io.rvi.contract.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Tries a file's lock from a second JVM, because a JVM does not notice that it has lost one. */
public final class OtherProcess {
  private static final int FREE = 10;
  private static final int HELD = 11;

  private OtherProcess() {}

  /** Returns whether another process can lock the file. */
  public static boolean canLock(Path file) throws Exception {
    Path classes =
        Path.of(OtherProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command =
        List.of(
            ProcessHandle.current().info().command().orElseThrow(),
            "-cp",
            classes.toString(),
            OtherProcess.class.getName(),
            file.toString());
    int code = new ProcessBuilder(command).inheritIO().start().waitFor();
    assertThat(code).isBetween(FREE, HELD);
    return code == FREE;
  }

  /** Tries to lock the file that the argument names. */
  public static void main(String[] arguments) throws IOException {
    try (FileChannel file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
      System.exit(file.tryLock() == null ? HELD : FREE);
    }
  }
}

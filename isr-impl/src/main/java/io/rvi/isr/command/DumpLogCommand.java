package io.rvi.isr.command;

import io.rvi.isr.log.LogDump;
import io.rvi.isr.log.RealDisk;
import io.rvi.spi.BackendCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The {@code dump-log DIRECTORY} command, which prints one log of an ISR node as text. */
public final class DumpLogCommand implements BackendCommand {
  /** The exit code for a damaged log. The CLI also uses it for a bundle that fails verification. */
  private static final int DAMAGED = 8;

  private static final int UNREADABLE = 6;

  /** Called by ServiceLoader. */
  public DumpLogCommand() {}

  @Override
  public String name() {
    return "dump-log";
  }

  @Override
  public String summary() {
    return "Print the batches of an ISR partition log and report any damage.";
  }

  @Override
  public int run(List<String> arguments, PrintStream out, PrintStream err) {
    if (arguments.size() != 1 || arguments.get(0).startsWith("-")) {
      err.println("usage: rvi dump-log DIRECTORY, the directory of one partition's log");
      return arguments.equals(List.of("--help")) ? FINE : USAGE;
    }
    Path directory = Path.of(arguments.get(0));
    if (!Files.isDirectory(directory)) {
      err.println(
          "error: " + directory + " is not a directory; specify one partition's log directory");
      return USAGE;
    }
    try {
      if (!holdsSegments(directory)) {
        err.println(
            "error: " + directory + " holds no segment; specify one partition's log directory");
        return USAGE;
      }
      return new LogDump(RealDisk.toRead(), out).print(directory) ? FINE : DAMAGED;
    } catch (IOException e) {
      err.println("error: cannot read " + directory + ": " + e.getMessage());
      return UNREADABLE;
    }
  }

  private static boolean holdsSegments(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.anyMatch(file -> file.toString().endsWith(".log"));
    }
  }
}

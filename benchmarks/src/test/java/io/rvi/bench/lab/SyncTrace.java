package io.rvi.bench.lab;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Traces the fsync and fdatasync calls of running processes with strace. */
final class SyncTrace implements AutoCloseable {
  /**
   * Matches the start of a call, which strace prints even if another thread interrupts the line.
   */
  private static final Pattern CALL = Pattern.compile("sync\\(\\d+<([^>]+)>");

  private final Path calls;
  private final Path messages;
  private final Process strace;

  /** Starts strace, or skips the test if strace is not installed. */
  SyncTrace(Set<Long> pids, Path directory) {
    calls = directory.resolve("strace.calls");
    messages = directory.resolve("strace.messages");
    List<String> command = new ArrayList<>(List.of("strace", "-f", "-y", "-o", calls.toString()));
    command.addAll(List.of("-e", "trace=fsync,fdatasync", "-e", "signal=none"));
    pids.forEach(pid -> command.addAll(List.of("-p", pid.toString())));
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(messages.toFile());
    builder.environment().put("LC_ALL", "C");
    strace = start(builder);
  }

  private static Process start(ProcessBuilder builder) {
    try {
      return builder.start();
    } catch (IOException e) {
      return abort("no strace: " + e.getMessage());
    }
  }

  /**
   * Waits until every thread of a process is traced, or skips the test if tracing is not permitted.
   */
  void awaitAttached(long pid) throws Exception {
    Waits.until(
        "strace to attach to " + pid,
        () -> {
          String said = Files.readString(messages);
          assumeFalse(said.contains("Operation not permitted"), said);
          return said.contains("Process " + pid + " attached");
        });
  }

  /** Detaches strace, and returns the number of sync calls for each file or directory. */
  Map<Path, Long> finish() throws IOException {
    close();
    return CALL.matcher(Files.readString(calls))
        .results()
        .collect(Collectors.groupingBy(call -> Path.of(call.group(1)), Collectors.counting()));
  }

  @Override
  public void close() {
    strace.destroy();
    var unused = strace.onExit().join();
  }
}

package io.rvi.bench.os;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of how long each thread of a process has run and has waited for a CPU, from Linux's
 * {@code schedstat}. Two snapshots give the times for the interval between them.
 */
public final class ThreadTimes {
  @JsonProperty private final Map<String, Spent> threads;

  /** The threads of a JVM's JIT compilers. */
  @JsonProperty private final Set<String> compilers;

  @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
  private ThreadTimes(Map<String, Spent> threads, Set<String> compilers) {
    this.compilers = Set.copyOf(compilers);
    this.threads = Map.copyOf(threads);
  }

  /** Takes a snapshot; empty if the process does not exist or the kernel keeps no statistics. */
  public static Optional<ThreadTimes> of(long pid) {
    return Linux.file("/proc/" + pid + "/task").flatMap(ThreadTimes::of);
  }

  /** Takes a snapshot from a directory that has a subdirectory for each thread. */
  static Optional<ThreadTimes> of(Path tasks) {
    Map<String, Spent> threads = new HashMap<>();
    Set<String> compilers = new HashSet<>();
    try (Stream<Path> directories = Files.list(tasks)) {
      for (Path thread : (Iterable<Path>) directories::iterator) {
        Spent spent = spent(thread.resolve("schedstat"));
        if (spent != null) {
          threads.put(thread.getFileName().toString(), spent);
          if (isCompiler(thread)) {
            compilers.add(thread.getFileName().toString());
          }
        }
      }
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty(); // The process has exited.
    }
    // A kernel without scheduler statistics reports zeros.
    boolean isCounted = threads.values().stream().anyMatch(spent -> spent.ranNs() > 0);
    return isCounted ? Optional.of(new ThreadTimes(threads, compilers)) : Optional.empty();
  }

  /**
   * Whether a thread is a JIT compiler. The kernel keeps only the first 15 characters of a name
   * such as {@code C2 CompilerThread0}.
   */
  private static boolean isCompiler(Path thread) {
    try {
      return Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1)
          .contains(" CompilerThre");
    } catch (IOException gone) {
      return false;
    }
  }

  /** This snapshot without the JIT compiler threads. */
  public ThreadTimes withoutCompilers() {
    Map<String, Spent> others = new HashMap<>(threads);
    others.keySet().removeAll(compilers);
    return new ThreadTimes(others, Set.of());
  }

  private static @Nullable Spent spent(Path schedstat) {
    try {
      List<String> numbers = List.of(Files.readString(schedstat).strip().split(" "));
      return new Spent(Long.parseLong(numbers.get(0)), Long.parseLong(numbers.get(1)));
    } catch (IOException gone) {
      return null; // The thread has ended since it was listed.
    }
  }

  /**
   * Returns the time that the threads have spent running and waiting since an earlier snapshot of
   * this process. Threads that have ended in between are not counted.
   */
  public Spent since(ThreadTimes before) {
    long ran = 0;
    long waited = 0;
    for (Map.Entry<String, Spent> thread : threads.entrySet()) {
      Spent earlier = before.threads.getOrDefault(thread.getKey(), Spent.NOTHING);
      ran += thread.getValue().ranNs() - earlier.ranNs();
      waited += thread.getValue().waitedNs() - earlier.waitedNs();
    }
    return new Spent(ran, waited);
  }

  /**
   * The total time that threads spent running, and the total time that they spent waiting for a
   * CPU.
   */
  public record Spent(long ranNs, long waitedNs) {
    private static final Spent NOTHING = new Spent(0, 0);
  }
}

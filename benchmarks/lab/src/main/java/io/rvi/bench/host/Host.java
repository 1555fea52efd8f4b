package io.rvi.bench.host;

import io.rvi.bench.os.ThreadTimes;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A machine that runs servers, either the local one or one reached over SSH. All paths and pids
 * refer to that machine.
 */
public interface Host extends Remote {
  /**
   * Returns a free port on the address that the host's servers listen on. The port stays reserved
   * while the host is in use.
   */
  Endpoint takePort() throws StartException;

  /** Creates a set of TCP proxies that can delay or cut links. The seed fixes random delays. */
  Relays relays(long seed);

  /**
   * Runs a harness class in a new JVM, which never outlives the harness. The class must depend only
   * on the JDK.
   */
  Child startJvm(List<String> flags, String mainClass, List<String> arguments) throws IOException;

  /** Describes the host's kernel. */
  Kernel kernel();

  /** Whether a process exists. */
  boolean exists(long pid);

  /** Whether the kernel shows a process as stopped. */
  boolean isStopped(long pid);

  /**
   * Returns how long each thread of a process has run and has waited for a CPU, or empty if the
   * process has exited or the kernel does not report these times.
   */
  Optional<ThreadTimes> threadTimes(long pid);

  /** Creates a directory and its parents. */
  void createDirectories(Path directory) throws IOException;

  /** Writes a text file. */
  void write(Path file, String text) throws IOException;

  /** Returns the size of a file, or -1 if it does not exist. */
  long size(Path file);

  /** Reads part of a file. Returns fewer bytes than requested only at the end of the file. */
  byte[] read(Path file, long from, int bytesMax) throws IOException;

  /** Whether a directory is empty. */
  boolean isEmpty(Path directory) throws IOException;

  /** Lists the files below a directory, which need not exist. */
  List<StoredFile> list(Path directory) throws IOException;

  /** Writes the dirty pages of the log files below a directory to disk. */
  void writeBack(Path directory) throws IOException;

  /** Deletes a directory and its contents, if it exists. */
  void deleteTree(Path directory) throws IOException;

  /**
   * A running kernel.
   *
   * @param id an identifier that all containers on one machine share
   * @param cores the number of CPUs that the host may use
   */
  record Kernel(String id, int cores, long memoryBytes) {}

  /**
   * One file in a directory listing.
   *
   * @param name the path relative to the listed directory
   * @param written the size without any preallocated space at the end
   */
  record StoredFile(String name, long size, long written) {}
}

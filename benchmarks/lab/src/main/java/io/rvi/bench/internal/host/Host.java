package io.rvi.bench.internal.host;

import io.rvi.bench.lab.ThreadTimes;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A machine that runs servers: this one, or one reached over SSH. Paths and pids are its own. */
public interface Host extends Remote {
  /** A free port at its data address, reserved while the host is in use. */
  Endpoint takePort() throws StartException;

  /** A new set of link proxies; the seed decides their random delays. */
  Relays relays(long seed);

  /** Starts a class of the harness that uses only the JDK. It never outlives the harness. */
  Child startJvm(List<String> flags, String mainClass, List<String> arguments) throws IOException;

  /** The kernel that it runs on. */
  Kernel kernel();

  /** Whether a process exists. */
  boolean exists(long pid);

  /** Whether the kernel shows a process as stopped. */
  boolean isStopped(long pid);

  /** Empty if the process has ended or the kernel does not count. */
  Optional<ThreadTimes> threadTimes(long pid);

  /** Creates a directory and its parents. */
  void createDirectories(Path directory) throws IOException;

  /** Writes a text file. */
  void write(Path file, String text) throws IOException;

  /** The length of a file, or -1 if there is none. */
  long size(Path file);

  /** Part of a file; shorter than asked only at its end. */
  byte[] read(Path file, long from, int bytesMax) throws IOException;

  /** Whether a directory has no entry. */
  boolean isEmpty(Path directory) throws IOException;

  /** The files below a directory, which need not exist. */
  List<StoredFile> list(Path directory) throws IOException;

  /** Writes the dirty pages of the log files below a directory to disk. */
  void writeBack(Path directory) throws IOException;

  /** Deletes a directory and its contents, if it exists. */
  void deleteTree(Path directory) throws IOException;

  /**
   * A running kernel.
   *
   * @param id equal for containers of one machine
   * @param cores the CPUs that the host may use
   */
  record Kernel(String id, int cores, long memoryBytes) {}

  /**
   * A file of a listing.
   *
   * @param name relative to the listed directory
   * @param written its size without preallocated space at its end
   */
  record StoredFile(String name, long size, long written) {}
}

package io.rvi.bench.footprint;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the resource use of a node's process from outside that process. It works only on Linux. */
record NodeProcess(long pid) {
  private static final String RESIDENT = "VmRSS:";
  private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  /** The process of a running node. */
  static NodeProcess of(Cluster cluster, NodeId node) {
    return new NodeProcess(cluster.pid(node).orElseThrow());
  }

  /** The CPU time used so far, in steps of 10 ms. */
  Duration processorTime() {
    return ProcessHandle.of(pid).orElseThrow().info().totalCpuDuration().orElseThrow();
  }

  /**
   * Returns the process's resident memory in MiB: heap, direct buffers, code, stacks and the JVM's
   * internal data.
   */
  long residentMiB() throws IOException {
    for (String line : Files.readAllLines(proc("status"))) {
      if (line.startsWith(RESIDENT)) {
        return Long.parseLong(line.replaceAll("\\D", "")) / 1_024;
      }
    }
    throw new IOException("the kernel does not say how much memory process " + pid + " holds");
  }

  /**
   * Runs a full garbage collection in the node's JVM, and returns the size of the objects that
   * remain.
   */
  long liveHeapBytes() throws IOException, InterruptedException {
    Process jcmd =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                "-J-XX:TieredStopAtLevel=1",
                Long.toString(pid),
                "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    String output = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Matcher total = HISTOGRAM_TOTAL.matcher(output);
    if (jcmd.waitFor() != 0 || !total.find()) {
      throw new IOException("jcmd did not measure the heap of process " + pid + ": " + output);
    }
    return Long.parseLong(total.group(1));
  }

  /** Returns the number of sockets that the process has open. */
  long sockets() throws IOException {
    try (Stream<Path> files = Files.list(proc("fd"))) {
      List<Path> open = files.toList();
      return open.stream().filter(NodeProcess::isSocket).count();
    }
  }

  private static boolean isSocket(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
    } catch (IOException e) {
      return false; // The descriptor was closed after it was listed.
    }
  }

  private Path proc(String name) {
    return Path.of("/proc", Long.toString(pid), name);
  }
}

package io.rvi.bench.footprint;

import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The kernel's view of a node's process. Linux only. */
record NodeProcess(long pid) {
  private static final String RESIDENT = "VmRSS:";

  /** The process of a running node. */
  static NodeProcess of(Cluster cluster, NodeId node) {
    return new NodeProcess(cluster.pid(node).orElseThrow());
  }

  /** The CPU time used so far, in steps of 10 ms. */
  Duration processorTime() {
    return ProcessHandle.of(pid).orElseThrow().info().totalCpuDuration().orElseThrow();
  }

  /** Its resident memory in MiB: heap, direct buffers, code, stacks and the JVM's own. */
  long residentMiB() throws IOException {
    for (String line : Files.readAllLines(proc("status"))) {
      if (line.startsWith(RESIDENT)) {
        return Long.parseLong(line.replaceAll("\\D", "")) / 1_024;
      }
    }
    throw new IOException("the kernel does not say how much memory process " + pid + " holds");
  }

  /** How many sockets it has open. */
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
      return false; // Closed since it was listed.
    }
  }

  private Path proc(String name) {
    return Path.of("/proc", Long.toString(pid), name);
  }
}

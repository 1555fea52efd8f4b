package io.rvi.bench.os;

import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the CPU model, which {@code /proc/cpuinfo} reports differently on each architecture. */
public final class CpuModel {
  private static final String UNKNOWN = "unknown";

  private CpuModel() {}

  /** Returns this machine's CPU model. */
  public static String here() throws IOException {
    if (Platform.isMac()) {
      return printedBy("sysctl", "-n", "machdep.cpu.brand_string");
    }
    Optional<Path> file = Linux.file("/proc/cpuinfo");
    return file.isEmpty() ? UNKNOWN : of(Files.readAllLines(file.get()));
  }

  static String printedBy(String... command) {
    try {
      return Commands.run(command).strip();
    } catch (LabException e) {
      return UNKNOWN;
    }
  }

  static String of(List<String> cpuInfo) {
    // These are the keys that x86, POWER and RISC-V use for the model.
    return Stream.of("model name", "cpu", "uarch")
        .flatMap(key -> values(cpuInfo, key).stream())
        .findFirst()
        .orElseGet(() -> ofArm(cpuInfo));
  }

  /**
   * Describes an arm64 CPU. The kernel gives only numeric ids, and a machine may have several kinds
   * of core.
   */
  private static String ofArm(List<String> cpuInfo) {
    List<String> makers = values(cpuInfo, "CPU implementer");
    List<String> parts = values(cpuInfo, "CPU part");
    String kinds =
        IntStream.range(0, Math.min(makers.size(), parts.size()))
            .mapToObj(i -> "implementer " + makers.get(i) + " part " + parts.get(i))
            .distinct()
            .collect(Collectors.joining(", "));
    return kinds.isEmpty() ? UNKNOWN : "ARM " + kinds;
  }

  private static List<String> values(List<String> cpuInfo, String key) {
    return cpuInfo.stream()
        .map(line -> line.split(":", 2))
        .filter(fields -> fields.length == 2 && fields[0].strip().equals(key))
        .map(fields -> fields[1].strip())
        .toList();
  }
}

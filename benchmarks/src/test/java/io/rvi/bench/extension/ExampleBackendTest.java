package io.rvi.bench.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.docs.Page;
import io.rvi.bench.figure.DecisionTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs the manual's example of a backend, with the manual's commands. */
@Tag("slow")
@Tag("harness")
final class ExampleBackendTest {
  @TempDir Path temp;
  private Rvi rvi;
  private String measure;

  @BeforeEach
  void build() throws Exception {
    String manual = Files.readString(Page.ROOT.resolve("docs/reference/java-api.md"));
    String section = manual.substring(manual.indexOf("## Writing a backend"));
    List<String> commands = section.split("```(sh)?\n", 3)[1].lines().toList();
    Files.createSymbolicLink(temp.resolve("docs"), Page.ROOT.resolve("docs").toAbsolutePath());
    // The tests run before the jar is packed, so their class path stands in for it.
    String script =
        String.join(" && ", commands.subList(0, commands.size() - 1))
            .replace("benchmarks/target/benchmarks.jar", "\"$CLASSES\"");
    Path log = temp.resolve("build.log");
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(temp.toFile());
    builder.environment().put("CLASSES", System.getProperty("java.class.path"));
    builder
        .environment()
        .merge(
            "PATH",
            Path.of(System.getProperty("java.home"), "bin").toString(),
            (path, jdk) -> jdk + ":" + path);

    int code = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();

    assertThat(code).as(Files.readString(log)).isZero();
    rvi = new Rvi(temp, List.of());
    measure = commands.get(commands.size() - 1).replace("./rvi ", "");
  }

  @Test
  @Tag("clusters")
  void shouldMeasureTheExampleInAServerJvm() throws Exception {
    rvi.run(0, measure);

    assertThat(RunFiles.read(rvi.bundle().read(RunFiles.TABLE), DecisionTable.class).rows())
        .filteredOn(row -> row.backend().equals("solo"))
        .singleElement()
        .satisfies(
            row -> {
              assertThat(row.topology()).isEqualTo("shared");
              assertThat(row.load().p50().value()).isPositive();
            });
  }

  @Test
  void shouldRefuseMoreThanOneReplica() throws Exception {
    assertThat(rvi.run(3, measure.replace("replicas=1", "replicas=3")))
        .contains("solo has only one node");
  }
}

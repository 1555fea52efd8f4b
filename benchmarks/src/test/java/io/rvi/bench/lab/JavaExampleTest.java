package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.Page;
import io.rvi.bench.host.PortPool;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

/** Compiles and runs the Java examples of the README and the manual. */
@Tag("slow")
final class JavaExampleTest {
  private static final Path APP = Page.ROOT.resolve("docs/example-app");
  private static final Path BENCHMARK = Page.ROOT.resolve("docs/example-benchmark");

  /**
   * The source of a class that calls a benchmark as JMH would. It must come first in the file,
   * because Java's source launcher runs the first class.
   */
  private static final String BENCHMARK_DRIVER =
      """
      class Driver {
        public static void main(String[] args) throws Exception {
          AppendThenRead benchmark = new AppendThenRead();
          benchmark.backend = "raft";
          benchmark.replicas = 1;
          benchmark.start();
          try {
            for (int call = 0; call < 2; call++) {
              LogRecord read = benchmark.appendThenRead();
              System.out.println("offset " + read.offset() + ": " + read.payload().length);
            }
          } finally {
            benchmark.stop();
          }
        }
      }
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldRunTheExampleOfTheReadme(String backend) throws Exception {
    String example = Page.read(Page.ROOT.resolve("README.md")).blocks("java").get(0);
    Path source = Files.writeString(directory.resolve("Hello.java"), example);

    assertAppendsReadsAndExits(source, List.of(backend));
  }

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  @Tag("thorough")
  void shouldRunTheExampleOfTheManual(String backend) throws Exception {
    List<String> arguments = new ArrayList<>(List.of(backend, "data"));
    try (PortPool ports = new PortPool(new Random(1))) {
      for (int node = 0; node < 3; node++) {
        arguments.add(Integer.toString(ports.take().port()));
      }
      assertAppendsReadsAndExits(APP.resolve("src/main/java/Example.java"), arguments);
    }
  }

  /**
   * Runs the benchmark directly from its source. The build with the example's {@code pom.xml} is
   * tested by {@code .ci/install library}.
   */
  @Test
  @Tag("thorough")
  void shouldRunTheBenchmarkOfTheGuide() throws Exception {
    Path source = Files.createDirectory(directory.resolve("example")).resolve("Driver.java");
    String benchmark =
        Files.readString(BENCHMARK.resolve("src/main/java/example/AppendThenRead.java"));
    Files.writeString(source, benchmark.replace("@State", BENCHMARK_DRIVER + "@State"));

    assertThat(run(source, List.of()).lines()).contains("offset 0: 1024", "offset 1: 1024");
  }

  private void assertAppendsReadsAndExits(Path source, List<String> arguments) throws Exception {
    assertThat(run(source, arguments).lines()).contains("offset 0: hello");
  }

  /** Runs a program, requires it to exit with code 0, and returns what it printed. */
  private String run(Path source, List<String> arguments) throws Exception {
    Path output = directory.resolve("output.txt");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:TieredStopAtLevel=1"); // In a short run, C2 only wastes CPU.
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), source.toString()));
    command.addAll(arguments);
    Process example =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      example.waitFor();
      String printed = Files.readString(output);
      assertThat(example.exitValue()).as("exit code after printing: %s", printed).isZero();
      return printed;
    } finally {
      example.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
    }
  }

  @Test
  void shouldUseTheCoordinatesOfThisBuild() throws Exception {
    String example = Files.readString(APP.resolve("pom.xml"));
    for (String module : List.of("isr-impl", "raft-impl", "common-api")) {
      String pom = Files.readString(Path.of("..", module, "pom.xml"));
      String dependency = "//dependency[artifactId='" + value(pom, "/project/artifactId") + "']/";
      for (String field : List.of("groupId", "version")) {
        assertThat(value(example, dependency + field))
            .isEqualTo(value(pom, "/project/parent/" + field));
      }
    }
  }

  /**
   * The example must set the Surefire version, because the default in Maven 3.8 finds no JUnit
   * Jupiter tests and still reports success.
   */
  @Test
  void shouldRunTheContractSuiteWithTheToolsOfThisBuild() throws Exception {
    String example = Files.readString(APP.resolve("pom.xml"));
    String parent = Files.readString(Path.of("../pom.xml"));
    String surefire = "//plugin[artifactId='maven-surefire-plugin']/version";

    assertThat(value(example, surefire)).isEqualTo(value(parent, surefire));
    assertThat(value(example, "//dependency[artifactId='junit-jupiter']/version"))
        .isEqualTo(value(parent, "/project/properties/junit.version"));
    assertThat(value(example, "//dependency[artifactId='assertj-core']/version"))
        .isEqualTo(value(parent, "/project/properties/assertj.version"));
  }

  @Test
  void shouldBuildTheBenchmarkWithTheToolsOfThisBuild() throws Exception {
    String example = Files.readString(BENCHMARK.resolve("pom.xml"));
    String parent = Files.readString(Path.of("../pom.xml"));
    String compiler = "//plugin[artifactId='maven-compiler-plugin']/version";
    String jmh = value(parent, "/project/properties/jmh.version");

    assertThat(value(example, compiler)).isEqualTo(value(parent, compiler));
    assertThat(value(example, "//dependency[artifactId='jmh-core']/version")).isEqualTo(jmh);
    assertThat(value(example, "//annotationProcessorPaths/path/version")).isEqualTo(jmh);
    for (String module : List.of("benchmarks-lab", "isr-impl", "raft-impl")) {
      assertThat(value(example, "//dependency[artifactId='" + module + "']/version"))
          .isEqualTo(value(parent, "/project/version"));
    }
  }

  private static String value(String xml, String path) throws Exception {
    Document document =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(xml)));
    String value = XPathFactory.newInstance().newXPath().evaluate(path, document);
    assertThat(value).as(path).isNotEmpty();
    return value;
  }
}

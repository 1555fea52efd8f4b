package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.internal.host.PortPool;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

/** Runs the example in {@code docs/reference/java-api.md}, on ports reserved by the lab. */
final class JavaExampleTest {
  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldAppendReadAndExit(String backend, @TempDir Path directory) throws Exception {
    Path source = Files.writeString(directory.resolve("Example.java"), block("java"));
    Path output = directory.resolve("output.txt");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:TieredStopAtLevel=1"); // A short run: C2 would only compete for the CPU.
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), source.toString()));
    command.addAll(List.of(backend, directory.resolve("data").toString()));

    try (PortPool ports = new PortPool(new Random(1))) {
      for (int node = 0; node < 3; node++) {
        command.add(Integer.toString(ports.take().port()));
      }
      Process example =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        boolean exited = example.waitFor(100, TimeUnit.SECONDS);
        String printed = Files.readString(output);
        assertThat(exited).as("exited after printing: %s", printed).isTrue();
        assertThat(example.exitValue()).as("exit code after printing: %s", printed).isZero();
        assertThat(printed.lines()).contains("offset 0: hello");
      } finally {
        example.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
      }
    }
  }

  @Test
  void shouldUseTheCoordinatesOfThisBuild() throws Exception {
    String example = block("xml");
    for (String module : List.of("isr-impl", "raft-impl", "common-api")) {
      String pom = Files.readString(Path.of("..", module, "pom.xml"));
      String dependency = "//dependency[artifactId='" + value(pom, "/project/artifactId") + "']/";
      for (String field : List.of("groupId", "version")) {
        assertThat(value(example, dependency + field))
            .isEqualTo(value(pom, "/project/parent/" + field));
      }
    }
  }

  /** Maven 3.8's default Surefire finds no JUnit Jupiter test, and reports success. */
  @Test
  void shouldRunTheContractSuiteWithTheToolsOfThisBuild() throws Exception {
    String example = block("xml");
    String parent = Files.readString(Path.of("../pom.xml"));
    String surefire = "//plugin[artifactId='maven-surefire-plugin']/version";

    assertThat(value(example, surefire)).isEqualTo(value(parent, surefire));
    assertThat(value(example, "//dependency[artifactId='junit-jupiter']/version"))
        .isEqualTo(value(parent, "/project/properties/junit.version"));
    assertThat(value(example, "//dependency[artifactId='assertj-core']/version"))
        .isEqualTo(value(parent, "/project/properties/assertj.version"));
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

  private static String block(String language) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/reference/java-api.md")));
    assertThat(block.find()).as("a %s block in docs/reference/java-api.md", language).isTrue();
    return block.group(1);
  }
}

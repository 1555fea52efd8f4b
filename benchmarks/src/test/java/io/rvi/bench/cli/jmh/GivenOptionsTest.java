package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.config.ConfigException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks where a bundle records each of JMH's options. */
final class GivenOptionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bm             | avgt,sample    | true  | true
          t              | max            | true  | true
          tg             | 2              | true  | true
          si             | false          | true  | true
          bs             | 2              | true  | true
          opi            | 2              | true  | true
          prof           | stack:lines=3  | true  | true
          jvmArgs        | -Xint -Xss2m   | true  | true
          jvmArgsPrepend | "-Dsun.a=1, 2" | true  | true
          jvmArgsAppend  | -Xmx1g         | true  | true
          gc             | true           | true  | true
          wm             | BULK           | true  | true
          wmb            | Read,Append    | true  | true
          f              | 0              | true  | true
          f              | 2              | true  | false
          wf             | 1              | true  | false
          i              | 2              | true  | false
          wi             | 2              | true  | false
          r              | 300ms          | true  | false
          w              | 2s             | true  | false
          wbs            | 2              | true  | false
          to             | 5min           | false | false
          tu             | m              | false | false
          tu             | us             | false | false
          foe            | false          | false | false
          """)
  void shouldRepeatEveryOptionAndCiteThoseThatChangeAFigure(
      String name, String value, boolean isCompared, boolean isCited) throws Exception {
    GivenOptions given = given(null, "-" + name, value);

    assertThat(given.arguments()).containsExactly("-" + name, value);
    assertThat(given.compared()).isEqualTo(isCompared ? Map.of(name, value) : Map.of());
    assertThat(given.cited()).isEqualTo(isCited ? List.of("-" + name + " " + value) : List.of());
  }

  @Test
  void shouldCiteNoHomeDirectoryAndNoPassword() throws Exception {
    GivenOptions given =
        given(
            new ForkJvm("Server VM", "25.0.3", "Vendor"),
            "-jvm",
            "/home/user/jdk/bin/java",
            "-jvmArgs",
            "-javaagent:/home/user/a.jar -Djavax.net.ssl.keyStorePassword=1234");

    assertThat(given.cited())
        .containsExactly(
            "-jvm Java 25.0.3 by Vendor",
            "-jvmArgs -javaagent:<hidden> -Djavax.net.ssl.keyStorePassword=<hidden>");
    assertThat(given.arguments())
        .startsWith("-jvm", "<hidden>")
        .noneMatch(word -> word.contains("1234"));
  }

  @Test
  void shouldAskAJvmWhatItIs() throws Exception {
    var runtime = ManagementFactory.getRuntimeMXBean();

    assertThat(ForkJvm.of(ProcessHandle.current().info().command().orElseThrow()))
        .isEqualTo(new ForkJvm(runtime.getVmName(), runtime.getVmVersion(), runtime.getVmVendor()));
  }

  @ParameterizedTest
  @CsvSource({
    "libjli.so is missing, did not answer as Java does: libjli.so is missing",
    "java.specification.version = 1.8, is Java 1.8",
    "java.specification.version = 11, is Java 11"
  })
  void shouldRefuseAProgramThatCannotRunTheForks(String answer, String cause, @TempDir Path temp)
      throws Exception {
    Path program = Files.writeString(temp.resolve("java"), "#!/bin/sh\necho " + answer + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();

    assertThatThrownBy(() -> ForkJvm.of(program.toString()))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(cause, "JDK 17 or later");
  }

  private static GivenOptions given(@Nullable ForkJvm jvm, String... arguments) throws Exception {
    JmhOptions options = new JmhOptions(List.of(arguments));
    assertThat(options.configure(null, Map.of("HOME", "/home/user"), true)).isEmpty();
    return new GivenOptions(options, jvm);
  }
}

package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ResumeFile;
import io.rvi.bench.os.Secrets;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that secrets never appear in a message or a resume file. In these fixtures, " / " starts a
 * new line.
 */
final class SecretsTest {
  private static final String SECRET = "hunter2";

  private final Shell shell = new Shell();

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka.producer.sasl.jaas.config: M required password="hunter2";     | remove the key
          kafka: /  sasl: /   jaas.config: M required user_a="hunter2";       | remove the key
          kafka.ssl.key.password: hunter2                                     | remove the key
          kafka.ssl.key.password: a;hunter2                                   | remove the key
          sasl.jaas.config: M required password="hunter2";                    | remove the key
          sasl.jaas.confg: M required password="hunter2";                     | no such key
          ssl.key.password=hunter2                                            | write key: value
          ssl.key.password=hunter2: b                                         | no such key
          sasl.jaas.config=M required user_a="x" user_b="hunter2: b"          | no such key
          {ssl.key.password:hunter2}                                          | no such key
          {ssl.key.password hunter2: 1, seed: 1}                              | no such key
          kafka.ssl.key.password: *hunter2                                    | single quotes
          kafka.ssl.key.password: !hunter2!x y                                | single quotes
          linger: 5ms /   password="hunter2"                                  | is not a duration
          topology: hosts / hosts: ann:hunter2@alpha                          | hosts
          """)
  void shouldNotQuoteASecretOfAFile(String yaml, String complaint) throws IOException {
    String out =
        shell.run(
            ExitCode.CONFIGURATION, "config", "--verbose", "-Pbackend=kafka", "-c", write(yaml));

    assertThat(out + shell.errors()).contains(complaint).doesNotContain(SECRET);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 | -Pkafka.sasl.jaas.config=M required password="hunter2";
          3 | -Pkafka.ssl.key.password:hunter2
          3 | -Pkafka.ssl.key.password hunter2
          3 | -Pkafka.ssl.key.password: hunter2=
          2 | --kafka.ssl.key.password=hunter2
          2 | kafka.ssl.key.password=a hunter2
          2 | -Dkafka.sasl.jaas.config=M required user_a="x" user_b="hunter2";
          """)
  void shouldNotQuoteASecretOfTheCommandLine(int exitCode, String argument) {
    String out = shell.run(exitCode, "config", "-Pbackend=kafka", argument);

    assertThat(out + shell.errors()).contains("kafka.s").doesNotContain(SECRET);
  }

  @Test
  void shouldNotQuoteASecretThatFollowsItsKeyAfterASpace() {
    String out =
        shell.run(ExitCode.USAGE, "config", "--verbose", "-P", "kafka.ssl.key.password", SECRET);

    assertThat(out + shell.errors()).contains("<hidden>").doesNotContain(SECRET);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replicas: [1, 3] / kafka: /  ssl: /   key.password: > /    hunter2",
        "{replicas: [1, 3], \"kafka.ssl.key.password\": hunter2}",
        "replicas: [1, 3] / # ssl.key.password=hunter2",
        "isr: /  storage: /   boot: /    token: boot-id # token=hunter2"
      })
  void shouldResumeFromAnEquivalentFileWithoutTheSecret(String yaml) throws IOException {
    Path file = write(yaml);
    String plan = shell.run(ExitCode.FINE, "plan", "--json", "-c", file);

    Files.write(file, ResumeFile.of(ConfigFile.read(file)));

    assertThat(Files.readString(file)).doesNotContain(SECRET);
    assertThat(shell.run(ExitCode.FINE, "plan", "--json", "-c", file)).isEqualTo(plan);
  }

  @Test
  void shouldNotQuoteASecretInAnInternalError() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(bytes, true, UTF_8);
    ErrorReporter reporter = new ErrorReporter(new Terminal(stream, stream, false, false, 120));

    int code = reporter.report(new IllegalStateException("ssl.key.password=" + SECRET), false);

    assertThat(code).isEqualTo(ExitCode.INTERNAL);
    assertThat(bytes.toString(UTF_8))
        .contains("internal error", "ssl.key.password=<hidden>", "--verbose")
        .doesNotContain(SECRET);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# Mine. / isr.storage.boot.token: boot-id",
        "# Mine. / isr: /  storage: /   boot: /    token: boot-id",
        "{isr: {storage: {boot: {\"token\": boot-id}}}}"
      })
  void shouldNotTakeTheBootTokenOfAFileForASecret(String yaml) throws IOException {
    Path file = write(yaml);

    assertThat(shell.run(ExitCode.FINE, "config", "-c", file))
        .contains("isr.storage.boot.token: boot-id");
    assertThat(new String(ResumeFile.of(ConfigFile.read(file)), UTF_8)).contains("boot-id");
  }

  @Test
  void shouldNotTakeTheBootTokenOfAnOptionOrVariableForASecret() {
    String option = "-Pisr.storage.boot.token=boot-id";
    Shell withVariable = new Shell(Map.of("RVI_ISR_STORAGE_BOOT_TOKEN", "boot-id"));

    assertThat(shell.run(ExitCode.FINE, "config", option))
        .contains("isr.storage.boot.token: boot-id");
    assertThat(withVariable.run(ExitCode.FINE, "config"))
        .contains("isr.storage.boot.token: boot-id");
    assertThat(Secrets.isKey("RVI_ISR_STORAGE_BOOT_TOKEN")).isFalse();
    assertThat(Secrets.isKey("RVI_OWN_TOKEN")).isTrue();
  }

  private Path write(String yaml) throws IOException {
    return Files.writeString(temp.resolve("run.yaml"), yaml.replace(" / ", "\n"));
  }
}

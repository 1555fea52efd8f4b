package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Workload;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the input files of {@code rvi attach} are read. No test opens a connection. */
final class TargetsFileTest {
  private static final String SERVERS = "bootstrap.servers=127.0.0.1:1\n";
  private static final String ONE = "targets: {a: {client: a.properties}}\n";

  private final List<String> notes = new ArrayList<>();
  private Path directory;

  @BeforeEach
  void writeClientFile(@TempDir Path temporary) throws IOException {
    directory = temporary;
    write("a.properties", SERVERS);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text.replace("\\n", "\n"));
  }

  private TargetsFile read(String text) throws IOException {
    write("targets.yaml", text);
    return new TargetsFile(directory.resolve("targets.yaml"), "", notes::add);
  }

  private AttachConfig config(String text, String... keys) throws IOException {
    ConfigSources sources = new ConfigSources(null, Map.of("RVI_BACKEND", "raft"), List.of(keys));
    return new AttachConfig(read(text), sources, Lab.backends(), null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas: 3                                           | needs one to six named clusters
          targets: {a: {}}                                      | needs either client
          targets: {a: {client: a.properties, driver: d.yaml}}  | needs either client
          targets: {a: {client: b.properties}}                  | b.properties: no such file
          targets: {a: {client: "127.0.0.1:1"}}                 | must name a file
          targets: {a: {client: "ssl.key.password: planted"}}   | client must name a file
          targets: {a: {client: a.properties, topicConfig: x}}  | only topic settings
          targets: {a/b: {client: a.properties}}                | needs a distinct name
          targets: {a: {clint: a.properties}}                   | client
          targets: {a: {client: a.properties, fault: x}}        | needs both fault and heal
          targets: {a: {client: a.properties, protocol: paxos}} | must be isr or raft
          targets: {a: {client: a.properties, prefix: a b}}     | letters, digits
          targets: {a: {client: a.properties, classPath: x}}    | cannot be read
          targets: {a: {sasl.jaas.config: planted}}             | belong in the file that client names
          """)
  void shouldNameAMistakeInTheTargets(String text, String complaint) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(complaint)
        .hasMessageNotContaining("planted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          commonConfig: "planted                           ~ is not a driver file in YAML at line
          commonConfig: *planted                           ~ is not a driver file in YAML
          planted: 1\\nplanted: 2                           ~ is not a driver file in YAML
          name: {{ planted }}                              ~ template placeholders
          commonConfig: {planted: 1}                       ~ commonConfig must be text
          commonConfig: planted                            ~ does not set bootstrap.servers
          commonConfig: a=\\uplanted                        ~ malformed escape
          commonConfig: ssl.keystore.location=planted      ~ ssl.keystore.location names no readable
          replicationFactor: planted                       ~ must be a number
          commonConfig: bootstrap.servers=a:1\\ntopicConfig: sasl.x=planted  ~ only topic settings
          commonConfig: bootstrap.servers=a:1\\ntopicConfig: retention.ms=-1 ~ turns retention off
          """)
  void shouldNameAMistakeInADriverFileWithoutQuotingIt(String text, String complaint)
      throws IOException {
    write("d.yaml", text);

    assertThatThrownBy(() -> read("targets: {a: {driver: d.yaml}}"))
        .hasMessageContainingAll("d.yaml", complaint)
        .hasMessageNotContaining("planted");
    assertThat(notes).noneMatch(note -> note.contains("planted"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void shouldReadPropertiesAsEditorsSaveThem(String charset) throws IOException {
    write("trust.p12", "");
    String text = "\uFEFFbootstrap.servers = b:1 \r\nssl.truststore.location=trust.p12\r\nx=é\r\n";
    Files.writeString(directory.resolve("a.properties"), text, Charset.forName(charset));

    assertThat(read(ONE).targets().get(0).client().common())
        .containsExactlyInAnyOrderEntriesOf(
            Map.of(
                "bootstrap.servers", "b:1",
                "ssl.truststore.location", directory.resolve("trust.p12").toString(),
                "x", "é"));
  }

  @ParameterizedTest
  @CsvSource({"client, ISO-8859-1, 2", "client, UTF-8, 3", "driver, ISO-8859-1, 2"})
  void shouldRefuseAFileWithLatin1WithoutQuotingIt(String field, String charset, int line)
      throws IOException {
    Path file = directory.resolve("saved");
    Files.writeString(
        file, "bootstrap.servers=b:1\r\nclient.id=plantedé\r\n", Charset.forName(charset));
    Files.writeString(file, "# é\r\n", StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);

    assertThatThrownBy(() -> read("targets: {a: {" + field + ": saved}}"))
        .hasMessage("file " + file + ": line " + line + " is not UTF-8; save the file as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "private.key.file", "template.file"})
  void shouldFindAnOAuthFileBesideTheClientFile(String name) throws IOException {
    String key = "sasl.oauthbearer.assertion." + name;
    write("a.properties", SERVERS + key + "=planted");
    assertThatThrownBy(() -> read(ONE))
        .hasMessageContaining(key + " names no readable file")
        .hasMessageNotContaining("planted");

    write("planted", "");
    assertThat(read(ONE).targets().get(0).client().common())
        .containsEntry(key, directory.resolve("planted").toString());
  }

  @Test
  void shouldLayKeysOverAWorkloadOverItsOwnDefaults() throws IOException {
    write("load.yaml", "partitionsPerTopic: 4\nproducerRate: 300\nmessageSize: 100");

    AttachConfig config =
        config(ONE + "workload: load.yaml\nproducers: 5\nwarmup: 3s", "producers=2");

    assertThat(config.loadSpec().workload())
        .extracting(Workload::layout)
        .isEqualTo(new Workload.Layout(4, 2, 0));
    assertThat(config.recordBytes()).isEqualTo(100);
    assertThat(config.loadSpec().warmUpLimits().max()).isEqualTo(Duration.ofSeconds(3));
    assertThat(Objects.requireNonNull(config.sweep()).ladder()).containsExactly(600, 1_200, 2_400);
    assertThat(config.deviations()).map(Deviation::key).contains("backend", "producers");
  }

  @ParameterizedTest
  @CsvSource({
    "flush=group, does not apply to attach",
    "isr.min.insync.replicas=2, does not apply to attach",
    "preset=standard, only the preset smoke",
    "'replicas=1,3', one replica count",
    "repetitions=0, needs a fault",
    "consumers=7, exceeds partitions",
    "duration=2h, exceeds 4000000 appends"
  })
  void shouldRefuseAKeyThatItCannotHonour(String key, String complaint) {
    assertThatThrownBy(() -> config(ONE, key)).hasMessageContaining(complaint);
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "driver", "client: a.properties\n    classPath"})
  void shouldNotQuoteSettingsThatStandInPlaceOfAFileName(String field) {
    assertThatThrownBy(
            () -> read("targets:\n  a:\n    " + field + ": |\n      BEGIN KEY\n      planted\n"))
        .hasMessageContaining("must name a file")
        .hasMessageNotContaining("planted");
  }

  @Test
  void shouldGiveEveryBrokerAPartitionUnlessTheUserSetsTheirNumber() throws IOException {
    List<AttachConfig> both = List.of(config(ONE), config(ONE, "partitions=2"));
    both.forEach(one -> one.cover(9));

    assertThat(both).map(one -> Layouts.of(one.loadSpec()).partitions()).containsExactly(9, 2);
  }

  @Test
  void shouldSkipTheSweepAsTheStrongestSourceSays() throws IOException {
    assertThat(config(ONE + "rates: none").sweep()).isNull();
    assertThat(config(ONE + "rates: 50", "rates=none").sweep()).isNull();
    assertThat(config(ONE + "rates: none", "rates=none", "rates=50").sweep()).isNotNull();
  }
}

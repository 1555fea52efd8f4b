package io.rvi.bench.cli;

import static io.rvi.bench.cli.Typed.rvi;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Json;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that invalid input is rejected with a message that gives the cause. In these fixtures, " /
 * " starts a new line.
 */
@Tag("slow")
final class RejectedInputTest {
  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          seed: 1 / duration: 888888888888888h   | 2 | must be 1s to 24h
          nodeHeap: 2TiB                         | 1 | must be 64MiB to 1TiB
          pendingBytes: 3GiB                     | 1 | at most 2147483647B
          recordBytes: 4KB                       | 1 | did you mean 4KiB?
          recordBytes: 4 kb                      | 1 | did you mean 4KiB?
          nodeHeap: 2g                           | 1 | did you mean 2GiB?
          ratePerSecond: 2.000                   | 1 | without the point
          ratePerSecond: 2,000                   | 1 | as in 1000 or 0.5
          log.retention.ms: 0                    | 1 | -1 (no limit)
          log.retention.hours: 0                 | 1 | 0 is ambiguous
          work: $HOME/data                       | 1 | write the full path
          work: ~                                | 1 | needs a value
          pendingBytes: 8Mb                      | 1 | bytes, not bits
          ```yaml / seed: 1 / ```                | 1 | code fence
          crashes: no / seed:\u00a01                 | 2 | no-break space
          raft.server.log.write.buffer.size: 1MB | 1 | must be at least
          raft.transport: grpc                   | 1 | backend=ratis
          raft.grpc.message.size.max: 64MB       | 1 | backend=ratis
          raft: /   appender.eager: false        | 2 | backend=ratis
          work: ~ann/data                        | 1 | write the full path
          raft: / \tlinger: 1ms                  | 2 | replace the tab
          seed: 1 / --- / seed: 2                | 3 | one document per file
          linger.ms=5 / # more / acks=all        | 1 | write key: value
          seed: 1 / replicas:3                   | 2 | write key: value
          linger: 1ms / linger.ms: 2             | 2 | is given twice
          seed: 1 / name: {{ cluster }}          | 2 | unfilled template placeholder
          zookeeper: {{ host }}:2181             | 1 | unfilled template placeholder
          seed: 1 / {% if big %} / crashes: no       | 2 | unfilled template placeholder
          work: *ssd                             | 1 | &ssd
          isr: &a {raft: *a}                     | 1 | &a
          seed: 1 / latencyReplicas: 4           | 2 | must be among replicas
          raft.server.log.async-flush.enabled: 1 | 1 | Ratis key is not offered; see flush
          raft.raft.server.rpc.timeout.mn: 1s    | 1 | did you mean raft.raft.server.rpc.timeout.min?
          isr.replica.fetch.wait.max: 9s         | 1 | half of replica.lag.time.max
          """)
  void shouldNameTheLineAndTheRemedy(String yaml, int line, String remedy) throws IOException {
    assertThat(error(write(yaml))).contains("run.yaml", "line " + line, remedy);
  }

  @Test
  void shouldRejectAMinimumTimeoutAboveTheDerivedMaximum() throws IOException {
    assertThat(error(write("backend: raft / raft.server.rpc.timeout.min: 4s")))
        .contains("timeout.max", "timeout.min", "run.yaml, line 2", "set both");
  }

  @ParameterizedTest
  @ValueSource(strings = {"show", "cite", "verify", "report", "plan -c", "predict"})
  void shouldRejectANameThatTheLocaleCannotEncode(String command) {
    // No charset can encode a lone surrogate, so this fails in the same way as an accented letter
    // under an ASCII locale.
    Typed outcome = rvi((command + " caf\uD800").split(" ", -1));

    assertThat(outcome.code()).as(outcome.err()).isEqualTo(2);
    assertThat(outcome.err()).contains("UTF-8 locale").doesNotContain("Exception");
  }

  @Test
  void shouldReportEveryErrorAtOnceAndTranslateTheKeysOfOtherTools() throws IOException {
    String file =
        write(
            "batch.size: 1 / testDurationMinutes: 1 / replicationFactor: 1 / producerRate: 1"
                + " / messageSize: 1 / flush: often / backend: rafd");

    assertThat(rvi("plan", "-c", file, "-P", "sede=1").errors(3))
        .extracting(line -> line.substring(line.lastIndexOf(' ') + 1))
        .containsExactly(
            "batchBytes?",
            "duration?",
            "replicas?",
            "ratePerSecond?",
            "recordBytes?",
            "group",
            "seed?",
            "raft?");
    assertThat(rvi("predict", write("mttf: 5 / messageSize: 1")).errors(3)).hasSize(2);
  }

  @Test
  void shouldStateItsLimits() throws IOException {
    StringBuilder aliases = new StringBuilder("a0: &a0 x\n");
    for (int i = 0; i < 20; i++) {
      aliases.append("a" + (i + 1) + ": &a" + (i + 1) + " [" + ("*a" + i + ", ").repeat(9) + "]\n");
    }

    assertThat(error(write(aliases.toString()))).contains("aliases expand to more than 1 MiB");
    assertThat(error(write("seed: " + "[".repeat(50_000)))).contains("nested too deeply", "32");
    assertThat(error("/dev/zero")).contains("limit of 1 MiB");
    for (String key : List.of("seed", "backend", "roundTrip", "linkDelay", "faults")) {
      assertThat(error(write(key + ": " + "7".repeat(900_000)))).contains(key);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-32"})
  void shouldAskForUtf8(String charset) throws IOException {
    Path file = Files.writeString(temp.resolve("a.yaml"), "work: café", Charset.forName(charset));

    assertThat(error(file.toString())).contains("line 1", "save the file as UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          OpenLoopLatency -t 4                 | exactly one thread
          Failover -t max                      | exactly one thread
          AppendLatency -pbacknd=isr           | did you mean backend?
          AppendLatency -p backnd=isr          | did you mean backend?
          Read -p backendPath=mine.jar         | set the variable RVI_BACKEND_PATH, or put backendPath in a file
          Read -p duration=5s                  | set the variable RVI_DURATION
          Read -p work=data                    | set the variable RVI_WORK
          Failover -p outage-rate-per-second=9 | set the variable RVI_OUTAGE_RATE_PER_SECOND
          Failover -p outageTrials=3           | not used by JMH; Failover takes its number of trials from -i
          Read -p nodeHeap=1GiB                | not used by JMH
          Read -p fsync-delay=1ms              | did you mean fsyncDelay?
          ReadLatency -p depth=8               | -p depth: no selected benchmark
          AppendLatncy ReadLatency             | did you mean AppendLatency?
          *Read*                               | not a regular expression
          -l *Read*                            | not a regular expression
          Read                                 | is not executable
          Read -e Read                         | excludes every
          -P backend=raft                      | with -p, as in -p backend=raft
          Read -p output=/dev/null/results     | -p output: /dev/null is not a writable
          Read -bm fast                        | fast
          Read -rf xml                         | unknown value XML
          Read -rff /dev/null/a.json           | cannot write
          Read -p dataDir=/dev/null/data       | not a writable directory
          Read -p recordBytes=2KB              | did you mean 2KiB?
          Read -p recordBytes=2MiB             | record.bytes.max
          Read -p settings=lingr=1ms           | did you mean linger?
          -p ratePerSecond=2000000             | 1000000
          Failover -p event=controller-kill -p backend=raft | raft cannot run event=CONTROLLER_KILL
          -p seconds=1.5s                      | a multiple of 1s
          -p settings=min.insync.replicas=4 -p backend=isr -p replicas=3 | 4 exceeds replicas 3
          """)
  void shouldRejectJmhOptionsBeforeAnyFork(String line, String cause) {
    // The JVM path is invalid, so that JMH cannot start a cluster even if an input check stops
    // working.
    assertThat(rvi(("jmh -jvm /dev/null/java " + line).split(" ", -1)).errors(2))
        .singleElement()
        .asString()
        .contains(cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "zookeeper"})
  void shouldListWhatAServerSpecLacks(String command) throws IOException {
    Typed outcome = rvi(command, write("id: one"));

    assertThat(outcome.code()).isEqualTo(3);
    assertThat(Json.parse(outcome.out()).path("text").asString())
        .contains("line 1): \"one\" is not a whole number", "dataDir", "is missing");
  }

  private static String error(String file) {
    List<String> errors = rvi("plan", "-c", file).errors(3);
    assertThat(errors).hasSize(1);
    return errors.get(0);
  }

  private String write(String yaml) throws IOException {
    return Files.writeString(temp.resolve("run.yaml"), yaml.replace(" / ", "\n")).toString();
  }
}

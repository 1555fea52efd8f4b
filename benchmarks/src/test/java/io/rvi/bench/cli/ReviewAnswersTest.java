package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.internal.documents.render.TextRenderer;
import io.rvi.bench.internal.tools.review.Answer;
import io.rvi.bench.internal.tools.review.Requirements;
import io.rvi.bench.report.PublishedReview;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Common design questions and their right answers, on the published bundles. */
final class ReviewAnswersTest {
  /** Each answer is the protocol, replicas, min ISR, fsync, coordinators and machines. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --survive crashes=1                           | raft 3 null true 0 3, isr 3 2 false 3 3
          --survive crashes=2                           | raft 5 null true 0 5, isr 4 2 false 5 5
          --survive crashes=2,disks=1                   | raft 5 null true 0 5, isr 4 2 false 5 5
          --survive crashes=2,disks=0                   | raft 5 null true 0 5, isr 3 1 false 5 5
          --survive crashes=2,disks=2                   | raft 5 null true 0 5, isr 5 3 false 5 5
          --survive crashes=2 --stall 2s                | raft 5 null true 0 5, isr 4 2 false 5 5
          --survive crashes=2 --p99 7ms                 | raft 5 null true 0 5, isr 4 2 false 5 5
          --survive crashes=2,power=all                 | raft 5 null true 0 5, isr 4 2 true 5 5
          --survive crashes=0,disks=0                   | raft 1 null true 0 1, isr 1 1 false 1 1
          --survive power=one                           | raft 3 null true 0 3, isr 3 2 true 3 3
          --survive zone                                | raft 3 null true 0 3, isr 3 2 false 3 3
          --survive zone,crashes=1                      | raft 3 null true 0 3, isr 3 2 false 3 3
          --survive zone,crashes=2                      | raft 5 null true 0 5, isr 5 3 false 5 5
          --survive zone+1                              | raft 9 null true 0 9, isr 6 3 false 9 9
          --survive zone+1 --zones 5                    | raft 5 null true 0 5, isr 4 2 false 5 5
          --survive zone --zones 2                      | ''
          --survive zone --p99 100ms --fsync 100us      | raft 3 null true 0 3, isr 3 2 false 3 3
          --survive zone --p99 100ms --round-trip 500us | raft 3 null true 0 3, isr 3 2 false 3 3
          --survive zone --p99 1s --round-trip 2ms      | raft 3 null true 0 3, isr 3 2 false 3 3
          --survive zone --p99 10ms --stall 2s          | raft 3 null true 0 3, isr 3 2 false 3 3
          --p99 7ms                                     | raft 3 null true 0 3, isr 3 2 false 3 3
          --p99 100ms --round-trip 20ms                 | raft 3 null true 0 3, isr 3 2 false 3 3
          --p99 10ms --round-trip 20ms                  | ''
          --p99 3ms --fsync 5ms                         | isr 3 2 false 3 3
          --stall 100ms                                 | ''
          --survive zone,disks=2,power=all --stall 2s --p99 50ms --round-trip 20ms | raft 5 null true 0 5, isr 5 3 true 3 5
          --survive power=all,disks=2                   | raft 4 null true 0 4, isr 4 3 true 3 4
          """)
  void shouldSizeTheClusterInThirtyLines(String options, String expected) throws IOException {
    Answer answer = answer(options);

    assertThat(
            answer
                .json()
                .path("recommendations")
                .valueStream()
                .map(
                    one ->
                        List.of(
                                "protocol",
                                "replicas",
                                "minIsr",
                                "fsync",
                                "coordinators",
                                "machines")
                            .stream()
                            .map(field -> one.required(field).toString().replace("\"", ""))
                            .collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", ")))
        .isEqualTo(expected);
    assertThat(lines(answer, 120)).hasSizeLessThanOrEqualTo(30);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --survive zone,crashes=1      | one of 3 zones or any 1 machine is down
          --survive zone+1              | 2 + 2 + 2 (broker.rack), coordinators 3 + 3 + 3
          --zones 2                     | A third site must vote
          --survive crashes=2           | measured: 2 crashes, 2 disk losses by theory
          --survive crashes=2           | 5, which may share the machines
          --survive crashes=2,disks=0   | a record may have one copy
          --survive zone                | measured on Kafka: a zone (coordinators spared)
          --survive power=one           | Kafka without fsync lost 585 of 1738 records
          --survive power=one           | when all replicas were down and the last to fail lost power
          --survive power=one           | log.flush.interval.messages=1
          --survive crashes=1           | rvi's ISR without fsync lost 2937 of 4070 records and stayed offline
          --survive crashes=1           | Kafka 4.4.0 with KRaft, unmodified (linger 0ms, -XX:+UseSerialGC)
          --survive zone                | Kafka's was 9.80 ms in another run
          --survive zone --stall 2s     | Kafka stalled for up to 1218 ms
          --survive crashes=2,power=one | durabilityEvents=acker-last
          --fsync 2ms                   | simulated fsync
          --stall 2s                    | broker.session.timeout.ms=500, broker.heartbeat.interval.ms=100
          --stall 2s                    | (controllers spared)
          --stall 2s                    | risks false failovers
          --stall 12s                   | controller.quorum.fetch.timeout.ms
          --survive zone --stall 2s     | election timeout of about 500 ms
          --survive zone --stall 15s    | 30 to 45 s when a zone falls silent
          --survive zone --stall 1s     | kafka.producer.request.timeout.ms=416
          --survive zone+1              | 9, or 5 in five zones
          --survive disks=2             | forced recovery (5 replicas keep writing)
          --p99 3ms --fsync 5ms         | Only ISR without fsync remains, but it is not confirmed
          --round-trip 70ms --stall 400ms | Neither protocol
          --round-trip 70ms --stall 900ms | election timeout of about 210 ms
          --survive power=all --round-trip 20ms | The p99 of Kafka without fsync was 172 ms
          --stall 15s                   | request.timeout.ms
          --stall 100ms                 | leader's crash can stall writes for 400 ms
          --p99 10ms                    | 7.06 ms at 100 appends/s and 32.6 ms
          --p99 10ms                    | fsync 0.36 ms
          --p99 100ms --round-trip 20ms | max.in.flight.requests.per.connection=1 gave 61.5 ms
          """)
  void shouldNameTheConditionThatDecides(String options, String words) throws IOException {
    assertThat(String.join(" ", lines(answer(options), 1_000)).replaceAll(" +", " "))
        .contains(words);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--survive crashes=2",
        "--survive zone,crashes=2",
        "--survive crashes=2,power=all",
        "--survive crashes=2,power=one --p99 5ms",
        "--survive crashes=2 --stall 400ms --p99 5ms",
        "--survive zone --stall 400ms",
        "--survive zone+1 --stall 5s"
      })
  void shouldAdviseAtMostTwoRunsThatCanBePlanned(String options) throws IOException {
    Shell rvi = new Shell();

    assertThat(lines(answer(options), 120))
        .filteredOn(line -> line.contains("./rvi run"))
        .hasSizeBetween(1, 2)
        .allSatisfy(
            line ->
                assertThat(
                        rvi.run(
                            0, (Object[]) line.strip().replace("./rvi run", "plan").split(" ", -1)))
                    .doesNotStartWith("0 steps"));
  }

  @Test
  void shouldAdviseNoRunForASizeThatNoTrialCanConfirm() throws IOException {
    assertThat(lines(answer("--survive zone+1"), 120))
        .noneMatch(line -> line.contains("./rvi run"));
  }

  private static Answer answer(String options) throws IOException {
    RequirementOptions parsed =
        CommandLine.populateCommand(new RequirementOptions(), options.split(" ", -1));
    return PublishedReview.get().answer(parsed.read(Requirements.USUAL));
  }

  private static List<String> lines(Answer answer, int width) {
    return TextRenderer.render(answer.forTerminal(settings -> "about 10 min"), width);
  }
}

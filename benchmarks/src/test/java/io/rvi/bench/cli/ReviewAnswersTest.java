package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.PublishedReview;
import io.rvi.bench.review.Answer;
import io.rvi.bench.review.Requirements;
import io.rvi.bench.review.Review;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Checks the answers to common design questions, using the published bundles. */
@Tag("slow")
final class ReviewAnswersTest {
  /**
   * Each expected answer lists the protocol, the replica count, min ISR, whether fsync is used, the
   * number of coordinators (ZooKeeper servers or Kafka controllers) and the number of machines.
   */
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
          --survive zone --p99 15ms --round-trip 3ms,20ms | raft 3 null true 0 3
          --zones 5 --p99 15ms --round-trip 3ms,20ms    | raft 3 null true 0 3, isr 3 2 false 3 3
          --p99 3ms --fsync 5ms                         | isr 3 2 false 3 3
          --stall 100ms                                 | ''
          --zones 2 --survive crashes=1 --round-trip 50ms --p99 10ms | raft 3 null true 0 3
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
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --survive zone,crashes=1      | one of 3 zones or any 1 machine is down
          --survive zone+1              | 2+2+2 (broker.rack), controllers 3+3+3
          --zones 2                     | A third site must vote
          --survive crashes=2           | measured: 2 crashes, 2 disk losses measured on Kafka: 2 crashes
          --survive crashes=3           | Evidence by theory measured on Kafka: 3 crashes
          --survive crashes=2           | 5, or 9 with separate controllers, as Kafka advises
          --survive crashes=2,disks=0   | 1 disk or power loss can lose records
          --survive zone                | measured on Kafka: a zone (controllers stayed up)
          --survive power=one           | Kafka without fsync lost 1236 of 2404 records
          --survive power=one           | when all replicas were down and the last to fail lost power
          --survive power=one           | log.flush.interval.messages=1
          --survive power=one           | Kafka 4.4.0 with KRaft, unmodified.
          --survive zone                | The p99 of Kafka without fsync was 5.18 ms at 100 appends/s (3 replicas, min ISR 1, same run).
          --survive zone --round-trip 3ms | Kafka without fsync was 4.64 ms at 100 appends/s (3 replicas, same run). That run has no reliable p99
          --stall 2s                    | Kafka with failure detection 600ms met the stall limit (791 ms
          --survive disks=2             | Writing after 2 disk losses needs 5 replicas.
          --survive crashes=2,power=one | durabilityEvents=acker-last
          --fsync 2ms                   | simulated fsync
          --stall 2s                    | broker.session.timeout.ms=500, broker.heartbeat.interval.ms=100
          --stall 2s                    | 3 replicas, controllers stayed up)
          --stall 2s                    | risk false failovers
          --stall 12s                   | controller.quorum.fetch.timeout.ms
          --survive zone --stall 1400ms | Raft on framed TCP with failure detection 600ms missed the stall limit (1435 ms
          --survive zone --stall 15s    | 30 to 45 s when a zone falls silent
          --survive zone --stall 1s     | kafka.producer.request.timeout.ms=416
          --survive zone+1              | 9 (5 with five zones)
          --survive disks=2             | Writing after 2 disk losses needs 5 controllers.
          --p99 3ms --fsync 5ms         | Only ISR without fsync remains, but it is not confirmed
          --round-trip 70ms --stall 400ms | Neither protocol
          --round-trip 70ms --stall 900ms | election timeout of 210 ms
          --survive power=all --round-trip 20ms | ISR: A write takes at least 20 ms. There is no latency figure
          --stall 15s                   | request.timeout.ms
          --stall 100ms                 | leader's crash can stall writes for 400 ms
          --p99 10ms                    | The p99 of Raft on framed TCP with fsync was 3.07 ms at 150 appends/s
          --p99 10ms                    | fsync 0.12 ms
          --p99 1ms                     | same run). The quoted latency is above the p99 limit, but decides nothing.
          --survive power=one           | Kafka ran only without fsync.
          --p99 100ms --round-trip 20ms | max.in.flight.requests.per.connection=1 gave 61.5 ms
          --survive zone+1,power=all --stall 3s | Raft needs 9 replicas with fsync. ISR needs 6 replicas with fsync and 9 controllers.
          --zones 3 --survive crashes=2 | A zone loss or 2 disk or power losses can lose records
          --zones 3 --survive crashes=2 | Only Raft also survives the loss of a zone.
          --zones 2 --survive crashes=1 | So can a zone loss.
          --survive zone,crashes=2 --round-trip 50ms | Raft: A write takes at least 50 ms, assuming equal distances. There is no latency figure
          --survive power=one --fsync 2ms | with injected stalls: 2ms + 30ms at 0.5%
          --survive crashes=2           | Kafka without fsync was 4.59 ms at 150 appends/s (4 replicas, same run)
          --survive zone                | 3, or 6 with separate controllers, as Kafka advises
          --stall 2s                    | With a margin, the stall limit needs an election timeout of 500 ms. After a leader crash, Raft on framed TCP with failure detection 600ms met the stall limit (1004 ms
          --stall 1s                    | Theory suggests an election timeout of 250 ms, which no run confirms. After a leader crash, Raft on framed TCP with failure detection 600ms missed
          --survive zone --stall 1s     | which no run confirms. After a crash, Raft on framed TCP with failure detection 600ms missed
          --survive zone --stall 2s     | After a zone loss, Kafka with failure detection 600ms met
          --survive zone --fsync 2ms    | Raft: A write takes at least 2 ms. There is no latency figure
          --zones 2 --survive crashes=1 --round-trip 50ms | Raft: A leader in the larger zone needs no round trip.
          --zones 2 --survive crashes=1 --round-trip 70ms --stall 900ms | Raft: A leader in the larger zone needs no round trip. There is no latency figure for a similar system. The stall limit calls for an election timeout of 210 ms
          --p99 10ms                    | Neither is confirmed to meet the targets; that takes a run on the target machines.
          --rate 40000                  | To keep writing while any 1 machine is down
          --rate 40000                  | Load 40000 records/s of 1024 B the same Leaders send
          --rate 100000 --p99 50ms      | ratePerSecond=100000 -P recordBytes=1024B -P highRatePerSecond=0 -P duration=40s -P log.retention.bytes=512MiB
          --rate 20 --p99 50ms          | ratePerSecond=20 -P recordBytes=1024B -P highRatePerSecond=0 -P duration=200s -P topology
          --rate 1 --p99 50ms           | at a rate that is high enough for a p99
          --rate 2000000 --p99 10ms     | under a lighter load than yours, which cannot confirm the p99 limit
          --rate 10 --record-bytes 4MiB --p99 10ms | under a lighter load than yours, which cannot confirm the p99 limit
          --rate 25000 --p99 10ms       | To time Raft on your hosts (about
          --rate 40000 --zones 3        | Raft: There is no latency figure for a similar system at this load.
          --rate 40000                  | ISR: There is no latency figure for a similar system at this load.
          --rate 40000                  | Raft: There is no latency figure for a similar system at this load.
          --rate 12000 --p99 20ms       | Kafka without fsync was 8.79 ms at 24000 appends/s (3 replicas, same run)
          --rate 100000 --record-bytes 200 | ISR: There is no latency figure for a similar system at this load.
          --rate 1000                   | Kafka without fsync was 4.29 ms at 1000 appends/s (3 replicas, same run)
          --survive zone --p99 10ms     | The p99 of Raft on framed TCP with fsync was 4.67 ms at 100 appends/s (3 replicas, simulated round trip 1.1 ms
          --survive zone+1,power=all --stall 3s | ISR: There is no latency figure
          --survive crashes=1           | on Kafka: 1 disk loss (records kept, but offline when all nodes crashed and 1 never returned)
          --survive crashes=2           | 3 crashes can stop writes.
          --survive zone+1              | So can a zone plus 2 crashes.
          --survive zone+1 --stall 20s  | By theory, an election timeout of 3000 ms fits the stall limit.
          --survive zone+1 --stall 20s  | ISR is not confirmed to meet the targets
          --survive crashes=0,disks=2   | 3, or 4 with separate controllers fsync
          --survive zone --round-trip 30ms | took 1.1 round trips for Raft on framed TCP with fsync and 6.9 round trips for Kafka
          --survive zone --round-trip 20ms --p99 15ms | If only one site is far, give --round-trip NEAR,FAR.
          --round-trip 3ms,20ms --p99 15ms | Raft ISR, as in Kafka (ruled out)
          --round-trip 3ms,20ms --p99 15ms | at least 3 ms if a near site leads, and 20 ms while one is down
          --rate 40000                  | Sizes ignore throughput.
          --survive crashes=2 --rate 40000 --record-bytes 1000 | Leaders send 160 MB/s 120 MB/s Written and stored 17.3 TB/day 13.8 TB/day
          --survive crashes=2 --zones 3 --rate 40000 --record-bytes 1000 | Across zones 128 MB/s 100 MB/s
          --rate 200MB/s --record-bytes 1KB | Load 200000 records/s of 1000 B
          --survive power=all --p99 15ms --round-trip 1.5ms --fsync 1ms --rate 2000 --record-bytes 512B | ./rvi jmh -p backend=raft,kafka -p replicas=3 -p flush=group -p settings=min.insync.replicas=2 -p ratePerSecond=2000 -p recordBytes=512B -p roundTrip=1.5ms -p fsyncDelay=1ms -p p99=15ms
          --p99 15ms                    | -p flush=group,none -p deployments=raft/group,kafka/none
          --rate 0.5 --record-bytes 4KiB | Leaders send 4.1 kB/s
          """)
  void shouldNameTheConditionThatDecides(String options, String words) throws IOException {
    assertThat(text(answer(PublishedReview.ofRelease(), options))).contains(words);
  }

  @Test
  void shouldBackKafkaWithFsyncWithItsOwnTrials() throws IOException {
    assertThat(text(answer("--survive power=all --round-trip 1.5ms --fsync 2ms")))
        .contains("The p99 of Kafka with fsync")
        .doesNotContain("Kafka ran only without fsync", "no run gives Kafka's");
  }

  @Test
  void shouldSayWhichRateADesignCouldNotKeepUpWith() throws IOException {
    Answer answer = answer(PublishedReview.ofOverloadedSweep(), "--rate 40000");

    assertThat(String.join(" ", lines(answer, 1_000)))
        .contains(
            "Kafka without fsync completed 24000 appends/s, but could not keep up with 48000 in 2 of 5 clusters (3 replicas, 1024 B records, one host");
  }

  @Test
  void shouldNotCallALatencyExcessiveIfItIsWithinTheLimit() throws IOException {
    assertThat(String.join(" ", lines(answer("--p99 10ms"), 1_000)))
        .contains("The p99 of Raft")
        .doesNotContain("above the p99 limit", "Kafka ran only");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--survive crashes=3",
        "--survive zone,crashes=2",
        "--survive crashes=2,power=all",
        "--survive crashes=2,power=one --p99 5ms",
        "--survive crashes=2 --stall 400ms --p99 5ms",
        "--p99 5ms --rate 2000.5 --record-bytes 10",
        "--p99 10ms --rate 40000",
        "--p99 50ms --rate 100000",
        "--p99 50ms --rate 0.5",
        "--p99 50ms --rate 5000000 --record-bytes 100",
        "--p99 50ms --stall 2s --rate 100000",
        "--survive zone --p99 50ms --stall 2s --rate 20000",
        "--survive zone --p99 50ms --stall 2s --rate 10",
        "--survive zone --p99 50ms --stall 2s --rate 100000",
        "--survive zone --stall 2s --p99 10ms --rate 40000 --record-bytes 1GiB",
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
  void shouldGiveTheRiskTheMachinesAndTheCostInJson() throws IOException {
    JsonNode json = answer("--zones 3 --survive crashes=2 --rate 10 --record-bytes 100").json();

    assertThat(json.path("version").asInt()).isEqualTo(2);
    JsonNode isr = json.at("/recommendations/1");
    assertThat(isr.path("machinesWithSeparateCoordinators").asInt()).isEqualTo(9);
    assertThat(isr.path("zoneLoss")).hasToString("{\"keepsWriting\":true,\"keepsRecords\":false}");
    assertThat(isr.at("/cost/leaderBytesPerSecond").asDouble()).isEqualTo(3_000);
    assertThat(isr.at("/cost/crossZoneBytesPerSecond").asDouble()).isEqualTo(2_500);
    assertThat(isr.at("/cost/storedBytesPerDay").asDouble()).isEqualTo(4_000 * 86_400.0);
  }

  @Test
  void shouldAdviseNoRunForASizeThatNoTrialCanConfirm() throws IOException {
    assertThat(lines(answer("--survive zone+1"), 120))
        .noneMatch(line -> line.contains("./rvi run"));
  }

  private static Answer answer(String options) throws IOException {
    return answer(PublishedReview.get(), options);
  }

  private static Answer answer(Review review, String options) {
    RequirementOptions parsed =
        CommandLine.populateCommand(new RequirementOptions(), options.split(" ", -1));
    return review.answer(parsed.read(Requirements.USUAL));
  }

  private static String text(Answer answer) {
    return String.join(" ", lines(answer, 1_000)).replaceAll(" +", " ");
  }

  private static List<String> lines(Answer answer, int width) {
    return TextRenderer.render(answer.forTerminal(settings -> "about 10 min"), width);
  }
}

package io.rvi.bench.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the progress output of a run without a terminal, in simulated time. */
class HeartbeatTest {
  private static long at(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  @Test
  void shouldNameTheStepAndItsDurationAfterEachSilence() {
    Heartbeat heartbeat = new Heartbeat(at(0));
    heartbeat.printed(at(10));
    heartbeat.began("[ 3/9] raft", at(10));

    assertThat(heartbeat.due(at(34))).isEmpty();
    assertThat(heartbeat.due(at(35))).contains("[ 3/9] raft: running for 0:25");
    assertThat(heartbeat.due(at(59))).isEmpty();
    assertThat(heartbeat.due(at(75))).contains("[ 3/9] raft: running for 1:05");
  }

  @Test
  void shouldNameThePhaseUntilTheNextStep() {
    Heartbeat heartbeat = new Heartbeat(at(0));
    heartbeat.began("latency", at(0));
    heartbeat.phase("warming up raft");

    assertThat(heartbeat.due(at(25))).contains("latency: running for 0:25; warming up raft");
    heartbeat.began("outage", at(30));
    assertThat(heartbeat.due(at(50))).contains("outage: running for 0:20");
  }

  @Test
  void shouldNotBePostponedByStepsThatPrintNothing() {
    Heartbeat heartbeat = new Heartbeat(at(0));
    heartbeat.began("baseline", at(24));

    assertThat(heartbeat.due(at(25))).contains("baseline: running for 0:01");
  }
}

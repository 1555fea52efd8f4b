package io.rvi.bench.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Waits;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the progress line of a run on a terminal, mostly in simulated time. */
@Tag("slow")
final class ProgressLineTest {
  private final ProgressLine line = new ProgressLine(at(0));

  private static long at(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  private void expect(int... seconds) {
    line.expect(IntStream.of(seconds).mapToObj(Duration::ofSeconds).toList());
  }

  private int percent(int seconds) {
    String text = line.text(at(seconds), 120);
    return Integer.parseInt(text.substring(0, text.indexOf('%')).strip());
  }

  @Test
  void shouldNameWhatHappensOutsideTheSteps() {
    line.phase("measuring the machine");

    assertThat(line.text(at(3), 79)).isEqualTo("0:03 measuring the machine");
  }

  @Test
  void shouldWeightStepsByTheirPlannedTimeAndAdvanceWithinThem() {
    expect(30, 30, 540);
    line.began(0, "isr", at(0));
    line.began(1, "raft", at(30));
    line.began(2, "latency-isr-raft", at(60));
    line.phase("warming up raft");

    assertThat(percent(60)).isEqualTo(10);
    assertThat(line.text(at(300), 119))
        .isEqualTo(
            "50% [#####     ] 5:00, about 5 min left, step 3/3: warming up raft (latency-isr-raft)");
  }

  @Test
  void shouldKeepThePhaseOnANarrowTerminal() {
    expect(600);
    line.began(0, "latency-isr-raft", at(0));
    line.phase("warming up raft");

    assertThat(line.text(at(300), 79)).endsWith("min left, step 1/1: warming up raft");
    assertThat(line.text(at(300), 39)).isEqualTo("50% 5:00, step 1/1: warming up raft");
    assertThat(line.text(at(300), 30)).hasSize(30);
  }

  @Test
  void shouldKeepMovingButPromiseNoEndWhileAStepIsOverdue() {
    expect(100, 100);
    line.began(0, "isr", at(0));

    assertThat(List.of(percent(100), percent(150), percent(100_000))).containsExactly(45, 47, 49);
    assertThat(line.text(at(150), 119)).doesNotContain("left");
  }

  @Test
  void shouldCountDownToTheEndThatAStepHasAnnounced() {
    expect(100, 30);
    line.began(0, "latency", at(0));
    expect(400, 30);

    assertThat(line.timeLeft(at(190))).isEqualTo(", about 4 min left");
    assertThat(line.timeLeft(at(390))).isEqualTo(", about 40 s left");
  }

  @Test
  void shouldCountTheKeptStepsOfAResumedRunButNotInItsPace() {
    expect(600, 60, 540);
    line.began(1, "isr", at(0));
    assertThat(percent(0)).isEqualTo(50);

    line.began(2, "raft", at(120));
    assertThat(line.text(at(120), 119)).startsWith("55%").contains("about 18 min left");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void shouldNeverGoBackOrReachTheEndHoweverWrongThePlanIs(long seed) {
    Random random = new Random(seed);
    // The last step has no time estimate, like the JMH steps at the end of a real run.
    expect(IntStream.concat(random.ints(8, 0, 60), IntStream.of(0)).toArray());
    List<Integer> shown = new ArrayList<>();
    int now = 0;
    for (int step = 0; step < 9; step++) {
      line.began(step, "isr", at(now));
      for (int left = random.nextInt(120); left > 0; left--) {
        shown.add(percent(now++));
      }
      line.ended();
      shown.add(percent(now));
    }

    assertThat(shown).isSorted().endsWith(99);
  }

  @Test
  void shouldStartANewLineBesideALogUntilItIsClosed() {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(screen, true, UTF_8);
    RunProgress progress = RunProgress.besideLog(new Terminal(stream, stream, true, false, 80));
    progress.expect(List.of(Duration.ofMinutes(10)));
    progress.began("AppendLatency", "running a fork", 1, 1);

    progress.tick(System.nanoTime() + at(60));
    progress.close();
    progress.tick(System.nanoTime() + at(120));

    assertThat(screen.toString(UTF_8))
        .matches("\\R# \\[ 1/1] AppendLatency: running for 1:\\d\\d, about \\d min left\\R");
  }

  @Test
  void shouldRedrawUnpromptedAndLeaveACleanLine() throws Exception {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(screen, true, UTF_8);

    try (RunProgress progress = new RunProgress(new Terminal(stream, stream, true, false, 80))) {
      progress.doing("measuring the machine");
      Waits.until(
          "two redraws",
          () -> screen.toString(UTF_8).split("measuring the machine", -1).length > 2);
      progress.say("note");
    }

    assertThat(screen.toString(UTF_8)).contains("\r\u001b[Knote").endsWith("\r\u001b[K");
    assertThat(screen.toString(UTF_8)).containsOnlyOnce("\n");
  }
}

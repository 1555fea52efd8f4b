package io.rvi.bench.review;

import static io.rvi.bench.review.MadeUpRun.ISR;
import static io.rvi.bench.review.MadeUpRun.RAFT;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which times a review shows if some are disturbed. All measurements are made up. */
@Tag("slow")
final class DisturbedTimesTest {
  private static final Cell KAFKA = MadeUpRun.cell("kafka", 3, 2, Flush.NONE);

  /** The values of every starved time and of every other time in a random run. */
  private static final int STARVED_MS = 777;

  private static final int SOUND_MS = 333;

  private static final List<String> METRICS =
      List.of(
          "latency/append.response.p50",
          "latency/append.response.p99",
          "floor/floor.response.p50",
          "deployment/append.p50",
          "deployment/append.p99",
          "deployment/node-kill.worst",
          "deployment/zone-loss.worst",
          "deployment/zone-loss.led",
          "deployment/zone-loss.followed",
          "distance/20ms.p50",
          "distance/20ms.p99",
          "distance/follower-40ms.p50",
          "outage/leader-kill.p50",
          "outage/leader-kill.max",
          "outage/follower-kill.p50",
          "outage/follower-kill.max",
          "rate/1000.p50",
          "rate/1000.p99",
          "rate/2000.p50",
          "rate/2000.p99",
          "attach/append.p50",
          "attach/append.p99",
          "attach/fault.stall.max");

  @RepeatedTest(5)
  void shouldShowNoStarvedTimeInAnAnswer(RepetitionInfo seed) {
    assertNoStarvedTime(seed.getCurrentRepetition(), false);
  }

  /** The page holds the answers for all settings of its controls, and is slow to write. */
  @RepeatedTest(20)
  @Tag("thorough")
  void shouldShowNoStarvedTimeInAnyFormat(RepetitionInfo seed) {
    assertNoStarvedTime(seed.getCurrentRepetition(), true);
  }

  private static void assertNoStarvedTime(long seed, boolean writesPage) {
    SplittableRandom random = new SplittableRandom(seed);
    Review review = new Review(List.of(randomRun('a', random), randomRun('b', random)));
    List<String> outputs = new ArrayList<>(List.of(review.index()));
    if (writesPage) {
      outputs.addAll(review.files(requirements(random), new Sentence()).values());
    }
    for (int i = 0; i < 25; i++) {
      Requirements wanted = requirements(random);
      outputs.addAll(review.markdown(wanted, new Sentence()).values());
      outputs.add(text(review, wanted));
      outputs.add(review.answer(wanted).json().toString());
    }

    assertThat(outputs.stream().filter(one -> one.contains(SOUND_MS + " ms"))).isNotEmpty();
    assertThat(outputs.stream().flatMap(String::lines).map(DisturbedTimesTest::starvedPart))
        .containsOnly("");
  }

  private static String starvedPart(String line) {
    int at = Math.max(line.indexOf(STARVED_MS + " ms"), line.indexOf(Mark.CPU_STARVED.label()));
    return at < 0 ? "" : line.substring(Math.max(0, at - 150), at + 6);
  }

  private static Source randomRun(char digit, SplittableRandom random) {
    MadeUpRun run =
        new MadeUpRun(digit)
            .setting("ratePerSecond", "100")
            .setting("roundTrips", "20ms")
            .setting("rates", "1000,2000")
            .setting("rateTime", "30s")
            .setting("failureDetection", "100ms")
            .total(KAFKA, "attach", "records.lost", 0, "records");
    for (Cell cell : List.of(RAFT, MadeUpRun.cell("raft", 5, 0, Flush.GROUP), ISR, KAFKA)) {
      for (String metric : METRICS) {
        String[] name = metric.split("/", 2);
        if (random.nextInt(3) == 0) {
          run.time(cell, name[0], name[1], STARVED_MS, Mark.CPU_STARVED);
        } else {
          run.time(cell, name[0], name[1], SOUND_MS);
        }
      }
    }
    return random.nextBoolean() ? run.own() : run.published();
  }

  private static Requirements requirements(SplittableRandom random) {
    boolean isZoned = random.nextBoolean();
    return new Requirements(
        new Survival(
            random.nextInt(1, 3),
            1,
            isZoned ? 3 : 1,
            isZoned ? ZoneLoss.ZONE : ZoneLoss.NONE,
            PowerLoss.NONE),
        20 * random.nextInt(2),
        0,
        500 * random.nextInt(3),
        500 * random.nextInt(3),
        new Load(1_000 * random.nextInt(3), 1_024));
  }

  @Test
  void shouldPreferAnUndisturbedRunThenAMedianThenNoFigure() {
    Source sound = new MadeUpRun('a').latency(RAFT, 7).latency(KAFKA, 8).published();
    Source medians =
        new MadeUpRun('b').latency(RAFT, 40, Mark.CPU_STARVED).latency(KAFKA, 30).published();
    Source starved =
        new MadeUpRun('c')
            .time(RAFT, "latency", "append.response.p50", 9, Mark.CPU_STARVED)
            .published();

    assertThat(text(starved, medians, sound))
        .contains("p99 of Raft with fsync was 7 ms", "p99 of Kafka without fsync was 8 ms");
    assertThat(text(starved, medians))
        .contains("median latency of Raft with fsync was 20 ms", "15 ms (3 replicas, same run)")
        .containsOnlyOnce("That run has no reliable p99 to compare.")
        .doesNotContain("The p99");
    assertThat(text(starved)).contains("Raft: There is no latency figure").doesNotContain("9 ms");
  }

  @Test
  void shouldPreferKafkasMedianToAP99OfAnotherImplementation() {
    Source own = new MadeUpRun('a').latency(RAFT, 7).latency(ISR, 4).published();
    Source kafka =
        new MadeUpRun('b').latency(RAFT, 8).latency(KAFKA, 30, Mark.JVM_PAUSES).published();

    assertThat(text(own, kafka)).contains("median latency of Kafka without fsync was 15 ms");
  }

  @Test
  void shouldLetNoLuckierCellOfARunStandIn() {
    Source run =
        new MadeUpRun('a')
            .latency(RAFT, 40, Mark.JVM_PAUSES)
            .latency(MadeUpRun.cell("raft", 4, 0, Flush.GROUP), 6)
            .published();

    assertThat(text(run)).contains("median latency of Raft with fsync was 20 ms");
  }

  @Test
  void shouldStayCautiousBecauseOfAStallThatItDoesNotQuote() {
    Source run =
        new MadeUpRun('a')
            .setting("failureDetection", "100ms")
            .time(RAFT, "outage", "leader-kill.max", 9_000, Mark.CPU_STARVED)
            .published();
    Sizing raft = Sizing.smallest(Family.RAFT.protocol, Survival.USUAL).orElseThrow();
    TimerAdvice timers = new Timing(new Library(List.of(run)), raft, Requirements.USUAL).timers();

    Limit theory = Limit.of(timers.verdicts(raft, false), List.of());

    assertThat(theory.at(2_000).orElseThrow().reason().text())
        .contains("which no run confirms")
        .doesNotContain("9000");
  }

  @Test
  void shouldSayWhichTimesKafkaLacksWithFsyncWhateverElseItRan() {
    Cell synced = MadeUpRun.cell("kafka", 3, 2, Flush.EACH);
    Source unsynced = new MadeUpRun('a').latency(KAFKA, 8).stalls(KAFKA, 700, 900).published();
    Source latency = new MadeUpRun('b').latency(synced, 20).published();
    Source stalls = new MadeUpRun('c').stalls(synced, 700, 900).published();
    Requirements wanted =
        new Requirements(new Survival(1, 1, 1, ZoneLoss.NONE, PowerLoss.ALL), 0, 0, 500, 0);

    assertThat(text(new Review(List.of(unsynced)), wanted))
        .contains("Kafka ran only without fsync.");
    assertThat(text(new Review(List.of(unsynced, latency)), wanted))
        .contains("With fsync, no run gives Kafka's stall after a crash.");
    assertThat(text(new Review(List.of(unsynced, stalls)), wanted))
        .contains("With fsync, no run gives Kafka's latency on a similar system.");
    assertThat(text(new Review(List.of(unsynced, latency, stalls)), wanted))
        .doesNotContain("no run gives Kafka's", "only without fsync");
  }

  @Test
  void shouldWarnOnlyOfTheFiguresThatTheAppendixShows() {
    MadeUpRun run = new MadeUpRun('a').latency(RAFT, 7);
    assertThat(limits(run)).doesNotContain("Kafka", "Stalls");
    assertThat(limits(run.stalls(RAFT, 10, 700))).contains("Stalls").doesNotContain("Kafka");
    assertThat(limits(run.latency(KAFKA, 8)))
        .contains("Kafka broker")
        .doesNotContain("controllers");
    assertThat(limits(run.stalls(KAFKA, 700, 900))).contains("request timeout", "controllers");
  }

  private static String limits(MadeUpRun run) {
    return String.join(
        " ", new ReviewAppendix(new Library(List.of(run.own())), Requirements.USUAL).limits());
  }

  private static String text(Source... sources) {
    return text(new Review(List.of(sources)), Requirements.USUAL);
  }

  private static String text(Review review, Requirements wanted) {
    return String.join(
        "\n", TextRenderer.render(review.answer(wanted).forTerminal(settings -> "a while"), 1_000));
  }
}

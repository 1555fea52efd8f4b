package io.rvi.bench.claims;

import static io.rvi.bench.plan.SlowFindings.QUIET;
import static io.rvi.bench.plan.SlowFindings.cell;
import static io.rvi.bench.plan.SlowFindings.delay;
import static io.rvi.bench.plan.SlowFindings.findings;
import static io.rvi.bench.plan.SlowFindings.one;
import static io.rvi.bench.plan.SlowFindings.plan;
import static io.rvi.bench.plan.SlowFindings.three;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Claims;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.SampleLoads;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.finding.SlowFinding.Roles;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.run.Planner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The claims on slow followers are judged for each delay separately. */
final class SlowClaimsTest {
  private static final Cell SET = cell("isr", 3);
  private static final Cell MAJORITY = cell("raft", 3);
  private static final List<SlowLevel> LEVELS =
      List.of(
          delay(1, 1), delay(20, 1), delay(100, 1), delay(100, 2), delay(100, 3), delay(150, 1));

  @SafeVarargs
  @SuppressWarnings("varargs") // The array is only passed to a method that reads it.
  private static Claim claim(String id, List<SlowFinding>... found) {
    return FrozenClaims.of(new RunData(plan(LEVELS), findings(found), null)).claims().stream()
        .filter(claim -> claim.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  @SafeVarargs
  private static Status status(String id, List<SlowFinding>... found) {
    return claim(id, found).status();
  }

  @Test
  void shouldConfirmThatAnInSyncSetWaitsForItsSlowFollowerAndAMajorityDoesNot() {
    List<SlowFinding> set = three(SET, delay(20, 1), 48);
    List<SlowFinding> setMore = three(SET, delay(100, 1), 230);
    List<SlowFinding> majority = three(MAJORITY, delay(20, 1), 0);
    List<SlowFinding> majorityMore = three(MAJORITY, delay(100, 1), 2);

    assertThat(status("C19", set, setMore, majority, majorityMore)).isEqualTo(Status.CONFIRMED);
    assertThat(status("C19", set, setMore, majority, three(MAJORITY, delay(100, 1), 190)))
        .isEqualTo(Status.REFUTED);
    assertThat(
            status(
                "C19",
                set.subList(0, 1),
                setMore.subList(0, 1),
                majority.subList(0, 1),
                majorityMore.subList(0, 1)))
        .isEqualTo(Status.INCONCLUSIVE);
    assertThat(status("C19", set, setMore)).isEqualTo(Status.NOT_RUN);
  }

  @Test
  void shouldNeitherConfirmNorRefuteFromClustersThatWereNotSteady() {
    List<SlowFinding> setMore = three(SET, delay(100, 1), 230);
    List<SlowFinding> majority = three(MAJORITY, delay(20, 1), 0);
    List<SlowFinding> majorityMore = three(MAJORITY, delay(100, 1), 2);

    for (int addedMs : new int[] {48, 8}) {
      List<SlowFinding> set =
          three(SET, delay(20, 1), addedMs).stream().map(SlowClaimsTest::cold).toList();
      Claim claim = claim("C19", set, setMore, majority, majorityMore);

      assertThat(claim.status()).isEqualTo(Status.INCONCLUSIVE);
      assertThat(claim.seen()).contains("NOT STEADY");
    }
  }

  private static SlowFinding cold(SlowFinding found) {
    return new SlowFinding(
        found.cell(),
        found.fork(),
        found.seed(),
        found.detectionMs(),
        found.levels(),
        found.audit(),
        found.counts(),
        found.failure(),
        SampleLoads.warmed(false, true).warmUp());
  }

  /**
   * The 20 ms delay adds only 8 ms, although it lengthens the round trip by 40 ms. A least-squares
   * fit of added latency against added round-trip time would miss this. It would give the 100 ms
   * delay 25 times the weight of the 20 ms delay, and so would still find a slope of 1.1.
   */
  @Test
  void shouldNotLetALongDelayOutweighAShortOne() {
    List<SlowFinding> majority = three(MAJORITY, delay(20, 1), 0);
    List<SlowFinding> majorityMore = three(MAJORITY, delay(100, 1), 2);
    List<SlowFinding> setMore = three(SET, delay(100, 1), 230);

    assertThat(status("C19", three(SET, delay(20, 1), 8), setMore, majority, majorityMore))
        .isEqualTo(Status.REFUTED);
  }

  @Test
  void shouldNotJudgeByADelayThatIsShortBesideTheMedian() {
    assertThat(
            status(
                "C19",
                three(SET, delay(1, 1), 2),
                three(SET, delay(100, 1), 230),
                three(MAJORITY, delay(1, 1), 1),
                three(MAJORITY, delay(100, 1), 2)))
        .isEqualTo(Status.NOT_RUN);
  }

  @Test
  void shouldAskAllOfFewRepetitionsAndTheIntervalOfMany() {
    List<SlowFinding> setMore = three(SET, delay(100, 1), 230);
    List<SlowFinding> majority = three(MAJORITY, delay(20, 1), 0);
    List<SlowFinding> majorityMore = three(MAJORITY, delay(100, 1), 2);
    List<SlowFinding> few = repeated(2);
    List<SlowFinding> many = repeated(9);

    assertThat(claim("C19", few, setMore, majority, majorityMore).verdict())
        .isEqualTo("direction confirmed, size inconclusive");
    assertThat(claim("C19", many, setMore, majority, majorityMore).verdict())
        .isEqualTo("confirmed");
  }

  /**
   * Returns the findings of the given number of clusters on which a 20 ms delay added the expected
   * time, and of one cluster on which it added more.
   */
  private static List<SlowFinding> repeated(int good) {
    List<SlowFinding> all =
        new ArrayList<>(Collections.nCopies(good, one(SET, delay(20, 1), 48, QUIET, 10)));
    all.add(one(SET, delay(20, 1), 100, QUIET, 10));
    return all;
  }

  @Test
  void shouldCountOnlyTimeNearHalfOfTheLagLimitTowardsNever() {
    Roles evicted = new Roles(1, 1, 0, 0, 100, 1_000_000);

    assertThat(claim("C20", three(SET, delay(20, 1), 48, QUIET, 600)))
        .satisfies(claim -> assertThat(claim.status()).isEqualTo(Status.INCONCLUSIVE))
        .satisfies(claim -> assertThat(claim.seen()).contains("0 s of 600 s"));
    assertThat(claim("C20", three(SET, delay(150, 1), 300, QUIET, 10)))
        .satisfies(claim -> assertThat(claim.status()).isEqualTo(Status.INCONCLUSIVE))
        .satisfies(claim -> assertThat(claim.seen()).contains("30 s of 600 s"));
    assertThat(status("C20", three(SET, delay(150, 1), 300, QUIET, 200)))
        .isEqualTo(Status.CONFIRMED);
    assertThat(status("C20", three(SET, delay(20, 1), 48, evicted, 10))).isEqualTo(Status.REFUTED);
  }

  @Test
  void shouldFindTheStepAtThreeSlowFollowersOfFiveForAMajority() {
    Cell majority = cell("raft", 5);
    List<SlowFinding> set = three(cell("isr", 5), delay(100, 1), 200);
    List<SlowFinding> one = three(majority, delay(100, 1), 1);
    List<SlowFinding> two = three(majority, delay(100, 2), 1);
    List<SlowFinding> three = three(majority, delay(100, 3), 200);

    assertThat(status("C21", set, one, two, three)).isEqualTo(Status.CONFIRMED);
    assertThat(status("C21", set, one, three(majority, delay(100, 2), 200), three))
        .isEqualTo(Status.REFUTED);
    assertThat(claim("C21", set, one, three(majority, delay(100, 2), 20), three).verdict())
        .isEqualTo("direction confirmed, size refuted");
    assertThat(status("C21", set, one, two)).isEqualTo(Status.NOT_RUN);
  }

  @ParameterizedTest
  @CsvSource({"3, REFUTED, refuted", "4, CONFIRMED, 'direction confirmed, size refuted'"})
  void shouldJudgeADelayLargerThanPredictedByThePlansRules(
      int rules, Status status, String verdict) {
    Findings found =
        findings(
            three(SET, delay(20, 1), 80),
            three(SET, delay(100, 1), 400),
            three(MAJORITY, delay(20, 1), 0),
            three(MAJORITY, delay(100, 1), 2));

    String stored =
        RunFiles.write(
            FrozenClaims.of(new RunData(Plans.withRules(plan(LEVELS), rules), found, null)));

    assertThat(RunFiles.read(stored, Claims.class).claims())
        .filteredOn(claim -> claim.id().equals("C19"))
        .singleElement()
        .returns(status, Claim::status)
        .returns(verdict, Claim::verdict);
  }

  @ParameterizedTest
  @CsvSource({"3, REFUTED", "4, NOT_RUN"})
  void shouldNotCountAnEvictionBeyondTheConfiguredLagLimit(int rules, Status status) {
    Cell strict =
        new Cell(
            "isr",
            3,
            SET.flush(),
            SET.recordBytes(),
            SET.topology(),
            Map.of("replica.lag.time.max", "150ms"),
            false);
    SlowPlan slow = new SlowPlan(List.of(strict), LEVELS, Duration.ofSeconds(10), 3, 100);
    Plan plan =
        Planner.plan(
            Plan.builder("test").repetitions(3).loadSpec(plan(LEVELS).loadSpec()).slow(slow));
    Findings evicted = findings(three(strict, delay(100, 1), 0, new Roles(1, 1, 0, 0, 100, 1), 10));

    assertThat(FrozenClaims.of(new RunData(Plans.withRules(plan, rules), evicted, null)).claims())
        .filteredOn(claim -> claim.id().equals("C20"))
        .singleElement()
        .returns(status, Claim::status);
  }
}

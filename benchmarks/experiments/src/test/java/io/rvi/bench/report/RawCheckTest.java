package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class RawCheckTest {
  private static final String PLACE = "raw/isr-n2-none-1024/f00/";

  private static final String OLD_PLAN =
      """
      {"name": "old", "seed": 1, "repetitions": 1, "cells": [], "outages": null, "steps": [],
        "shape": {"ratePerSecond": 500.0, "warmUp": "PT3S", "measured": "PT6S",
          "saturation": "PT2S", "resumeMax": "PT5S", "lossRecords": 50}}
      """;

  @TempDir Path temp;

  private Bundle bundle;
  private String findings;

  @BeforeEach
  void write() throws IOException {
    bundle = SharedRuns.copy(SharedRuns.of(1).directory(), temp);
    findings = bundle.read(RunFiles.FINDINGS);
  }

  private List<String> check(String text) throws IOException {
    Plan plan = RunFiles.plan(bundle.read(RunFiles.PLAN));
    Findings found = RunFiles.read(text, Findings.class);
    return new RunReport(new RunData(plan, found, bundle.directory())).check();
  }

  @Test
  void shouldFindNothingWhereFindingsFollowFromRawFiles() throws IOException {
    assertThat(check(findings)).isEmpty();
  }

  @Test
  void shouldNameTheFileThatASendersLatenessDoesNotFollowFrom() throws IOException {
    String changed = findings.replaceFirst("(\"latenessP99Ns\" : \\d+)", "$10");

    assertThat(check(changed))
        .containsExactly(
            PLACE + "latency.csv.gz: the sender's lateness of the findings is not this");
  }

  @Test
  void shouldNotBelieveThatALateSenderWasNotLate() throws IOException {
    String changed = findings.replaceFirst("\"senderLate\" : false", "\"senderLate\" : true");

    assertThat(check(changed)).singleElement().asString().contains("the sender's lateness");
  }

  @Test
  void shouldNameTheLogThatPausesDoNotFollowFrom() throws IOException {
    String changed = findings.replaceFirst("\"stoppedNs\" : 70000", "\"stoppedNs\" : 7");

    assertThat(check(changed))
        .containsExactly(PLACE + "n1.gc.log: pauses of the findings are not these");
  }

  @Test
  void shouldReadEachOfferedRateOffItsOperationsAgain() throws IOException {
    String offeredRates = findings.substring(findings.indexOf("\"rate\" : ["));
    String before = findings.substring(0, findings.length() - offeredRates.length());
    String place = "raw/rate-isr-n3-none-1024/f00/rung-500.";

    assertThat(check(before + offeredRates.replaceFirst("\"valueNs\" : ", "\"valueNs\" : 1")))
        .containsExactly(place + "csv.gz: quantile 0.5 of the findings is not this");
    assertThat(check(before + offeredRates.replaceFirst("(\"achievedPerSecond\" : )", "$11")))
        .containsExactly(place + "csv.gz: the rate achieved by raw/findings.json is not this");
    assertThat(
            check(
                before
                    + offeredRates.replaceFirst("\"saturated\" : false", "\"saturated\" : true")))
        .containsExactly(place + "csv.gz: the rate achieved by raw/findings.json is not this");
    assertThat(
            check(before + offeredRates.replaceFirst("\"stoppedNs\" : 70000", "\"stoppedNs\" : 7")))
        .containsExactly(place + "n1.gc.log: pauses of the findings are not these");

    assertThat(check(before + offeredRates.replaceFirst("(\"COMMITTED\" : )", "$11")))
        .containsExactly(place + "csv.gz: committed of raw/findings.json are not so many");
    String carried = offeredRates.replaceFirst("(\"p999\" : [^}]*\"carried\" : )false", "$1true");
    assertThat(check(before + carried))
        .containsExactly(place + "csv.gz: which percentiles raw/findings.json has is not by this");

    Files.delete(bundle.directory().resolve(place + "csv.gz"));
    assertThat(check(findings)).singleElement().asString().startsWith(place + "csv.gz: cannot be");
  }

  @Test
  void shouldAskWhetherEachRateWasTheNextOfItsClimb() throws IOException {
    Plan plan = RunFiles.plan(bundle.read(RunFiles.PLAN));
    Findings found = RunFiles.read(findings, Findings.class);
    RateFinding climb = found.rate().get(0);
    List<RateFinding.OfferedRate> offeredRates = climb.offeredRates();
    // Remove the rate that was not sustained. Without it, every rate appears to have been
    // sustained, so the result would wrongly be reported as only a lower bound on the capacity.
    List<RateFinding.OfferedRate> left = new ArrayList<>(offeredRates);
    left.removeIf(offered -> offered.rate() == 4_000);

    assertThat(verify(plan, climb)).isEmpty();
    for (RateFinding wrong :
        List.of(
            with(climb, left, null),
            with(climb, offeredRates.subList(0, 2), null),
            with(climb, offeredRates.subList(1, offeredRates.size()), "a node died"))) {
      assertThat(verify(plan, wrong))
          .containsExactly(
              climb.raw() + ": the rates of raw/findings.json are not those of a climb");
    }
    assertThat(verify(plan, with(climb, offeredRates.subList(0, 2), "a node died"))).isEmpty();
  }

  private static RateFinding with(
      RateFinding climb, List<RateFinding.OfferedRate> offeredRates, @Nullable String failure) {
    return new RateFinding(climb.cell(), climb.fork(), offeredRates, failure);
  }

  private List<String> verify(Plan plan, RateFinding climb) {
    Findings only =
        new Findings(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(climb), true);
    return new RunReport(new RunData(plan, only, bundle.directory())).check();
  }

  @Test
  void shouldReadABundleThatIsOlderThanOfferedRates() {
    String old = "{\"cells\":[],\"floors\":[],\"complete\":true}";

    assertThat(RunFiles.read(old, Findings.class).rate()).isEmpty();
    assertThat(RunFiles.plan(OLD_PLAN).rate()).isNull();
  }

  /**
   * Predictions must be read back unchanged, because some depend on the machine and claims are
   * judged against them.
   */
  @Test
  void shouldReadPredictionsAsTheyWereWritten() {
    Prediction calibrated = new Prediction("isr-n3-none-1024", "p99", 68.5597, "ms", "links");
    Plan plan = RunFiles.plan(OLD_PLAN).withPredictions(List.of(calibrated));

    assertThat(RunFiles.plan(RunFiles.write(plan)).predictions()).containsExactly(calibrated);
  }

  @Test
  void shouldNameAPauseLogThatIsGone() throws IOException {
    Files.delete(bundle.directory().resolve(PLACE + "n1.gc.log"));

    assertThat(check(findings)).singleElement().asString().startsWith(PLACE + "n1.gc.log");
  }

  @Test
  void shouldRecomputeLatenessAndDriftUnderTheCurrentRules() throws IOException {
    bundle = SampleRun.writeCold(temp.resolve("current"));
    String found = bundle.read(RunFiles.FINDINGS);

    assertThat(check(found)).isEmpty();
    assertThat(check(found.replaceFirst("(\"serviceNs\" : )", "$11")))
        .singleElement()
        .asString()
        .contains("lateness");
    assertThat(check(found.replaceFirst("(\"unsteady\" : )false", "$1true")))
        .singleElement()
        .asString()
        .contains("drift");
  }

  @Test
  void shouldDefaultToTheFirstRulesAndRefuseUnknownOnes() {
    assertThat(RunFiles.plan(OLD_PLAN).rules()).isEqualTo(1);
    assertThatThrownBy(() -> RunFiles.plan(OLD_PLAN.replace("\"seed\"", "\"rules\": 99, \"seed\"")))
        .hasMessageContaining("rules version 99");
  }
}

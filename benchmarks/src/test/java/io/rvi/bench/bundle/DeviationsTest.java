package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.cli.Typed;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.export.Export;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.report.ReportFiles;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.run.StoredSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that if a run does not honour a user's setting, it prints a note and records that in the
 * bundle.
 */
@Tag("slow")
final class DeviationsTest {
  @TempDir private Path temp;

  @Test
  void shouldNoteVariablesThatAreNotKeys() {
    Map<String, String> environment =
        Map.of(
            "RVI_HOME", "/opt/rvi",
            "RVI_VERSION", "1",
            "RVI_PORT", "tcp://10.0.0.1:80",
            "RVI_PORT_80_TCP_ADDR", "10.0.0.1",
            "RVI_SERVICE_HOST", "10.0.0.1",
            "RVI_BAKEND", "raft");
    Typed outcome = Typed.rvi(environment, "config", "--json");

    assertThat(outcome.json().at("/backend/value").asString()).isEqualTo("isr, raft");
    assertThat(outcome.err().lines())
        .containsExactly(
            "note: RVI_BAKEND (environment RVI_BAKEND): ignored: no such key; did you mean RVI_BACKEND?",
            "note: not used, because rvi has no such key: RVI_HOME, RVI_PORT, RVI_PORT_80_TCP_ADDR, RVI_SERVICE_HOST, RVI_VERSION");
  }

  @Test
  void shouldTakeABlankVariableAsUnset() throws IOException {
    Map<String, String> blank = Map.of("RVI_BACKEND", "", "RVI_SEED", " ", "RVI_BACKEND_PATH", "");
    Typed outcome = Typed.rvi(blank, "config", "--json", "-c", write("backend: raft"));

    assertThat(outcome.json().at("/backend/value").asString()).isEqualTo("raft");
    assertThat(outcome.json().at("/seed/origin").asString()).isEqualTo("default");
    assertThat(outcome.err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -Pbackend=isr -Pbackend=raft | backend (command line): overridden by a later option; to select several values, separate them with commas
          -Pseed=2 --seed=3 | seed (command line): overridden by a later option
          -PoutageTrials=5 | not used, because experiment outage is not selected: outageTrials
          -Pexperiment=rate -Preplicas=5 | not used, because the selected experiments follow rateReplicas: replicas
          -Pexperiment=slow,outage -PratePerSecond=9 | not used, because the selected experiments follow outageRatePerSecond: ratePerSecond
          -Pbackend=raft -Pzookeeper=zk:2181 | not used, because no selected backend needs an ensemble: zookeeper
          """)
  void shouldNoteAKeyThatHasNoEffect(String options, String note) {
    Typed outcome = Typed.rvi(("config " + options).split(" "));

    assertThat(outcome.code()).as(outcome.err()).isZero();
    assertThat(outcome.err().lines()).containsExactly("note: " + note);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Pduration=60s -Pduration=1min",
        "-Pexperiment=rate -Preplicas=3",
        "-Pexperiment=rate,latency -Preplicas=5",
        "-Pexperiment=slow -PoutageRatePerSecond=100",
        "-Pexperiment=deployment -PlinkDelay=1ms",
        "--preset=full -Pexperiment=tolerance,latency"
      })
  void shouldBeSilentAboutValuesInEffect(String options) {
    Typed outcome = Typed.rvi(("config " + options).split(" "));

    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.code()).isZero();
  }

  @Test
  void shouldNameOnlyKeysThatExist() {
    List<String> keys = new ArrayList<>(List.of("failureDetection"));
    Experiments.runKeys().forEach(key -> keys.add(key.key()));

    assertThat(keys)
        .containsAll(Experiments.collect(one -> List.copyOf(one.borrowedKeys())))
        .containsAll(Experiments.collect(one -> List.copyOf(one.replacedKeys().keySet())))
        .containsAll(Experiments.collect(one -> List.copyOf(one.replacedKeys().values())));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          isr.unclean.leader.election.enable=true | isr-n3-none-1024 | isr with unclean leader election
          isr.truncation=high-watermark | isr-n3-group-1024 | isr with truncation to the high watermark
          raft.log.background.fsync=true | raft-n3-none-1024 | raft with a background fsync after each write
          raft.raft.server.log.force.sync.num=1 | raft-n3-group-1024 | raft with an fsync at least every entry
          """)
  void shouldLabelACellWhoseDurabilityAKeyChanges(String setting, String cell, String label) {
    Deviations found =
        plan("replicas=3", "flush=none,group", "allow=flush", setting).inputs().deviations();

    assertThat(found.labels(cell::equals)).containsExactly(label);
    assertThat(found.labels(name -> name.charAt(0) != cell.charAt(0))).isEmpty();
  }

  @Test
  void shouldStoreNothingForARunThatIsAsAsked() {
    assertThat(plan("isr.truncation=leader-epoch").inputs().deviations())
        .isEqualTo(Deviations.NONE);
  }

  @Test
  void shouldKeepAnExternalEnsembleOutOfTheBundle() {
    PlannedRun run =
        plan(
            "zookeeper=zk1.corp:2181,zk2.corp:2181/team",
            "faults=[{fault: kill, at: 1s, for: 1s}]",
            "replicas=3");

    assertThat(StoredSettings.resolved(run.config().assignments()))
        .doesNotContain("corp", "/team")
        .contains("<hidden>");
    assertThat(run.inputs().files().values())
        .isNotEmpty()
        .allSatisfy(text -> assertThat(text).doesNotContain("corp"));
  }

  @Test
  void shouldCarryDeviationsIntoTheBundleItsReportAndItsCitations() throws Exception {
    Path workload =
        Files.writeString(temp.resolve("fast.yaml"), "topics: 1\nproducerRate: 2000000");
    String file =
        write(
            """
            preset: smoke
            backend: isr
            topology: embedded
            experiment: latency
            replicas: 1
            flush: none
            warmup: 0.2s
            duration: 5s
            saturation: 0
            isr: {truncation: high-watermark, linger: 1ms, inFlight: 4}
            """);
    Path results = temp.resolve("results");
    Typed run =
        Typed.rvi(
            Map.of("RVI_HOME", "/secret", "RVI_WORKLOAD", workload.toString()),
            "run",
            "-c",
            file,
            "-Pduration=1s",
            "-o",
            results.toString(),
            "-Pwork=" + temp + "/w");
    assertThat(run.code()).as(run.err()).isZero();
    Bundle bundle = Bundle.open(new BundleShelf(results).directories().get(0));
    String stored = bundle.read(Deviations.PATH);
    String label = "isr with truncation to the high watermark";

    assertThat(stored).doesNotContain("secret", temp.getFileName().toString());
    assertThat(RunFiles.read(stored, Deviations.class).settings())
        .extracting(one -> one.key() + " " + one.kind() + " " + one.line())
        .containsExactly(
            "RVI_HOME UNUSED 0", "duration OVERRIDDEN 8", "producerRate UNSUPPORTED 2");
    assertThat(
            List.of(bundle.read("report/report.html"), ReportFiles.of(bundle).get("report.html")))
        .allSatisfy(
            html ->
                assertThat(html).contains("producerRate (file fast.yaml): not honoured", label));
    String id = Export.source(bundle).replace('-', ':');
    String count = id + "#tolerance/isr-n1-none-1024/writes-resume.theory";
    assertThat(Typed.rvi("cite", "-o", results.toString(), count).out()).contains(label);
    for (String cited : List.of(id, id + "#latency/isr-n1-none-1024/append.response.p50")) {
      Typed cite = Typed.rvi("cite", "-o", results.toString(), cited);
      // Other tests can starve this run, which then shows no time that needs the label.
      assertThat(cite.out() + cite.err()).containsAnyOf(label, "the CPUs were overloaded");
    }
    Typed verified = Typed.rvi("verify", bundle.directory().toString());
    assertThat(verified.code()).as(verified.out() + verified.err()).isZero();
  }

  private static PlannedRun plan(String... properties) {
    ConfigSources sources = new ConfigSources(null, Map.of(), List.of(properties));
    return PlanDraft.plan(new RunConfigReader(Lab.backends()).read(sources));
  }

  private String write(String yaml) throws IOException {
    return Files.writeString(temp.resolve("run.yaml"), yaml).toString();
  }
}

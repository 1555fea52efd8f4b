package io.rvi.bench.extension;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.os.Digests;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.plan.Predictions;
import io.rvi.spi.LogBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests backends that the harness, its nodes and JMH can load only through {@code backendPath}. */
@Tag("slow")
@Tag("harness")
final class OutsideBackendTest {
  @TempDir Path temp;
  private Rvi rvi;
  private Path jar;

  @BeforeEach
  void packBackends() throws IOException {
    rvi = new Rvi(temp, List.of());
    jar =
        Rvi.jar(
            Files.createDirectory(temp.resolve("lib")).resolve("outside.jar"),
            LogBackend.class,
            OutsideBackends.Declared.class,
            OutsideBackends.Undeclared.class);
  }

  @Test
  @Tag("clusters")
  void shouldMeasureBothButJudgeOnlyTheDeclaredOne() throws Exception {
    Files.writeString(
        temp.resolve("run.yaml"),
        """
    preset: smoke
    flush: none
    backendPath: lib/outside.jar
    backend: [undeclared, declared]
    experiment: [latency, tolerance, outage]
    replicas: 3
    duration: 1s
    resumeMax: 30s
    lossRecords: 10
    outageEvents: [leader-kill, zookeeper-server-lost]
    outageTrials: 1
    """);

    assertThat(rvi.run(0, "run -c run.yaml")).contains("undeclared declares no protocol");

    Bundle bundle = rvi.bundle();
    List<DecisionTable.Row> rows =
        RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class).rows();
    assertThat(rows)
        .extracting(DecisionTable.Row::backend)
        .containsExactly("declared", "undeclared");
    assertThat(rows)
        .extracting(row -> row.faults().writesResume())
        .containsExactly(
            new DecisionTable.Tolerance(2, 2, 1, ""),
            new DecisionTable.Tolerance(Predictions.NO_THEORY, 2, 1, ""));
    assertThat(rows.get(0).load().baselineP50().value()).isPositive();
    assertThat(rows.get(1).load().baselineP50().value()).isNull();
    assertThat(RunFiles.plan(bundle.read(RunFiles.PLAN)).predictions())
        .extracting(Prediction::cell)
        .containsOnly("declared-n3-none-1024");
    assertThat(bundle.read("derived/claims.json"))
        .contains("declared-n3")
        .doesNotContain("undeclared", "REFUTED");
    assertThat(bundle.read("config/backends.json"))
        .contains(Digests.sha256(jar), "IN_SYNC_SET", "UNDECLARED", "its client is throttled")
        .doesNotContain(temp.toString());

    assertThat(bundle.read("report/report.html")).contains("backendPath=outside.jar");

    Files.delete(jar);
    rvi.run(0, "verify " + bundle.id());
    assertThat(rvi.run(0, "show " + bundle.id())).contains("undeclared");
  }

  @Test
  @Tag("clusters")
  void shouldLoadTheBackendInAJmhForkAndItsNodes() throws Exception {
    Files.writeString(
        temp.resolve("jmh.yaml"), "{backendPath: lib, backend: undeclared, replicas: 1}");

    rvi.run(0, "jmh AppendLatency -c jmh.yaml -f 1 -wi 0 -i 1 -r 200ms -rf json -rff out.json");

    JsonNode result = Json.parse(Files.readString(temp.resolve("out.json"))).path(0);
    assertThat(result.at("/params/backend").asString()).isEqualTo("undeclared");
    assertThat(result.at("/primaryMetric/score").asDouble()).isPositive();
  }

  @Test
  void shouldSkipWhatABackendCannotRunAndSayWhy() throws Exception {
    assertThat(
            rvi.run(
                0,
                "plan -P backendPath=lib -P backend=declared,undeclared -P experiment=rate,durability"))
        .contains("declared skips rate: its client is throttled", "undeclared skips durability")
        .contains("rate-undeclared-n3", "durability-declared-n3")
        .doesNotContain("rate-declared", "durability-undeclared");
    assertThat(rvi.run(3, "plan -P backendPath=lib -P backend=declared -P experiment=rate"))
        .contains("nothing to run");
  }

  @Test
  void shouldRefuseASensitivityRunThatCannotCompareBoth() throws Exception {
    String command = "sensitivity -P backendPath=lib -P backend=declared,undeclared -P replicas=3";

    // The last variation is invalid, so that no cluster starts even if the expected rejection does
    // not happen.
    assertThat(rvi.run(3, command + " --vary experiment=rate --vary replicas=0"))
        .contains("experiment=rate: one backend skips this experiment");
    assertThat(rvi.run(3, command + " --vary backendPath=lib/outside.jar --vary replicas=0"))
        .contains("cannot vary in one process");
    assertThat(temp.resolve("results")).doesNotExist();
  }

  @Test
  void shouldCheckParityAcrossAllBackends() throws Exception {
    assertThat(
            rvi.run(
                3,
                "plan -P declared.linger=5ms -P backendPath=lib -P backend=isr,raft,declared,undeclared"))
        .contains("linger (declared 5ms, isr 0ms, raft 0ms, undeclared 0ms)");
    assertThat(rvi.run(3, "plan -P backend=a,b,c,d,e,f,g")).contains("at most six");
  }

  @Test
  void shouldExplainAnUnusablePath() throws Exception {
    Rvi.jar(temp.resolve("twice.jar"), LogBackend.class, OutsideBackends.Duplicate.class);
    Path services = Files.createDirectories(temp.resolve("classes/META-INF/services"));

    assertThat(rvi.run(3, "plan -P backend=declared")).contains("no backend \"declared\"");
    assertThat(rvi.run(3, "plan -P backendPath=absent.jar"))
        .contains("backendPath", "absent.jar is not a readable jar");
    assertThat(rvi.run(3, "plan -P backendPath=twice.jar"))
        .contains("\"raft\" needs a unique name");
    assertThat(rvi.run(3, "plan -P backendPath=classes")).contains("adds no backend");
    Files.writeString(services.resolve(LogBackend.class.getName()), "example.Missing");
    assertThat(rvi.run(3, "plan -P backendPath=classes"))
        .contains("cannot load a backend", "example.Missing");
  }
}

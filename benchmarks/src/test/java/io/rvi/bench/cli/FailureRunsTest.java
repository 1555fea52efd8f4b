package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.finding.DurabilityFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests machine failures and power losses, from their configuration keys to the report. */
@Tag("harness")
final class FailureRunsTest {
  private static final String ISR = "/isr-n3-group-1024/";

  @TempDir private Path temp;

  private SmallRun tolerance(String command, String... more) {
    return SmallRun.of(
        command,
        temp,
        Stream.concat(Stream.of("experiment=tolerance", "crashes=true"), Stream.of(more))
            .toArray(String[]::new));
  }

  private SmallRun durability(String command, String flush, String writeBack) {
    return SmallRun.of(
        command,
        temp,
        "experiment=durability",
        "durabilityEvents=all",
        "durabilityTrials=1",
        "resumeMax=1s",
        "isr.replica.recovery.wait.max=500ms",
        "durabilityFlush=" + flush,
        "writeBack=" + writeBack);
  }

  private Bundle verified() throws IOException {
    Bundle bundle = Bundle.open(new BundleShelf(temp.resolve("results")).directories().get(0));
    assertThat(new Rederivation(bundle).verify()).isEmpty();
    return bundle;
  }

  private static double value(Bundle bundle, String id) throws IOException {
    return bundle.figures().stream()
        .filter(one -> one.id().equals(FigureId.parse(id)))
        .map(one -> Objects.requireNonNull(one.value()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void shouldPlanAndPredictMachineFailures() {
    SmallRun plan = tolerance("plan --verbose", "replicas=3,4,5", "colocatedReplicas=4,5");

    plan.expect(
        ExitCode.FINE,
        "repetition 1, 4 machines, 3 with ZooKeeper",
        "repetition 1, 5 machines, 5 with ZooKeeper",
        "isr-n3-group-1024  W_colocated = 1",
        "isr-n5-group-1024  W_colocated = 2");
    assertThat(plan.output()).doesNotContain("isr-n3-group-1024 under tolerance");
  }

  @Test
  void shouldSayWhatCannotBeColocated() {
    SmallRun external =
        tolerance("plan", "replicas=3", "colocatedReplicas=3", "zookeeper=127.0.0.1:2181");

    external.expect(ExitCode.FINE, "an external ZooKeeper cannot be co-located");
    assertThat(external.output()).doesNotContain("under tolerance");
    tolerance("plan", "replicas=3", "colocatedReplicas=5")
        .expect(ExitCode.CONFIGURATION, "colocatedReplicas", "must be among replicas");
    tolerance("plan", "colocatedReplicas=none,1")
        .expect(ExitCode.CONFIGURATION, "colocatedReplicas", "every, or none");
  }

  @Test
  void shouldWaitForWriteBackOnlyWithoutFsync() {
    durability("plan", "none", "20ms").expect(ExitCode.FINE, "simulated write-back after 0.02 s");
    assertThat(durability("plan", "group", "20ms").output())
        .contains("-all")
        .doesNotContain("write-back");
    durability("plan", "none", "0s").expect(ExitCode.CONFIGURATION, "writeBack", "1ms to 1h");
  }

  @Test
  @Tag("clusters")
  void shouldTolerateOneOfThreeMachinesWithZooKeeperColocated() throws IOException {
    tolerance("run", "replicas=3", "colocatedReplicas=3", "resumeMax=8s")
        .expect(
            ExitCode.FINE,
            "crashes survived: 2",
            "co-located, crashes survived: 1",
            "Crashes survived with ZooKeeper on the same machines");

    Bundle bundle = verified();
    assertThat(value(bundle, "tolerance" + ISR + "writes-resume.measured")).isEqualTo(2);
    assertThat(value(bundle, "tolerance" + ISR + "colocated.writes-resume.measured")).isEqualTo(1);
    assertThat(value(bundle, "tolerance" + ISR + "colocated.lost.measured")).isZero();
    assertThat(bundle.read(Rederivation.HTML_PATH))
        .contains("Crashes survived with ZooKeeper on the same machines");
  }

  @Test
  @Tag("clusters")
  void shouldServeFromTheLastDiskOnlyWithAnInSyncSet() throws IOException {
    tolerance(
            "run",
            "backend=isr,raft",
            "replicas=3",
            "isr.min.insync.replicas=2",
            "isr.replica.recovery.wait.max=500ms",
            "lossRecords=20",
            "resumeMax=8s")
        .expect(
            ExitCode.FINE,
            "the log stayed unavailable after all disks but one were replaced: raft");

    Bundle bundle = verified();
    for (String cell :
        List.of("tolerance/isr-n3-m2-group-1024/", "tolerance/raft-n3-group-1024/")) {
      assertThat(value(bundle, cell + "permanent-loss.measured")).isEqualTo(1);
      assertThat(value(bundle, cell + "permanent-loss-full.measured")).isEqualTo(2);
      assertThat(value(bundle, cell + "permanent-loss.served")).isEqualTo(1);
    }
    assertThat(value(bundle, "tolerance/isr-n3-m2-group-1024/permanent-loss-full.served")).isOne();
    assertThat(value(bundle, "tolerance/raft-n3-group-1024/permanent-loss-full.served")).isZero();
  }

  @Test
  @Tag("clusters")
  void shouldLoseKafkasRecordsOnlyIfTheLastBrokerToFailLosesPower() throws IOException {
    Waits.assume(LoopVolume.unavailable(temp));
    SmallRun.of(
            "run",
            temp,
            "backend=kafka",
            "replicas=3",
            "kafka.min.insync.replicas=2",
            "experiment=durability",
            "durabilityEvents=acker-with-laggards,acker-last",
            "durabilityTrials=1",
            "durabilityFlush=none",
            "resumeMax=3s",
            "writeBack=2s")
        .expect(
            ExitCode.FINE,
            "one follower is down, the other loses power, and then the leader crashes");

    Bundle bundle = verified();
    String event = "durability/kafka-n3-m2-none-1024/acker-with-laggards.";
    assertThat(value(bundle, event + "erased")).isPositive();
    assertThat(value(bundle, event + "lost")).isZero();
    assertThat(value(bundle, "durability/kafka-n3-m2-none-1024/acker-last.lost")).isPositive();
    assertThat(value(bundle, event + "resumed.with-intact")).isOne();
  }

  @Test
  @Tag("clusters")
  void shouldLoseOnlyWhatWasWrittenAfterTheWriteBack() throws IOException {
    Waits.assume(LoopVolume.unavailable(temp));
    durability("run", "none", "2s").expect(ExitCode.FINE, "Kafka");

    Bundle bundle = verified();
    // The first 200 records are written before the simulated write-back of the page cache, so they
    // survive. Take the number of acknowledged records from the trial, not from the figure
    // all.acked. That figure omits the records that were acknowledged during the power cut,
    // although those records count as lost.
    DurabilityFinding.Trial trial =
        Objects.requireNonNull(
            RunFiles.read(bundle.read(RunFiles.FINDINGS), Findings.class)
                .durability()
                .get(0)
                .trial());
    assertThat(value(bundle, "durability/isr-n3-none-1024/all.lost"))
        .isBetween(1.0, trial.acked() - 200.0);
    assertThat(value(bundle, "durability/isr-n3-none-1024/all.lost-seconds.max")).isPositive();
    assertThat(bundle.read(Rederivation.HTML_PATH))
        .contains("simulated write-back after 2 s", "unclean.leader.election.enable=true");
  }
}

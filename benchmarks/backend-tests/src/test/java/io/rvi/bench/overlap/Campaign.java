package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.history.Verdict;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.trial.CheckedLoad;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a schedule of faults under load, and fails unless the cluster stays correct, makes progress
 * wherever it has a quorum, and fully recovers.
 */
final class Campaign {
  /**
   * The minimum number of requests that each client must complete successfully, per injected fault.
   * For comparison, an undisturbed reader completes two or more.
   */
  private static final double SUCCESSES_MIN = 0.25;

  /**
   * The minimum share of transfers and reassignments that must complete. The others may be
   * superseded, or may time out during an outage.
   */
  private static final double COMPLETED_MOVES_MIN = 0.1;

  /**
   * The minimum share of rollbacks (restores of a node's data from a backup) that must change a
   * file. Some rollbacks change nothing, because a node without a replica may have written nothing
   * since its backup.
   */
  private static final double EFFECTIVE_ROLLBACKS_MIN = 0.5;

  private final Cluster cluster;
  private final List<List<Step>> rounds;
  private final List<List<Step>> absences;
  private final List<Step> rollbacks;
  private final Path directory;
  private final Journal journal;
  private final Replication replication;
  private final LogClient admin;
  private final Moves moves;
  private final Leaders leaders;
  private final Backups backups;
  private final LogClient prober;
  private final Quorums quorums;
  private final Progress progress;

  private Campaign(
      Cluster cluster,
      List<Step> rollbacks,
      List<List<Step>> rounds,
      List<List<Step>> absences,
      Path directory)
      throws StartException {
    this.cluster = cluster;
    this.rollbacks = rollbacks;
    this.rounds = rounds;
    this.absences = absences;
    this.quorums = new Quorums(cluster.zooKeeper().isPresent());
    this.directory = directory;
    this.journal = new Journal(directory.resolve("journal.txt"));
    this.replication = new Replication(cluster);
    this.admin = cluster.connect("admin", Map.of("request.deadline", "60s"));
    this.moves =
        new Moves(cluster.connect("mover", Map.of("request.deadline", "6s")), quorums, journal);
    this.prober = cluster.connect("prober", Map.of("request.deadline", "6s"));
    this.leaders = new Leaders(cluster, prober, quorums, journal);
    this.progress = new Progress(cluster, journal);
    this.backups = new Backups(cluster, directory, journal);
  }

  /**
   * Runs a campaign and returns its summary. The directory is deleted on success, and holds the
   * evidence after a failure.
   *
   * @param rollbacks the steps from {@link RollbackSchedule}, which run first, while backups are
   *     small
   * @param absences the rounds from {@link AbsenceSchedule}; absence n follows round n * {@link
   *     AbsenceSchedule#ROUNDS_APART}
   */
  static List<String> run(
      ClusterSpec spec,
      List<Step> rollbacks,
      List<List<Step>> rounds,
      List<List<Step>> absences,
      Path directory)
      throws IOException {
    Files.write(
        directory.resolve("schedule.txt"),
        Stream.of(List.of(rollbacks), rounds, absences)
            .flatMap(List::stream)
            .map(round -> round.stream().map(step -> step + "\n").collect(Collectors.joining()))
            .toList());
    List<String> summary;
    try (Lab lab = Lab.open(directory.resolve("lab"));
        Cluster cluster = lab.start(spec)) {
      summary = new Campaign(cluster, rollbacks, rounds, absences, directory).runKeepingEvidence();
    } catch (Exception | AssertionError e) {
      throw new AssertionError(
          e + "\nThe schedule and node logs are in " + directory.toAbsolutePath(), e);
    }
    Directories.delete(directory);
    return summary;
  }

  private List<String> runKeepingEvidence() throws Exception {
    try {
      return runRounds();
    } catch (Exception | AssertionError e) {
      keepEvidence(e);
      throw e;
    }
  }

  private List<String> runRounds() throws Exception {
    admin.createTopic(Layout.TOPIC, Layout.PARTITIONS, Layout.REPLICAS).get(2, TimeUnit.MINUTES);
    try (Load load = new Load(cluster, directory);
        Outages outages =
            new Outages(
                cluster,
                journal,
                leaders,
                backups,
                new BitFlips(cluster, prober, leaders, load, journal))) {
      awaitRecovery(load);
      if (!rollbacks.isEmpty()) {
        journal.note("rollbacks");
        playScenes(rollbacks, outages, load);
      }
      for (int round = 0; round < rounds.size() || needsAnother(round); round++) {
        journal.note("round " + (round + 1) + " of " + rounds.size());
        play(rounds.get(round % rounds.size()), outages, load);
        outages.awaitRestarts();
        awaitRecovery(load);
        int absence = round / AbsenceSchedule.ROUNDS_APART;
        if (round % AbsenceSchedule.ROUNDS_APART == 0 && absence < absences.size()) {
          journal.note("absence " + (absence + 1) + " of " + absences.size());
          playScenes(absences.get(absence), outages, load);
        }
      }
      return judge(load, outages);
    }
  }

  /**
   * Whether to play an extra round. In a short campaign, outages can make every leadership transfer
   * fail. In that case the rounds are repeated, at most once.
   */
  private boolean needsAnother(int played) {
    return played < 2 * rounds.size() && moves.awaitTransfers() == 0;
  }

  /** Plays one round. At least one outage is active from its first step to its last. */
  private void play(List<Step> round, Outages outages, Load load) throws Exception {
    for (int index = 0; index < round.size(); index++) {
      Step step = round.get(index);
      if (step instanceof Step.Heal heal && !Schedule.isBrief(round, index)) {
        Fault.Outage outage = heal.outage();
        progress.await(
            load, quorums.partitions(outages.inEffect()), outage, outages.sinceNs(outage), false);
      }
      if (index == round.size() - 1) {
        load.faultsEnding();
      }
      take(step, outages, load);
      if (index == 0) {
        load.faultsBegan();
      }
      hold(step);
    }
  }

  /**
   * Plays the short fault scenarios of {@code RollbackSchedule} or {@code AbsenceSchedule}. Their
   * requests, leader transfers and reassignments do not count towards the minimums that the
   * ordinary rounds must reach.
   */
  private void playScenes(List<Step> round, Outages outages, Load load) throws Exception {
    // Wait for earlier transfers and reassignments, because a late one would undo this round's
    // replica placement.
    moves.awaitTransfers();
    moves.awaitReassignments();
    for (Step step : round) {
      take(step, outages, load);
      hold(step);
      load.requireNoReusedOffset();
    }
    outages.awaitRestarts();
    moves.forgetPlacement();
    awaitRecovery(load);
  }

  private void take(Step step, Outages outages, Load load) throws Exception {
    if (step instanceof Step.Inject inject) {
      if (inject.fault() instanceof Fault.FullDisk) {
        load.diskIsFull(true);
      } else if (inject.fault() instanceof Fault.StorageFault damage) {
        quorums.damaged(damage.node());
      }
      inject(inject.fault(), outages);
    } else if (step instanceof Step.Backup backup) {
      outages.backUp(backup.node());
    } else if (step instanceof Step.Restore restore) {
      quorums.damaged(restore.node());
      assertThat(backups.restore(restore.node())).as("%s changed a file", restore).isTrue();
    } else if (step instanceof Step.AwaitRestarts) {
      outages.awaitRestarts();
    } else if (step instanceof Step.Heal heal) {
      outages.heal(heal.outage());
    } else if (step instanceof Step.Place place) {
      for (int partition = 0; partition < Layout.PARTITIONS; partition++) {
        leaders.place(partition, place.replicas().get(partition));
      }
      quorums.recovered(replication.awaitFull());
    } else if (step instanceof Step.Lead lead) {
      leaders.lead(lead.partition(), lead.node());
    } else if (step instanceof Step.Check check) {
      outages.awaitRestarts();
      List<Integer> partitions = quorums.partitions(outages.inEffect());
      assertThat(partitions).as("partitions with a quorum at %s", check).isNotEmpty();
      progress.await(load, partitions, check.outage(), System.nanoTime(), check.large());
    } else if (step instanceof Step.Settle) {
      outages.awaitRestarts();
      load.awaitProgress();
      replication.awaitFullWithout(Quorums.down(outages.inEffect()));
      awaitVoterChanges(load);
      quorums.repaired();
      load.diskIsFull(false);
    } else {
      drive(step, load);
    }
  }

  private static void drive(Step step, Load load) throws Exception {
    if (step instanceof Step.SuspendLoad) {
      load.suspend();
    } else if (step instanceof Step.ResumeLoad) {
      load.resume();
    } else if (step instanceof Step.AppendLarge append) {
      long sinceNs = System.nanoTime();
      Polls.until(append.toString(), () -> load.probe(append.partition(), sinceNs, true));
    }
  }

  private static void hold(Step step) {
    if (step instanceof Step.Inject inject) {
      Waits.pace(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(inject.holdMs()));
    } else if (step instanceof Step.Wait wait) {
      Waits.pace(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(wait.holdMs()));
    }
  }

  private void inject(Fault fault, Outages outages) throws Exception {
    if (fault instanceof Fault.Outage outage) {
      outages.inject(outage);
    } else if (fault instanceof Fault.Transfer transfer) {
      moves.transfer(transfer);
    } else if (fault instanceof Fault.Reassign reassign) {
      moves.reassign(reassign);
    }
  }

  /**
   * Waits until the cluster has fully recovered. This ensures that it can survive the next storage
   * fault, and that a later restart cannot hide a stuck replica.
   */
  private void awaitRecovery(Load load) throws Exception {
    load.awaitProgress();
    TopicDescription topic = replication.awaitFull();
    awaitVoterChanges(load);
    note("recovered", topic);
    moves.startFrom(topic);
    quorums.recovered(topic);
  }

  /**
   * Waits until the voters that Raft has just reported are committed. Raft reports a new voter as
   * soon as the joint configuration is in the leader's log, when a majority of the previous voters
   * is still needed. The first append is committed after that configuration, and the second after
   * the one that ends it.
   */
  private static void awaitVoterChanges(Load load) throws Exception {
    List<Integer> all = IntStream.range(0, Layout.PARTITIONS).boxed().toList();
    for (int append = 0; append < 2; append++) {
      long sinceNs = System.nanoTime();
      Polls.until(
          "an append to every partition",
          () -> Progress.stalled(load, all, sinceNs, false).isEmpty());
    }
  }

  private void note(String state, TopicDescription topic) {
    topic.partitions().forEach(partition -> journal.note(state + " " + partition));
  }

  private List<String> judge(Load load, Outages outages) throws Exception {
    long transfers = moves.awaitTransfers();
    long reassignments = moves.awaitReassignments();
    load.stop();
    TopicDescription topic = replication.awaitConverged();
    List<String> summary = new ArrayList<>();
    load.scanServed(admin);
    List<Replication.Log> served = Replication.served(topic, admin);
    cluster.nodes().forEach(cluster::kill);
    boolean keepsAll = CheckedLoad.retention(cluster).map(RetentionPolicy::keepsAll).orElse(true);
    for (Verdict verdict : load.check(cluster, topic)) {
      assertThat(verdict.status()).as("%s", verdict.lines()).isEqualTo(Verdict.Status.SAFE);
      // With retention, the verdict must have one remark, which counts the deleted records. If no
      // record was deleted, retention was not tested.
      assertThat(verdict.remarks())
          .as("limits of the verdict on %s, whose log must outgrow any retention", verdict.log())
          .hasSize(keepsAll ? 0 : 1);
      summary.addAll(verdict.lines());
    }
    replication.requireEqualLogs(topic, served);
    summary.add("completed " + transfers + " transfers and " + reassignments + " reassignments");
    summary.add("successful requests during outages: " + load.successesDuringFaults());
    summary.addAll(progress.summary());
    summary.forEach(journal::note);
    requireEnough("completed transfers", transfers, COMPLETED_MOVES_MIN, Fault.Transfer.class);
    requireEnough(
        "completed reassignments", reassignments, COMPLETED_MOVES_MIN, Fault.Reassign.class);
    requireEnough(
        "rollbacks that changed a file",
        outages.effectiveRollbacks(),
        EFFECTIVE_ROLLBACKS_MIN,
        Fault.Rollback.class);
    load.successesDuringFaults()
        .forEach(
            (client, count) ->
                requireEnough(
                    "successful requests of " + client + " during outages",
                    count,
                    SUCCESSES_MIN,
                    Fault.class));
    return summary;
  }

  private void requireEnough(
      String what, long count, double perFault, Class<? extends Fault> kind) {
    long faults =
        rounds.stream()
            .flatMap(List::stream)
            .filter(step -> step instanceof Step.Inject inject && kind.isInstance(inject.fault()))
            .count();
    assertThat(count)
        .as("too few %s for a meaningful run", what)
        .isGreaterThanOrEqualTo((long) Math.ceil(perFault * faults));
  }

  /** Saves the nodes' logs and data, because closing the cluster deletes them. */
  private void keepEvidence(Throwable failure) {
    try {
      for (NodeId node : cluster.nodes()) {
        if (Files.exists(cluster.logFile(node))) {
          Files.move(cluster.logFile(node), directory.resolve(node + ".log"));
        }
      }
      journal.note("campaign failed: " + failure);
      if (cluster.nodes().stream().anyMatch(node -> cluster.pid(node).isPresent())) {
        cluster.describe(Layout.TOPIC).ifPresent(topic -> note("final", topic));
      }
      for (NodeId node : cluster.nodes()) {
        NodeStatus status = cluster.status(node);
        journal.note(node + " " + status);
        if (status.state() != NodeStatus.State.STOPPED) {
          cluster.kill(node);
        }
        Directories.copy(cluster.dataDir(node), directory.resolve(node + ".data"));
      }
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(e);
    }
  }
}

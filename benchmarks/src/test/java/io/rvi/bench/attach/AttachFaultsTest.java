package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.Attachable;
import io.rvi.spi.attach.ExistingCluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Injects failures into three real brokers through the commands of a targets file. */
@Tag("clusters")
@Tag("reference")
@SuppressWarnings("NullAway.Init") // JUnit's static set-up assigns the cluster.
final class AttachFaultsTest {
  /**
   * A fault command that only waits, so that the test can inject the fault itself. The command also
   * exits if its directory is deleted.
   */
  private static final String HANDED_OVER =
      "touch began; while [ -e began ] && [ ! -e ended ]; do sleep 0.1; done";

  /** The exit code after SIGTERM. */
  private static final int TERMINATED = 128 + 15;

  private static Brokers cluster;

  private Attach rvi;

  @BeforeAll
  static void startCluster(@TempDir Path directory) throws Exception {
    cluster = new Brokers(directory);
    cluster.startThree();
  }

  @AfterAll
  static void stopCluster() throws Exception {
    cluster.stopAll();
  }

  @BeforeEach
  void createUser(@TempDir Path directory) throws Exception {
    rvi = new Attach(directory);
    rvi.write(
        "mine.properties",
        "request.timeout.ms=2000\nreconnect.backoff.max.ms=200\nbootstrap.servers="
            + cluster.plainAddress());
  }

  @AfterEach
  void restoreCluster() throws Exception {
    rvi.finish();
    for (int id = 0; id < 3; id++) {
      cluster.start(id);
    }
    cluster.awaitBrokers(3);
    Brokers.await("no topic", () -> cluster.topics().isEmpty());
  }

  private void target(String file, String fault, String heal) throws Exception {
    rvi.write(
        "targets.yaml",
        "repetitions: 0\npartitions: 3\ntargets:\n  mine:\n    %s\n    fault: '%s'\n    heal: '%s'\n"
            .formatted(file, fault, heal));
  }

  private void target(String fault, String heal) throws Exception {
    target("client: mine.properties", fault, heal);
  }

  private static String script(String name) {
    return "sh " + cluster.directory.resolve(name) + " $LEADER_ID";
  }

  private static TopicPartition loaded() throws Exception {
    Brokers.await("one topic", () -> cluster.topics().size() == 1);
    return new TopicPartition(cluster.topics().iterator().next(), 0);
  }

  private static TopicPartitionInfo state(TopicPartition partition) throws Exception {
    return cluster.describe(partition.topic()).partitions().get(0);
  }

  private static long end(TopicPartition partition) throws Exception {
    return Objects.requireNonNull(
            cluster
                .admin()
                .listOffsets(Map.of(partition, OffsetSpec.latest()))
                .all()
                .get()
                .get(partition))
        .offset();
  }

  @ParameterizedTest
  @ValueSource(strings = {"KILL", "STOP"})
  void shouldReportTheStallsOfAFailedLeader(String signal) throws Exception {
    target(script("stop.sh") + " " + signal, script("start.sh"));

    String output = rvi.smoke(ExitCode.FINE, "");

    assertThat(output)
        .contains(
            "heal has run; waiting", "address " + cluster.plainAddress(), "The loads take up to")
        .containsPattern(
            "\\d:\\d\\d\\.\\d\\S+ mine: \\d partitions? of broker \\d resumed after \\d+ ms")
        .doesNotContain("unconfirmed", "measuring latency", "sweeping", "did not resume");
    assertThat(rvi.value("mine/fault.f00.partition-0.stall"))
        .isGreaterThan(rvi.value("mine/fault.control"));
    assertThat(rvi.figure("mine/fault.stall.max").atLeast()).isFalse();
    assertThat(rvi.value("mine/fault.replicas-lost")).isEqualTo(1);
    assertThat(rvi.value("mine/records.lost")).isZero();
    assertThat(rvi.value("mine/fault.failed")).isZero();
    assertThat(Attach.textOf(rvi.bundle().directory())).doesNotContain("stop.sh");
    assertThat(rvi.run(0, "verify " + rvi.bundle().id())).doesNotContain("error");
    assertThat(rvi.run(0, "review attach --stall 100ms"))
        .containsIgnoringWhitespaces("Existing cluster mine:", "Ruled out: a stall of");
  }

  @Test
  void shouldCountLostReplicasOnlyAfterTheClusterAnswersAgain(@TempDir Path journals)
      throws Exception {
    target(script("stop.sh") + " KILL", script("start.sh"));
    TargetsFile file = new TargetsFile(rvi.inputs.resolve("targets.yaml"), "", note -> {});
    ConfigSources sources = new ConfigSources(null, Map.of(), List.of("preset=smoke"));
    AttachConfig config = new AttachConfig(file, sources, Lab.backends(), null);
    Target target = file.targets().get(0);
    AtomicInteger timeouts = new AtomicInteger();
    Attachable kafka = (Attachable) Lab.backend("kafka");
    Attachable deaf = client -> withPlacementTimeouts(kafka.attach(client), timeouts);

    try (Site site = Site.connect(deaf, target, config, "run");
        UndoJournal journal = UndoJournal.create(journals, "run");
        LoadedTopic topic = LoadedTopic.create(site, journal);
        WatchedLoad load = new WatchedLoad(topic, line -> {})) {
      assertThat(load.awaitControl()).isEmpty();
      timeouts.set(50); // At four placement requests a second, 50 timeouts outlast the failover.

      Disturbance.Commands outcome =
          load.inject(Objects.requireNonNull(target.commands()), journal, step -> {});

      assertThat(outcome.resumed()).isTrue();
      assertThat(outcome.absentReplicas()).isOne();
    }
  }

  /**
   * Wraps the real cluster so that the next {@code timeouts} placement requests fail. Such a
   * request asks for the live brokers and for a topic's leaders and replicas.
   */
  private static ExistingCluster withPlacementTimeouts(
      ExistingCluster real, AtomicInteger timeouts) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("placement") && timeouts.getAndDecrement() > 0) {
            throw new StartException(StartException.Kind.SERVICE, "timed out", null);
          }
          try {
            return method.invoke(real, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    return (ExistingCluster)
        Proxy.newProxyInstance(
            ExistingCluster.class.getClassLoader(),
            new Class<?>[] {ExistingCluster.class},
            handler);
  }

  @Test
  void shouldCallAFaultWithoutEffectUnconfirmedAndHideItsOutput() throws Exception {
    rvi.write("secret", Brokers.PASSWORD);
    target("true", "cat secret; cat secret >&2; touch healed");

    assertThat(rvi.smoke(ExitCode.FINE, "")).contains("unconfirmed");
    assertThat(rvi.value("mine/fault.stall.max")).isPositive();
    assertThat(rvi.inputs.resolve("healed")).exists();
  }

  @Test
  void shouldTakeNeitherItsOwnPauseNorALeaderMoveForAMaintenance() throws Exception {
    target("true", "true");
    rvi.startSmoke("--watch 10m -P ratePerSecond=500");
    rvi.awaitOutput("start your maintenance now");
    rvi.signal("STOP");
    Waits.pace(System.nanoTime() + TimeUnit.SECONDS.toNanos(3));
    rvi.signal("CONT");
    TopicPartition partition = loaded();
    List<Integer> order =
        new ArrayList<>(state(partition).replicas().stream().map(Node::id).toList());
    Collections.rotate(order, 1);
    cluster
        .admin()
        .alterPartitionReassignments(
            Map.of(partition, Optional.of(new NewPartitionReassignment(order))))
        .all()
        .get();
    cluster.admin().electLeaders(ElectionType.PREFERRED, Set.of(partition)).all().get();
    rvi.awaitOutput("1 leader moved from broker " + order.get(1));
    rvi.process().destroy();

    assertThat(rvi.awaitExit(TERMINATED)).contains("maintenance unconfirmed");
    assertThat(rvi.figure("mine/watch.stall.max").note()).contains("its cause is unconfirmed");
  }

  @Test
  void shouldReportABrokerThatStaysDownAndThenRefuseAFault() throws Exception {
    target("touch injected", "touch healed");
    rvi.startSmoke("--watch 12s -P partitions=1 -P replicas=2 -P resumeMax=4s");
    rvi.awaitOutput("start your maintenance now");
    int outsider = 3 - state(loaded()).replicas().stream().mapToInt(Node::id).sum();
    cluster.admin().createTopics(List.of(new NewTopic("orders", 2, (short) 3))).all().get();
    cluster.stop(outsider, "KILL");

    String down = "broker " + outsider + " is down, 2 partitions are under-replicated";
    assertThat(rvi.awaitExit(ExitCode.MACHINE))
        .contains(
            "the watch has no partition led by brokers",
            "did not cover every broker",
            "did not recover",
            down);
    assertThat(rvi.smoke(ExitCode.MACHINE, "-P replicas=2"))
        .contains("no fault was run", down)
        .doesNotContain("peak rate");
    assertThat(List.of("injected", "healed"))
        .noneMatch(name -> Files.exists(rvi.inputs.resolve(name)));
    cluster.admin().deleteTopics(List.of("orders")).all().get();
    assertThat(rvi.smoke(ExitCode.MACHINE, "")).contains("broker " + outsider + " is down;");
    assertThat(rvi.smoke(ExitCode.MACHINE, "--watch 10s -P replicas=2"))
        .contains("no partition led by broker " + outsider, "did not recover: broker " + outsider);
  }

  @Test
  void shouldReportABrokerAsDownIfTheWaitForItIsInterrupted() throws Exception {
    target("true", "true");
    rvi.startSmoke("--watch 10s");
    rvi.awaitOutput("start your maintenance now");
    cluster.stop(1, "KILL");
    rvi.awaitOutput("broker 1 left");
    rvi.awaitOutput("waiting for all brokers");
    rvi.process().destroy();

    assertThat(rvi.awaitExit(TERMINATED)).contains("did not recover: broker 1 is down");
    assertThat(rvi.value("mine/watch.unrecovered")).isOne();
  }

  @Test
  void shouldNameTheBrokersThatALoadLeavesOut() throws Exception {
    target("true", "true");
    String options = "-P repetitions=1 -P outageTrials=0 -P replicas=1 -P partitions=";

    assertThat(rvi.smoke(ExitCode.FINE, options + 1))
        .containsPattern("the load has no partition led by brokers \\d and \\d of mine");
    assertThat(rvi.run(0, "show attach")).contains("the load did not cover every broker");
    assertThat(rvi.run(0, "show attach --all"))
        .containsPattern("did not cover every broker: brokers \\d.* and \\d led no partition");
    assertThat(rvi.run(0, "verify " + rvi.bundle().id())).doesNotContain("error");
    assertThat(rvi.smoke(ExitCode.FINE, options + 3)).doesNotContain("no partition");
  }

  @Test
  void shouldRunNoFaultWhoseHealCannotRun() throws Exception {
    rvi.write("start.sh", "rm -f fired");
    target("touch fired", "./start.sh");

    assertThat(rvi.smoke(ExitCode.MACHINE, ""))
        .contains(
            "runs once first",
            "rvi sees no other topic",
            "no fault was run, because heal exited with 126");
    assertThat(rvi.inputs.resolve("fired")).doesNotExist();
  }

  @Test
  void shouldRuleOutAClusterThatWritesOnlyAfterTheHeal() throws Exception {
    target(
        "client: mine.properties\n    topicConfig: {min.insync.replicas: 3}",
        script("stop.sh") + " KILL",
        script("start.sh"));
    String finding = "did not resume until the heal";

    assertThat(rvi.smoke(ExitCode.FINE, "-P resumeMax=6s")).contains(finding);
    assertThat(rvi.figure("mine/fault.stall.max").atLeast()).isTrue();
    assertThat(rvi.value("mine/fault.replicas-lost")).isZero();
    assertThat(rvi.run(0, "cite attach/mine/fault.stall.max"))
        .contains(finding)
        .doesNotContain("rvi project");
    assertThat(Attach.textOf(rvi.bundle().directory()))
        .doesNotContain("rvi project", "Which replication protocol");
    assertThat(rvi.run(0, "review attach --stall 60s"))
        .startsWith("Existing cluster mine: Ruled out: writes " + finding);
  }

  @Test
  void shouldGiveOnlyALowerBoundIfItHealsBeforeItsOwnRequestTimesOut() throws Exception {
    rvi.write("mine.properties", "bootstrap.servers=" + cluster.plainAddress());
    target(script("stop.sh") + " STOP", script("start.sh"));

    assertThat(rvi.smoke(ExitCode.FINE, "-P resumeMax=6s")).contains("raise resumeMax");
    assertThat(rvi.figure("mine/fault.stall.max").atLeast()).isTrue();
    assertThat(rvi.value("mine/fault.stopped")).isZero();
  }

  @Test
  void shouldReportAWatchedRollingRestart() throws Exception {
    target("touch injected", "true");
    rvi.startSmoke("--watch 10m");
    rvi.awaitOutput("start your maintenance now");
    TopicPartition partition = loaded();
    for (int id = 0; id < 3; id++) {
      cluster.stop(id, "TERM");
      cluster.start(id);
      cluster.awaitBrokers(3);
      Brokers.await("a full in-sync set", () -> state(partition).isr().size() == 3);
    }

    rvi.process().destroy();

    assertThat(rvi.awaitExit(TERMINATED))
        .contains("mine: the watch began", "broker 0 left")
        .doesNotContain("not recover");
    assertThat(rvi.value("mine/watch.stall.max")).isPositive();
    assertThat(rvi.value("mine/watch.lost")).isZero();
    assertThat(rvi.run(0, "show attach --all")).contains("broker 0 left", "broker 0 joined");
    assertThat(rvi.inputs.resolve("injected")).doesNotExist();
  }

  @Test
  void shouldExitWithFourAfterAnUncleanElectionLostRecords() throws Exception {
    rvi.write(
        "driver.yaml",
        "replicationFactor: 2\ntopicConfig: |\n  min.insync.replicas=1\n"
            + "  unclean.leader.election.enable=true\ncommonConfig: |\n"
            + Files.readString(rvi.inputs.resolve("mine.properties")).indent(2));
    target("driver: driver.yaml", HANDED_OVER, script("start.sh"));
    rvi.startSmoke("-P partitions=1");
    rvi.awaitFile("began");
    TopicPartition partition = loaded();
    int leader = state(partition).leader().id();
    int follower =
        state(partition).replicas().stream()
            .filter(one -> one.id() != leader)
            .findAny()
            .orElseThrow()
            .id();

    cluster.stop(follower, "KILL");
    Brokers.await("the leader alone", () -> state(partition).isr().size() == 1);
    long before = end(partition);
    Brokers.await("records on the leader alone", () -> end(partition) > before + 50);
    cluster.stop(leader, "KILL");
    cluster.start(follower);
    rvi.write("ended", "");

    assertThat(rvi.awaitExit(ExitCode.SAFETY)).contains("Acknowledged records were lost");
    assertThat(rvi.value("mine/fault.lost")).isGreaterThan(40);
    assertThat(rvi.run(0, "show attach --all")).contains("unclean elections yes (reported)");

    assertThat(rvi.smoke(ExitCode.FINE, "-P repetitions=1 -P rates=none -P outageTrials=0"))
        .contains("fault none");
    assertThat(rvi.run(0, "review")).contains("Existing cluster mine: Ruled out: it lost");
  }

  @Test
  void shouldNotCountRecordsAsLostThatTheClusterHasExpired() throws Exception {
    target(HANDED_OVER, "true");
    rvi.startSmoke("-P partitions=1");
    rvi.awaitFile("began");
    TopicPartition partition = loaded();
    cluster.admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(100))).all().get();
    rvi.write("ended", "");

    assertThat(rvi.awaitExit(ExitCode.FINE)).contains("No acknowledged record was found missing");
    assertThat(rvi.run(0, "show attach --all")).containsPattern("unreadable mine \\d+ 0 100 0 ");
  }

  @Test
  void shouldHealAndDeleteItsTopicWhenItIsToldToEnd() throws Exception {
    target(HANDED_OVER, "touch healed");
    rvi.startSmoke("");
    rvi.awaitFile("began");
    Files.delete(rvi.inputs.resolve("healed"));
    rvi.process().destroy();

    assertThat(rvi.awaitExit(TERMINATED))
        .containsOnlyOnce("warning")
        .contains("did not see mine recover");
    assertThat(rvi.inputs.resolve("healed")).exists();
    assertThat(rvi.bundle().isComplete()).isFalse();
  }

  @Test
  void shouldNameAPendingHealAfterACrashAndInjectNothingMore() throws Exception {
    target(HANDED_OVER, "touch healed");
    rvi.startSmoke("");
    rvi.awaitFile("began");
    Files.delete(rvi.inputs.resolve("healed"));
    rvi.process().destroyForcibly().waitFor();
    Files.delete(rvi.inputs.resolve("began"));

    assertThat(rvi.smoke(ExitCode.MACHINE, ""))
        .contains("its heal command has not succeeded: touch healed", "no fault was run");
    assertThat(List.of("began", "healed"))
        .noneMatch(name -> Files.exists(rvi.inputs.resolve(name)));
    assertThat(rvi.run(ExitCode.USAGE, "attach ../in/targets.yaml")).doesNotContain("warning");
  }

  @Test
  void shouldRunNoFurtherFaultAfterAFailedHeal() throws Exception {
    target("echo >> faults; exit 3", "[ ! -e faults ] || exit 5");

    assertThat(rvi.smoke(ExitCode.MACHINE, "-P outageTrials=2"))
        .contains("gets several faults", "has not succeeded: [ ! -e faults ]", "has not recovered");
    assertThat(Files.readAllLines(rvi.inputs.resolve("faults"))).hasSize(1);
    assertThat(rvi.bundle().reasons())
        .contains(
            "mine: the fault command failed: exit code 3",
            "mine: the heal command failed: exit code 5");
  }
}

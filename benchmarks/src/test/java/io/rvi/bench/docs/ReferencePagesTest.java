package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.claims.FrozenClaims;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.figure.Claims;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.spi.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Fails if a generated table in the manual is stale. If {@code UPDATE_DOCS} is set, it rewrites the
 * table instead.
 */
final class ReferencePagesTest {
  private static final String UPDATE =
      "UPDATE_DOCS=1 mvn -B test -pl benchmarks -am -Dtest=ReferencePagesTest"
          + " -Dsurefire.failIfNoSpecifiedTests=false";

  /** The line that precedes the generated text of a page. */
  static final String MARKER = "<!-- Generated from here on by: " + UPDATE + " -->\n";

  private static final String NEVER_JUDGED = "C(17|2[2-7]|29|3[0-2])";

  /**
   * The sections of configuration.md. Each paragraph gives a section's heading and then its keys.
   * The main keys are those that {@code rvi config} lists first.
   */
  private static final String KEY_GROUPS =
      """
      Main keys
      preset backend replicas flush isr.min.insync.replicas recordBytes ratePerSecond roundTrip
      fsyncDelay p99 experiment repetitions work

      The run
      backendPath allow flushReplicas minInSync seed output

      Load and warm-up
      partitions producers consumers workload duration warmup warmupMax

      Servers and clients
      failureDetection storage.stall.max replicationWindow leader.imbalance.check.interval
      record.bytes.max request.deadline linger batchBytes inFlight pendingBytes

      Where nodes run
      topology zookeeper nodeHeap optimizingCompiler compileThresholdPercent hosts inventory
      inventoryGroup sshConfig hostWork hostJava hostSudo kubeContext kubeNamespace kubeSelector

      Latency and throughput
      latencyReplicas latencyRepetitions latencyRounds latencyBaseline latencyInOneJvm
      highRatePerSecond arrivals saturation

      Crashes, disk losses and custom faults
      crashes resumeMax lossRecords colocatedReplicas faults

      Outages and failure detection
      outageEvents outageReplicas outageTrials outageFlush outageRatePerSecond outageMinorEvents
      outageEventsElsewhere outageTrialsElsewhere detectionTimes detectionPause detectionPauses
      detectionKills

      Power loss
      durabilityEvents durabilityReplicas durabilityFlush durabilityTrials writeBack

      Slow followers
      slowReplicas slowDelays slowFollowers slowPause slowTime slowMatchedWindows linkCut

      Rate sweep
      rates rateReplicas rateTime rateLatencyMax rateSteps

      Zones and distance
      deployments deploymentPause deploymentTrials roundTrips distanceFollower
      distanceMatchedWindows
      """;

  private record KeyGroup(String heading, List<String> keys) {
    static KeyGroup parse(String paragraph) {
      String[] parts = paragraph.strip().split("\n", 2);
      return new KeyGroup(parts[0], List.of(parts[1].split("\\s+", -1)));
    }
  }

  /** Returns {@link #KEY_GROUPS}, and then a group for each experiment that has further keys. */
  private static List<KeyGroup> groups() {
    List<KeyGroup> listed = Stream.of(KEY_GROUPS.split("\n\n", -1)).map(KeyGroup::parse).toList();
    List<KeyGroup> groups = new ArrayList<>(listed);
    for (Experiment one : Experiments.all()) {
      List<String> further =
          one.keys().stream()
              .map(Setting::key)
              .filter(key -> listed.stream().noneMatch(group -> group.keys().contains(key)))
              .toList();
      if (!further.isEmpty()) {
        groups.add(new KeyGroup("The experiment " + one.name(), further));
      }
    }
    return groups;
  }

  @Test
  void shouldListTheSettingsOfTheDefaultRunInGroups() throws IOException {
    List<KeyGroup> groups = groups();
    List<String> grouped = groups.stream().flatMap(group -> group.keys().stream()).toList();
    ConfigSources defaults = new ConfigSources(null, Map.of(), List.of());
    List<Assignment> all = new RunConfigReader(Lab.backends()).read(defaults).assignments();
    // Backend keys need no group here, because each backend's page lists them.
    List<Assignment> settings =
        all.stream()
            .filter(one -> grouped.contains(one.key()) || !one.key().matches("(isr|raft)\\..*"))
            .toList();

    assertThat(grouped)
        .as("KEY_GROUPS must list each key exactly once")
        .containsExactlyInAnyOrderElementsOf(settings.stream().map(Assignment::key).toList());
    check(
        "docs/reference/configuration.md",
        groups.stream().map(group -> section(group, settings)).collect(Collectors.joining("\n")));
  }

  @Test
  void shouldNameEveryDefaultThatChangesOnceAKeyIsSet() throws IOException {
    List<String> plain = values(List.of());
    List<String> changed =
        values(List.of("linger=0ms")).stream().filter(one -> !plain.contains(one)).toList();

    String page = Files.readString(Page.ROOT.resolve("docs/reference/configuration.md"));

    assertThat(Pattern.compile("`\\S+` becomes `[^`]+`").matcher(page).results())
        .map(MatchResult::group)
        .containsExactlyInAnyOrderElementsOf(changed);
  }

  private static List<String> values(List<String> options) throws IOException {
    ConfigSources sources = new ConfigSources(null, Map.of(), options);
    return new RunConfigReader(Lab.backends())
        .read(sources).assignments().stream()
            .map(one -> "`" + one.key() + "` becomes `" + one.text() + "`")
            .toList();
  }

  @Test
  void shouldListEveryClaimThatAnExperimentJudges() throws Exception {
    // Any plan works here, because every run lists all claims (the common statements about the two
    // protocols that reports judge).
    BundleShelf shelf = new BundleShelf(Page.ROOT.resolve("results"));
    Plan plan = RunFiles.plan(shelf.find("rvi:b68fe605ce79").read(RunFiles.PLAN));
    Claims claims =
        FrozenClaims.of(
            new RunData(plan, new Findings(List.of(), List.of(), List.of(), false), null));

    String rows =
        claims.claims().stream()
            .filter(claim -> !claim.id().matches(NEVER_JUDGED))
            .map(claim -> row(claim.id(), claim.claim()))
            .collect(Collectors.joining());
    check("benchmarks/experiments/README.md", "| Id | Claim |\n|---|---|\n" + rows);
  }

  private static String section(KeyGroup group, List<Assignment> settings) {
    String rows =
        group.keys().stream()
            .flatMap(key -> settings.stream().filter(one -> one.key().equals(key)))
            .map(one -> row("`" + spelling(one) + "`", "`" + one.text() + "`", one.meaning()))
            .collect(Collectors.joining());
    return "## " + group.heading() + "\n\n| Key | Default | Description |\n|---|---|---|\n" + rows;
  }

  /** Drops the prefix of ISR's key, so that the documented spelling reaches Kafka too. */
  private static String spelling(Assignment setting) {
    return setting.key().replaceFirst("^isr\\.", "");
  }

  private static String row(String... cells) {
    return Stream.of(cells)
        .map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  private static void check(String page, String generated) throws IOException {
    Path file = Page.ROOT.resolve(page);
    String text = Files.readString(file);
    assertThat(text).as(page).contains(MARKER);
    String introduction = text.substring(0, text.indexOf(MARKER));
    String expected = introduction + MARKER + "\n" + generated;
    if (System.getenv("UPDATE_DOCS") != null) {
      Files.writeString(file, expected);
    }
    assertThat(file).as("%s is stale; run %s", page, UPDATE).hasContent(expected);
  }
}

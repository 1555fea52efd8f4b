package io.rvi.bench.experiment.faults;

import io.rvi.bench.fault.FaultOutcome;
import io.rvi.bench.fault.FaultSchedule;
import io.rvi.bench.fault.FaultSpec;
import io.rvi.bench.history.AppendOutcome;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryReader;
import io.rvi.bench.history.Verdict;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.ServiceSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Kills random node processes under load, one every few seconds, and checks the history: {@code
 * BACKEND KILLS SEED DIRECTORY [NODES]}. By default there are three nodes, plus three ZooKeeper
 * servers if the backend needs them, all in separate processes. The load has two producers that
 * retry, and a reader that follows the high watermark. Each kill is equally likely to target the
 * leader, a follower or, if the backend has one, the controller. The exit code is 0 if the trial
 * was valid, every guarantee held without caveats, and no operation was late. Otherwise the history
 * stays in the directory.
 */
public final class KillCampaign {
  static final int NODES = 3;
  private static final int RATE_PER_SECOND = 100;
  private static final int RECORD_BYTES = 128;
  private static final Duration DEADLINE = Duration.ofSeconds(10);

  /**
   * How long after its deadline an operation may end. This margin tolerates scheduling delays under
   * load, but still detects a hung operation.
   */
  private static final Duration DEADLINE_SLACK = Duration.ofSeconds(2);

  /**
   * The average time between kills. It includes the time for the killed process to restart and
   * rejoin the ISR.
   */
  private static final Duration EVERY = Duration.ofSeconds(5);

  private static final Duration LOAD_AFTER = Duration.ofSeconds(60);

  private KillCampaign() {}

  /**
   * The outcome of a campaign.
   *
   * @param finding the faults and the verdict
   * @param kills the number of kills that were injected, by target role
   * @param slowest the duration of the slowest append or read
   * @param late the number of operations that ended more than {@code DEADLINE_SLACK} after their
   *     deadline, or never
   * @param outage the longest time without an acknowledgement
   */
  record Result(
      FaultTrialFinding finding,
      Map<String, Integer> kills,
      Duration slowest,
      int late,
      Duration outage) {
    boolean isFine() {
      return finding.verdict().status() == Verdict.Status.SAFE
          && finding.faults().voidBecause().isEmpty()
          && finding.verdict().remarks().isEmpty()
          && late == 0;
    }

    List<String> lines() {
      List<String> lines = new ArrayList<>(finding.verdict().lines());
      finding.faults().voidBecause().ifPresent(why -> lines.add("VOID: " + why));
      int all = kills.values().stream().mapToInt(Integer::intValue).sum();
      lines.add(all + " kills, aimed at " + kills);
      lines.add("slowest operation " + slowest.toMillis() + " ms, " + late + " past the deadline");
      lines.add("longest time without an acknowledgement " + outage.toMillis() + " ms");
      return lines;
    }
  }

  /** Runs the campaign with the arguments that the class comment describes. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Path.of(arguments[3]);
    int nodes = arguments.length > 4 ? Integer.parseInt(arguments[4]) : NODES;
    int kills = Integer.parseInt(arguments[1]);
    Result result = run(arguments[0], nodes, kills, Long.parseLong(arguments[2]), directory);
    result.lines().forEach(System.out::println);
    System.exit(result.isFine() ? 0 : 1);
  }

  /** Runs a campaign and deletes its files, except for the history if the campaign failed. */
  static Result run(String backend, int nodes, int kills, long seed, Path directory)
      throws Exception {
    Files.createDirectories(directory);
    Path history = directory.resolve("kills-" + backend + "-" + seed + ".history");
    Duration length = EVERY.multipliedBy(kills + 1L);
    FaultSchedule schedule = FaultSchedule.random(seed, menu(backend), kills, length);
    FaultTrialPlan plan =
        new FaultTrialPlan(
            ClusterSpec.of(backend, nodes, Topology.PROCESSES)
                .withServices(ServiceSpec.DEFAULT.withServers(3))
                .withSettings(settings(backend)),
            schedule,
            length.plus(LOAD_AFTER),
            RATE_PER_SECOND,
            RECORD_BYTES);
    FaultTrialFinding finding;
    try (Lab lab = Lab.open(directory.resolve("labs"))) {
      finding = new FaultTrial(plan, history).run(lab);
    }
    Result result = judge(finding, schedule, history);
    if (result.isFine()) {
      Files.delete(history);
    }
    return result;
  }

  private static Map<String, String> settings(String backend) {
    Map<String, String> settings = new TreeMap<>();
    settings.put("request.deadline", DEADLINE.toMillis() + "ms");
    if (hasController(backend)) {
      settings.put("min.insync.replicas", "2");
    }
    return settings;
  }

  private static boolean hasController(String backend) {
    return Lab.backend(backend).services().contains(Service.ZOOKEEPER);
  }

  private static List<FaultSpec> menu(String backend) {
    List<FaultSpec> menu = new ArrayList<>();
    menu.add(new FaultSpec("kill", Map.of("aim", "leader")));
    menu.add(new FaultSpec("kill", Map.of("aim", "follower")));
    if (hasController(backend)) {
      menu.add(new FaultSpec("kill", Map.of("aim", "controller")));
    }
    return menu;
  }

  private static Result judge(FaultTrialFinding finding, FaultSchedule schedule, Path history)
      throws IOException {
    Map<String, Integer> kills = new TreeMap<>();
    List<FaultOutcome.Event> events = finding.faults().events();
    for (int i = 0; i < events.size(); i++) {
      String aim = schedule.entries().get(i).spec().parameters().getOrDefault("aim", "");
      kills.merge(aim, 1, Integer::sum);
    }
    long slowestNs = 0;
    long outageNs = 0;
    long acknowledgedNs = Long.MAX_VALUE;
    int late = 0;
    try (HistoryReader reader = new HistoryReader(history)) {
      for (Optional<HistoryEvent> next = reader.next(); next.isPresent(); next = reader.next()) {
        long tookNs = tookNs(next.get());
        late += tookNs > DEADLINE.plus(DEADLINE_SLACK).toNanos() ? 1 : 0;
        slowestNs = Math.max(slowestNs, tookNs);
        if (next.get() instanceof HistoryEvent.Append append
            && append.outcome() == AppendOutcome.COMMITTED) {
          outageNs = Math.max(outageNs, append.endedNs() - acknowledgedNs);
          acknowledgedNs = append.endedNs();
        }
      }
    }
    return new Result(
        finding, kills, Duration.ofNanos(slowestNs), late, Duration.ofNanos(outageNs));
  }

  private static long tookNs(HistoryEvent event) {
    if (event instanceof HistoryEvent.Append append) {
      return append.endedNs() == HistoryEvent.NEVER_NS
          ? Long.MAX_VALUE
          : append.endedNs() - append.sentNs();
    }
    if (event instanceof HistoryEvent.Read read) {
      return read.endedNs() - read.sentNs();
    }
    return event instanceof HistoryEvent.ReadFailed failed ? failed.endedNs() - failed.sentNs() : 0;
  }
}

package io.rvi.bench.trial;

import com.sun.management.OperatingSystemMXBean;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.finding.CpuDemand;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.ProcessorUse;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.host.Host;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.NodeHosts;
import io.rvi.bench.lab.PauseLog;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.SenderCost;
import io.rvi.bench.os.CpuQuota;
import io.rvi.bench.os.CpuTicks;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.ThreadTimes;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the {@link LoadConditions} of one topic's load, summed over its rounds. It samples the
 * client and the replicas at the start and end of each round, never in between.
 */
final class LoadWatch {
  /** The size limit for a JVM's safepoint log. A round that keeps it produces far less. */
  private static final int LOG_BYTES_MAX = 16 << 20;

  private static final long NS_PER_MS = 1_000_000;

  private final Cluster cluster;
  private final String topic;
  private final boolean keepsPauseLogs;
  private final Map<NodeId, Long> logOffsets = new TreeMap<>();
  private final Map<NodeId, String> pauseLogs = new TreeMap<>();
  private final Map<String, Supplier<Optional<ThreadTimes>>> processes = new LinkedHashMap<>();
  private final Map<String, Host> hosts = new LinkedHashMap<>();
  private final Map<String, ThreadTimes> threads = new LinkedHashMap<>();
  private final Map<String, ProcessorUse> uses = new LinkedHashMap<>();
  private final List<Double> pressures = new ArrayList<>();
  private @Nullable Long epochBefore;
  private @Nullable Long epochAfter;

  // False if the CPU time of any process or round is missing. The total would then be too small, so
  // it is not reported.
  private boolean isCpuTimeComplete = true;
  private long startNs;
  private long startCpuNs;
  private long startCollectorMs;
  private long measuredNs;
  private long cpuNs;
  private long collectorNs;
  private CpuTicks startTicks = CpuTicks.ZERO;
  private CpuTicks ticks = CpuTicks.ZERO;
  private long startThrottled;
  private long throttled;
  private long appends;
  private long nodesWorkNs;
  private long idleNs;
  private long idleLengthNs;
  private int stolenTurns;

  /**
   * Prepares a watch. If it does not keep the pause logs, which are too large for a long load, the
   * caller must add up the nodes' pauses.
   */
  LoadWatch(Cluster cluster, String topic, boolean keepsPauseLogs) {
    this.keepsPauseLogs = keepsPauseLogs;
    this.cluster = cluster;
    this.topic = topic;
  }

  /** Records the partitions' epochs and replicas before the first round. */
  void beforeFirstRound() {
    Optional<TopicDescription> description = describe();
    epochBefore = description.map(LoadWatch::epochs).orElse(null);
    hosts.put(JvmPauses.HARNESS, new LocalHost());
    processes.put(JvmPauses.HARNESS, () -> ThreadTimes.of(ProcessHandle.current().pid()));
    List<NodeId> replicas = description.map(Topics::replicas).orElse(cluster.nodes());
    for (NodeId node : NodeHosts.onePerProcess(cluster, replicas)) {
      Host host = NodeHosts.of(cluster, node);
      String process = NodeHosts.processName(cluster, node);
      NodeHosts.pid(cluster, node)
          .ifPresent(
              pid -> {
                hosts.put(process, host);
                processes.put(process, () -> host.threadTimes(pid));
                // A server that is not a JVM has no pause log.
                if (host.size(PauseLog.of(cluster, node)) >= 0) {
                  pauseLogs.put(node, "");
                }
              });
    }
  }

  /** The replicas that have a pause log. They are known from the first round on. */
  List<NodeId> jvms() {
    return List.copyOf(pauseLogs.keySet());
  }

  /** Samples the counters. Call it when the measured part of a round begins. */
  void start() throws IOException {
    for (NodeId node : keepsPauseLogs ? jvms() : List.<NodeId>of()) {
      logOffsets.put(node, NodeHosts.of(cluster, node).size(PauseLog.of(cluster, node)));
    }
    threads.clear();
    threads.putAll(look());
    startThrottled = CpuQuota.now().throttledPeriods();
    startCollectorMs = EventWatch.collectorMs();
    startCpuNs = processorNs();
    startTicks = CpuTicks.now();
    startNs = System.nanoTime();
  }

  /** The counters at the end of a round. */
  record End(
      long atNs,
      long cpuNs,
      CpuTicks ticks,
      long throttled,
      long collectorMs,
      Map<String, ThreadTimes> threads,
      Map<NodeId, String> pauseLogs) {}

  /**
   * Samples the counters at the end of a round. Call it as soon as the round has ended, so that the
   * checks that follow are not measured.
   */
  End end() throws IOException {
    long atNs = System.nanoTime();
    long endCpuNs = processorNs();
    CpuTicks endTicks = CpuTicks.now();
    Map<NodeId, String> logs = new TreeMap<>();
    for (Map.Entry<NodeId, Long> offset : logOffsets.entrySet()) {
      logs.put(offset.getKey(), part(offset.getKey(), offset.getValue()));
    }
    return new End(
        atNs,
        endCpuNs,
        endTicks,
        CpuQuota.now().throttledPeriods(),
        EventWatch.collectorMs(),
        look(),
        logs);
  }

  /**
   * Whether the nodes share a JVM, and a garbage collection stopped them all during a round. One in
   * this JVM counts too, because it stops all their links.
   */
  boolean pausedAll(End end) {
    return cluster.spec().topology() == Topology.SHARED
        && (end.collectorMs() > startCollectorMs
            || end.pauseLogs().values().stream()
                .anyMatch(log -> JvmPauses.of(JvmPauses.SHARED, log).collectorNs() > 0));
  }

  /** Whether a round is repeated for its steal time. Only a shared JVM's turns are short enough. */
  boolean repeatsStolen(End end, StolenTurns rule) {
    boolean isRepeated =
        cluster.spec().topology() == Topology.SHARED && rule.repeats(end.ticks().since(startTicks));
    stolenTurns = rule.count();
    return isRepeated;
  }

  private Map<String, ThreadTimes> look() {
    Map<String, ThreadTimes> all = new LinkedHashMap<>();
    processes.forEach((name, times) -> times.get().ifPresent(now -> all.put(name, now)));
    return all;
  }

  /** Records the time since {@link #start} as an idle period. */
  void countIdle() throws IOException {
    End end = end();
    idleLengthNs = end.atNs() - startNs;
    idleNs = nodesWorkNs(end);
  }

  private long nodesWorkNs(End end) {
    long sum = 0;
    for (Map.Entry<String, ThreadTimes> now : end.threads().entrySet()) {
      ThreadTimes before = threads.get(now.getKey());
      if (before != null && !now.getKey().equals(JvmPauses.HARNESS)) {
        sum += now.getValue().withoutCompilers().since(before).ranNs();
      }
    }
    return sum;
  }

  /**
   * Returns the replicas' CPU time under load and when idle, or null unless both were measured for
   * every replica.
   */
  Slices.@Nullable Cpu cpu() {
    return isCpuTimeComplete && nodesWorkNs > 0 && idleLengthNs > 0
        ? new Slices.Cpu(appends, nodesWorkNs, idleNs, idleLengthNs)
        : null;
  }

  /**
   * Adds a round to the totals. {@code sent} is the number of appends sent since {@link #start}.
   */
  void count(End end, long sent) throws IOException {
    appends += sent;
    nodesWorkNs += nodesWorkNs(end);
    throttled += end.throttled() - startThrottled;
    measuredNs += end.atNs() - startNs;
    long roundCpuNs = end.cpuNs() - startCpuNs;
    ticks = ticks.plus(end.ticks().since(startTicks));
    cpuNs += roundCpuNs;
    collectorNs += (end.collectorMs() - startCollectorMs) * NS_PER_MS;
    // For the harness, also pass the CPU time of the whole process. The sender thread has ended by
    // now, so its time is missing from the per-thread times.
    List<ProcessorUse> round = new ArrayList<>();
    for (String name : processes.keySet()) {
      addCpuTime(name, end.threads().get(name), name.equals(JvmPauses.HARNESS) ? roundCpuNs : 0)
          .ifPresent(round::add);
    }
    long stolenNs = end.ticks().since(startTicks).stolen() * CpuDemand.TICK_NS;
    pressures.add(
        CpuDemand.of(round, machines(), stolenNs, end.atNs() - startNs).stream()
            .mapToDouble(CpuDemand::pressure)
            .max()
            .orElse(0));
    end.pauseLogs().forEach((node, log) -> pauseLogs.merge(node, log, String::concat));
    epochAfter = describe().map(LoadWatch::epochs).orElse(null);
  }

  /** The median over the rounds of the highest pressure on any machine's CPUs. */
  double medianPressure() {
    return pressures.stream().sorted().skip(pressures.size() / 2).findFirst().orElse(0.0);
  }

  /** Sums up the rounds, and keeps each replica's pause log as a raw file. */
  LoadConditions conditions(SenderCost sender, Place place) throws IOException {
    List<JvmPauses> jvms = new ArrayList<>();
    for (Map.Entry<NodeId, String> log : pauseLogs.entrySet()) {
      String process = NodeHosts.processName(cluster, log.getKey());
      Files.writeString(
          place.file(process + ".gc.log"), log.getValue(), StandardCharsets.ISO_8859_1);
      jvms.add(JvmPauses.of(process, log.getValue()));
    }
    return conditions(sender, jvms);
  }

  /** Sums up the rounds, during which the replicas had these pauses. */
  LoadConditions conditions(SenderCost sender, List<JvmPauses> ofNodes) throws IOException {
    List<JvmPauses> jvms = new ArrayList<>(ofNodes);
    jvms.add(0, new JvmPauses(JvmPauses.HARNESS, collectorNs, collectorNs, 0));
    OptionalDouble cores = sender.cores();
    return new LoadConditions(
        measuredNs,
        sender.realTime(),
        cores.isPresent() ? cores.getAsDouble() : null,
        startCpuNs < 0 ? null : (double) cpuNs / measuredNs,
        epochBefore == null || epochAfter == null ? null : epochAfter - epochBefore,
        jvms,
        isCpuTimeComplete ? List.copyOf(uses.values()) : null,
        Runtime.getRuntime().availableProcessors(),
        cluster.spec().topology().isRemote() ? machines() : null,
        ticks.total() == 0
            ? null
            : new LoadConditions.Steal(
                ticks.stolenShare(),
                stolenTurns,
                new LoadConditions.Ticks(
                    ticks.stolen(), ticks.busy(), throttled, CpuQuota.now().cores()),
                medianPressure()));
  }

  /** Groups the hosts by kernel, because hosts that share a kernel compete for its CPUs. */
  private List<LoadConditions.Machine> machines() {
    if (!cluster.spec().topology().isRemote()) {
      int cores = Runtime.getRuntime().availableProcessors();
      return List.of(new LoadConditions.Machine(List.copyOf(hosts.keySet()), cores));
    }
    Map<Host.Kernel, List<String>> byKernel = new LinkedHashMap<>();
    hosts.forEach(
        (process, host) ->
            byKernel.computeIfAbsent(host.kernel(), absent -> new ArrayList<>()).add(process));
    return byKernel.entrySet().stream()
        .map(one -> new LoadConditions.Machine(one.getValue(), one.getKey().cores()))
        .toList();
  }

  private Optional<ProcessorUse> addCpuTime(
      String process, @Nullable ThreadTimes now, long atLeastNs) {
    ThreadTimes before = threads.get(process);

    if (before == null || now == null) {
      isCpuTimeComplete = false;
      return Optional.empty();
    }
    ThreadTimes.Spent spent = now.since(before);
    ProcessorUse sum = uses.getOrDefault(process, new ProcessorUse(process, 0, 0));
    long ranNs = Math.max(atLeastNs, spent.ranNs());
    uses.put(
        process, new ProcessorUse(process, sum.ranNs() + ranNs, sum.waitedNs() + spent.waitedNs()));
    return Optional.of(new ProcessorUse(process, ranNs, spent.waitedNs()));
  }

  /**
   * Returns the sum of the partitions' epochs. Epochs only grow, so the sum grows when any leader
   * moves.
   */
  private static long epochs(TopicDescription topic) {
    return topic.partitions().stream().mapToLong(TopicDescription.Partition::epoch).sum();
  }

  /**
   * Describes the topic. Returns empty if the topic cannot be described or a partition has no
   * leader, in which case the load gets a warning mark.
   */
  private Optional<TopicDescription> describe() {
    try {
      return cluster
          .describe(topic)
          .filter(found -> !found.partitions().isEmpty())
          .filter(found -> found.partitions().stream().allMatch(one -> one.leader().isPresent()));
    } catch (LabException e) {
      return Optional.empty();
    }
  }

  private String part(NodeId node, long from) throws IOException {
    Host host = NodeHosts.of(cluster, node);
    Path log = PauseLog.of(cluster, node);
    // A node that restarted during the round has a new log, all of which belongs to this load.
    long begin = host.size(log) < from ? 0 : from;
    return new String(host.read(log, begin, LOG_BYTES_MAX), StandardCharsets.ISO_8859_1);
  }

  private static long processorNs() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  /** Locates the raw files of the step that runs the load. */
  @FunctionalInterface
  public interface Place {
    /** Returns the path of a file, after creating its directory. */
    Path file(String name) throws IOException;
  }
}

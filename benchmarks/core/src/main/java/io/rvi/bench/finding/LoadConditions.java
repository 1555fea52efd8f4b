package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The conditions during a load. They show whether anything other than the log under test affected
 * the load's figures.
 *
 * @param measuredNs the time from the start of the measured part to the end of its last operation
 * @param senderRealTime whether the sender's thread had real-time priority
 * @param senderCores the average number of cores that the sender's thread used; null if unknown
 * @param harnessCores the average number of cores that the whole sending process used, including
 *     the client's threads and any embedded nodes; null if unknown
 * @param leaderMoves the growth of the partition's epoch during the load; null if unknown
 * @param jvms pauses of the harness and of each node that is a process
 * @param processors the CPU use of those processes; null unless the kernel counted it for all of
 *     them, and in older bundles
 * @param cores the CPUs available to those processes; null if not recorded
 * @param machines the CPUs of each machine, given instead of {@code cores} if the processes ran on
 *     remote hosts; otherwise null
 * @param steal the CPU time that the hypervisor took from the harness's machine; null if not
 *     recorded
 */
public record LoadConditions(
    long measuredNs,
    boolean senderRealTime,
    @Nullable Double senderCores,
    @Nullable Double harnessCores,
    @Nullable Long leaderMoves,
    List<JvmPauses> jvms,
    @Nullable List<ProcessorUse> processors,
    @Nullable Integer cores,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Machine> machines,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Steal steal) {

  /** The processes that ran under one kernel, and the CPUs available to them. */
  public record Machine(List<String> processes, int cores) {}

  /**
   * Steal time during a load. A load may be measured in several short rounds.
   *
   * @param share the stolen share of all CPU time, in the rounds that were not discarded
   * @param repeatedRounds the rounds that were discarded because of too much steal time; always 0
   *     in rules versions 7 to 20 (see {@code Plan.RULES})
   * @param ticks the kernel's counters for the CPUs that the harness may use; null before rules
   *     version 7
   * @param medianPressure the median of the rounds' {@link CpuDemand#pressure}; null before rules
   *     version 21, which also did not count stolen time as busy
   */
  public record Steal(
      double share,
      int repeatedRounds,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Ticks ticks,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double medianPressure) {}

  /**
   * The kernel's counters of CPU time that was used, and that a hypervisor or a quota withheld.
   *
   * @param stolen clock ticks that the hypervisor took
   * @param busy clock ticks in which the CPUs ran something
   * @param throttledPeriods scheduling periods in which a cgroup's CPU quota ran out
   * @param quotaCores the tightest such quota; null without one
   */
  public record Ticks(long stolen, long busy, long throttledPeriods, @Nullable Double quotaCores) {}

  public LoadConditions {
    jvms = List.copyOf(jvms);
    processors = processors == null ? null : List.copyOf(processors);
    machines = machines == null ? null : List.copyOf(machines);
  }
}

package io.rvi.bench.finding;

import java.util.List;
import java.util.Locale;

/**
 * What a load asked of one machine's CPUs. It decides both whether a load was starved, and at which
 * rate a table can be measured.
 *
 * @param running the mean number of CPUs that ran the load, or that the hypervisor took from it
 * @param waiting the mean number of the load's threads that waited for a CPU
 */
public record CpuDemand(double running, double waiting, int cores) {
  public static final long TICK_NS = 10_000_000;

  /** Above this CPU utilization, queueing for a CPU dominates latency. */
  static final double UTILIZATION_MAX = 0.75;

  /**
   * The limit on the mean number of runnable threads waiting per CPU. This limit also detects when
   * other programs occupy the CPUs.
   */
  private static final double WAITING_MAX = 1;

  /** Returns the demand on each machine, or none if the kernel did not count it. */
  public static List<CpuDemand> of(LoadConditions seen) {
    List<ProcessorUse> all = seen.processors();
    Integer cores = seen.cores();
    if (all == null || cores == null) {
      return List.of();
    }
    LoadConditions.Machine local =
        new LoadConditions.Machine(all.stream().map(ProcessorUse::process).toList(), cores);
    List<LoadConditions.Machine> machines = seen.machines();
    return of(all, machines == null ? List.of(local) : machines, stolenNs(seen), seen.measuredNs());
  }

  /** Returns the demand on each machine. Stolen time is known only for that of the harness. */
  public static List<CpuDemand> of(
      List<ProcessorUse> all, List<LoadConditions.Machine> machines, long stolenNs, long lengthNs) {
    return machines.stream()
        .map(
            machine ->
                of(
                    all.stream()
                        .filter(use -> machine.processes().contains(use.process()))
                        .toList(),
                    machine.processes().contains(JvmPauses.HARNESS) ? stolenNs : 0,
                    machine.cores(),
                    lengthNs))
        .toList();
  }

  private static CpuDemand of(List<ProcessorUse> uses, long stolenNs, int cores, long measuredNs) {
    return new CpuDemand(
        (stolenNs + uses.stream().mapToDouble(ProcessorUse::ranNs).sum()) / measuredNs,
        uses.stream().mapToDouble(ProcessorUse::waitedNs).sum() / measuredNs,
        cores);
  }

  private static long stolenNs(LoadConditions seen) {
    LoadConditions.Steal steal = seen.steal();
    return steal != null && steal.ticks() != null && steal.medianPressure() != null
        ? steal.ticks().stolen() * TICK_NS
        : 0;
  }

  /** The demand relative to the nearer of its two limits. Above 1, the load is starved. */
  public double pressure() {
    return Math.max(running / (UTILIZATION_MAX * cores), waiting / (WAITING_MAX * cores));
  }

  boolean isBusy() {
    return running > UTILIZATION_MAX * cores;
  }

  /** Such as {@code 1.62 of 2 CPUs busy and 2.8 threads waiting on average}. */
  String text() {
    return String.format(
        Locale.ROOT,
        "%.2f of %d CPUs busy and %.1f threads waiting on average",
        running,
        cores,
        waiting);
  }
}

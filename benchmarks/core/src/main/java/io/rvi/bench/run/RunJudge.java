package io.rvi.bench.run;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Environment;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Decides the validity of a run on the lab's own clusters, which also depends on its machines. */
public final class RunJudge {

  private RunJudge() {}

  /** Judges a run and the machines that it ran on; {@code hosts} is null for a local run. */
  public static RunVerdict judge(RunData run, RunConfig config, @Nullable FleetRecord hosts)
      throws IOException {
    if (hosts == null) {
      return judge(run, config, Environment.isInMemory(config.work()));
    }
    RunVerdict verdict = judge(run, config, hosts.hasDiskInMemory());
    verdict.addIf(!hosts.sharedKernels().isEmpty(), Severity.DEGRADED, "hosts share a kernel");
    verdict.addIf(hosts.hasCpuQuota(), Severity.DEGRADED, "a host has a CPU quota");
    verdict.addIf(
        HostLimits.spansZones(config) && hosts.sharesZone(),
        Severity.DEGRADED,
        "hosts share a zone");
    return verdict;
  }

  /** Judges a run whose nodes may have kept their data in memory. */
  public static RunVerdict judge(RunData run, RunConfig config, boolean isDiskInMemory) {
    boolean syncs = config.grid().flushes().stream().anyMatch(flush -> flush != Flush.NONE);
    return Analyses.judge(run, config.preset().label(), isDiskInMemory && syncs);
  }
}

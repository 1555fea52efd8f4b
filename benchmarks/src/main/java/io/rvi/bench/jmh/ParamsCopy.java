package io.rvi.bench.jmh;

import java.util.Collection;
import java.util.Map;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.runner.WorkloadParams;

/** Copies JMH's description of a benchmark, which is immutable. */
public final class ParamsCopy {
  private ParamsCopy() {}

  /** Returns a copy with other parameter values, another JVM and other JVM flags. */
  public static BenchmarkParams of(
      BenchmarkParams all, Map<String, String> values, String jvm, Collection<String> flags) {
    WorkloadParams params = new WorkloadParams();
    values.forEach((name, value) -> params.put(name, value, 0));
    return new BenchmarkParams(
        all.getBenchmark(),
        all.generatedBenchmark(),
        all.shouldSynchIterations(),
        all.getThreads(),
        all.getThreadGroups(),
        all.getThreadGroupLabels(),
        all.getForks(),
        all.getWarmupForks(),
        all.getWarmup(),
        all.getMeasurement(),
        all.getMode(),
        params,
        all.getTimeUnit(),
        all.getOpsPerInvocation(),
        jvm,
        flags,
        all.getJdkVersion(),
        all.getVmName(),
        all.getVmVersion(),
        all.getJmhVersion(),
        all.getTimeout());
  }
}

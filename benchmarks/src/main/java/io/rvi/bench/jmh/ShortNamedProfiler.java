package io.rvi.bench.jmh;

import io.rvi.bench.os.Digests;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.AsyncProfiler;
import org.openjdk.jmh.profile.ExternalProfiler;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.profile.JavaFlightRecorderProfiler;
import org.openjdk.jmh.profile.ProfilerException;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * Runs one of JMH's recording profilers under a name that file systems accept. JMH names a
 * recording's directory after all parameters, and loses the recording without an error if that name
 * is too long.
 */
public abstract class ShortNamedProfiler implements InternalProfiler, ExternalProfiler {
  /** The maximum length of a directory name on Linux and macOS, in bytes. */
  private static final int NAME_BYTES_MAX = 255;

  /** The parameters that a shortened name keeps. All other parameters are replaced by a digest. */
  private static final List<String> KEPT = List.of("backend", "replicas", "flush", "recordBytes");

  private static final int DIGEST_LENGTH = 8;

  private final InternalProfiler internal;
  private final ExternalProfiler external;

  <P extends InternalProfiler & ExternalProfiler> ShortNamedProfiler(P profiler) {
    internal = profiler;
    external = profiler;
  }

  /** Replaces {@code -prof jfr}. JMH creates it reflectively. */
  public static final class Jfr extends ShortNamedProfiler {
    public Jfr(String options) throws ProfilerException {
      super(new JavaFlightRecorderProfiler(options));
    }
  }

  /** Replaces {@code -prof async}. JMH creates it reflectively. */
  public static final class Async extends ShortNamedProfiler {
    public Async(String options) throws ProfilerException {
      super(new AsyncProfiler(options));
    }
  }

  /** Returns the profiler to run in place of the one that the user named. */
  public static ProfilerConfig inPlaceOf(ProfilerConfig given) {
    return switch (given.getKlass()) {
      case "jfr" -> new ProfilerConfig(Jfr.class.getName(), given.getOpts());
      case "async" -> new ProfilerConfig(Async.class.getName(), given.getOpts());
      default -> given;
    };
  }

  private static BenchmarkParams shortened(BenchmarkParams all) {
    byte[] name = all.id().getBytes(StandardCharsets.UTF_8);
    if (name.length <= NAME_BYTES_MAX) {
      return all;
    }
    Map<String, String> kept = new TreeMap<>();
    KEPT.stream()
        .filter(all.getParamsKeys()::contains)
        .forEach(key -> kept.put(key, all.getParam(key)));
    kept.put("with", Digests.sha256(name).substring(0, DIGEST_LENGTH));
    return ParamsCopy.of(all, kept, all.getJvm(), all.getJvmArgs());
  }

  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
    internal.beforeIteration(shortened(benchmark), iteration);
  }

  @Override
  @SuppressWarnings("rawtypes") // JMH's interfaces return the raw type.
  public Collection<? extends Result> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    return internal.afterIteration(shortened(benchmark), iteration, result);
  }

  @Override
  public Collection<String> addJVMInvokeOptions(BenchmarkParams benchmark) {
    return external.addJVMInvokeOptions(shortened(benchmark));
  }

  @Override
  public Collection<String> addJVMOptions(BenchmarkParams benchmark) {
    return external.addJVMOptions(shortened(benchmark));
  }

  @Override
  public void beforeTrial(BenchmarkParams benchmark) {
    external.beforeTrial(shortened(benchmark));
  }

  @Override
  @SuppressWarnings("rawtypes") // JMH's interfaces return the raw type.
  public Collection<? extends Result> afterTrial(
      BenchmarkResult result, long pid, File stdOut, File stdErr) {
    return external.afterTrial(result, pid, stdOut, stdErr);
  }

  @Override
  public boolean allowPrintOut() {
    return external.allowPrintOut();
  }

  @Override
  public boolean allowPrintErr() {
    return external.allowPrintErr();
  }

  @Override
  public String getDescription() {
    return internal.getDescription();
  }
}

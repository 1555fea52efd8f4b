package io.rvi.bench.attach;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.attach.AttachPlan.Durability;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.report.ConditionsText;
import java.util.List;
import java.util.function.ToLongFunction;

/** One existing cluster (a target) that a run measured, together with its recorded results. */
record Measured(RunData run, AttachPlan plan, AttachPlan.Target target, TargetFindings found) {
  private record All(List<Measured> targets) {}

  /**
   * Returns the targets in the order of the targets file, or an empty list if the bundle is not
   * from {@code rvi attach}.
   */
  static List<Measured> of(RunData run) {
    return run.derived(
            All.class,
            (unused, findings) ->
                new All(
                    AttachPlan.of(run).stream()
                        .flatMap(plan -> plan.targets().stream().map(one -> read(run, plan, one)))
                        .toList()))
        .targets();
  }

  private static Measured read(RunData run, AttachPlan plan, AttachPlan.Target target) {
    String path = "raw/" + target.name() + "/" + AttachPlan.FILE;
    TargetFindings found =
        run.read(path, TargetFindings.class)
            .orElseThrow(() -> new IllegalArgumentException(path + " is missing"));
    return new Measured(run, plan, target, found);
  }

  String name() {
    return target.name();
  }

  /** Returns the prefix of the ids of this target's figures. */
  String prefix() {
    return AttachAnalysis.NAME + "/" + name() + "/";
  }

  /** Returns the path within the bundle of a raw file that belongs to one repetition or trial. */
  String raw(int number, String file) {
    return "raw/" + TargetFindings.path(name(), number, file);
  }

  long records(ToLongFunction<LoadFinding.Records> kind) {
    return found.records().stream().mapToLong(kind).sum();
  }

  /** Describes the measurement that consists of this target's repetitions of the steady load. */
  Measurement loads() {
    return onCluster(Measurement.ofLoads(AttachAnalysis.NAME, name(), found.loads().size()));
  }

  /** Describes a measurement that consists of {@code count} trials under the steady load. */
  Measurement trials(long count) {
    return onCluster(Measurement.ofTrials(AttachAnalysis.NAME, name(), count).atPlannedRate());
  }

  private Measurement onCluster(Measurement how) {
    Durability promise = target.durability();
    Boolean fsync = promise.fsync();
    return how.onExistingCluster(
            ConditionsText.join(
                "existing cluster " + name(),
                Figures.count(promise.replicas(), "replica", "replicas"),
                fsync == null ? "fsync unknown" : fsync ? "with fsync" : "without fsync",
                plan.recordBytes() + " B records"))
        .under(Layouts.inWords(Layouts.of(run.plan().loadSpec())))
        .under("one client machine");
  }
}

package io.rvi.bench.report;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import java.util.ArrayList;
import java.util.List;

/** Describes the conditions that apply to all figures of a run. */
public final class RunConditions {
  private RunConditions() {}

  /** One phrase for each condition. */
  public static List<String> of(Plan plan) {
    LoadSpec loadSpec = plan.loadSpec();
    boolean inOneJvm =
        CellFilter.cells(plan).anyMatch(cell -> cell.topology() == Topology.EMBEDDED);
    String delay = loadSpec.linkDelay();
    boolean onHosts = CellFilter.isOnHosts(plan);
    String links = onHosts ? "links over the hosts' network" : "links over loopback";
    List<String> phrases =
        new ArrayList<>(
            inOneJvm
                ? List.of("all nodes in one JVM")
                : List.of(
                    onHosts
                        ? "one host per node"
                        : "all nodes on one host, its processors and its disk",
                    delay == null
                        ? links
                        : links + ", delayed by " + delay + " each way under load"));
    if (!inOneJvm && Pairing.isInOneJvm(plan)) {
      phrases.add(
          "latency and "
              + (Pairing.haltsNodes(plan) ? "crashes" : "burst throughput")
              + " with all nodes in one JVM");
    }
    if (!Layouts.isSingle(loadSpec)
        && (Loads.hasLoad(loadSpec) || plan.rate() != null || hasWorkloadExtras(plan))) {
      phrases.add("latency and burst throughput with " + Layouts.inWords(Layouts.of(loadSpec)));
    }
    return List.copyOf(phrases);
  }

  private static boolean hasWorkloadExtras(Plan plan) {
    return Analyses.all().stream()
        .filter(Analysis::usesWorkloadKeys)
        .anyMatch(
            one -> plan.extras().stream().anyMatch(trial -> trial.experiment().equals(one.name())));
  }
}

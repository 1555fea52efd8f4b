package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.SharedClusters;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import java.util.ArrayList;
import java.util.List;

/** Splits the nodes' CPU time into what they use while idle and what each append adds. */
final class WorkSection {
  private static final List<String> LEGEND =
      List.of(
          "The replicas' processes without their JIT compiler threads. idle: with no load on any of their topics. per append: what the load added to that.");

  private WorkSection() {}

  private record Work(Slices.Cpu cpu, long loadedNs) {
    double idleShare() {
      return (double) cpu.idleNs() / cpu.idleLengthNs();
    }

    double perAppendUs() {
      return (cpu.workNs() - idleShare() * loadedNs) / cpu.appends() / 1e3;
    }
  }

  private record Line(String cell, Figure perAppend, Figure idle) {}

  private static List<Line> lines(RunData run) {
    LoadFigures figures = new LoadFigures(run.plan());
    List<Line> lines = new ArrayList<>();
    for (Cell cell : run.plan().cells()) {
      List<Work> works = new ArrayList<>();
      for (LoadFinding load : run.findings().loads(cell.name())) {
        Slices.Cpu cpu = load.slices() == null ? null : load.slices().cpu();
        if (cpu != null && cpu.appends() > 0 && load.conditions() != null) {
          works.add(new Work(cpu, load.conditions().measuredNs()));
        }
      }
      if (!works.isEmpty()) {
        lines.add(
            new Line(
                cell.name(),
                figures.median(works, Work::perAppendUs, "us"),
                new SharedClusters(run.plan()).hasOneServerJvm(cell)
                    ? Figure.missing("ms/s", "all designs shared one JVM; set topology=processes")
                    : figures.median(works, work -> 1e3 * work.idleShare(), "ms/s")));
      }
    }
    return lines;
  }

  private static Columns<Line> columns() {
    Columns<Line> c = new Columns<>(line -> "cost/" + line.cell() + "/processor.");
    c.show("cell", Line::cell);
    c.show("per append", Line::perAppend)
        .cite("marginal.measured")
        .means(
            "CPU time that an append adds to the replicas' processes, without idle work and JIT compilers.");
    c.show("idle", Line::idle)
        .cite("idle.measured")
        .means(
            "CPU time of the replicas' processes per second without load, without JIT compilers.");
    return c;
  }

  static List<DescribedFigure> figures(RunData run) {
    return columns()
        .described(lines(run), line -> ofProcesses(run, line.cell(), line.perAppend().forks()));
  }

  static List<Section> of(RunData run) {
    List<Line> lines = lines(run);
    return lines.isEmpty()
        ? List.of()
        : List.of(
            columns()
                .section(
                    "CPU time per append",
                    "Idle and marginal CPU time of the nodes",
                    lines,
                    LEGEND));
  }

  /**
   * Describes how CPU time was measured. It is counted per process, and one process may run the
   * nodes of several designs.
   */
  static Measurement ofProcesses(RunData run, String cell, int forks) {
    Measurement how = Measurement.ofLoads(LatencyAnalysis.NAME, cell, forks);
    SharedClusters sharing = new SharedClusters(run.plan());
    if (run.plan().cells().stream()
        .anyMatch(one -> one.name().equals(cell) && sharing.hasOneServerJvm(one))) {
      return how.under("idle nodes of the backend's other designs in the same JVM");
    }
    return Pairing.applies(run.plan()) && sharing.mixFlushClasses()
        ? how.under("idle nodes of the other flush classes in the same processes")
        : how;
  }
}

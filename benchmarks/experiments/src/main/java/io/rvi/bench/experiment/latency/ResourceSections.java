package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.render.Section;
import java.util.ArrayList;
import java.util.List;

/** The report sections on the bytes and CPU time that appends used. */
final class ResourceSections {
  private static final List<String> BYTES =
      List.of(
          "Bytes per byte of payload, summed over replicas. stored: growth of their"
              + " files without preallocated space; older bundles counted whole file sizes."
              + " sent: traffic between nodes without TCP headers, counted only on delayed"
              + " links.");

  private static final List<String> CPU =
      List.of(
          "CPU time per committed append. nodes: the replicas' processes, without any separate ZooKeeper or controllers, including"
              + " background work, which a higher rate spreads over more appends. client: the"
              + " sending process. waited: time that node threads spent waiting for a CPU,"
              + " relative to the time they ran.");

  private ResourceSections() {}

  static List<DescribedFigure> figures(RunData run) {
    List<DescribedFigure> figures = new ArrayList<>();
    figures.addAll(
        BytesRow.columns()
            .described(
                run.rows(BytesRow.class, BytesRow::of),
                row ->
                    Measurement.ofLoads(LatencyAnalysis.NAME, row.cell(), row.stored().forks())));
    figures.addAll(
        ProcessorRow.columns()
            .described(
                run.rows(ProcessorRow.class, ProcessorRow::of),
                row -> WorkSection.ofProcesses(run, row.cell(), row.client().forks())));
    return figures;
  }

  static List<Section> of(RunData run) {
    List<Section> sections = new ArrayList<>();
    List<BytesRow> bytes = run.rows(BytesRow.class, BytesRow::of);
    if (!bytes.isEmpty()) {
      sections.add(
          BytesRow.columns()
              .section("Bytes stored and sent", "Bytes per byte of payload", bytes, BYTES));
    }
    List<ProcessorRow> cpu = run.rows(ProcessorRow.class, ProcessorRow::of);
    if (cpu.stream().anyMatch(row -> row.nodes().value() != null)) {
      sections.add(
          ProcessorRow.columns()
              .section(
                  "Processor time",
                  "All CPU time per append, with idle work and JIT compilers",
                  cpu,
                  CPU));
    }
    return sections;
  }
}

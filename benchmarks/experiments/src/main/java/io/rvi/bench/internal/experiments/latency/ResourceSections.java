package io.rvi.bench.internal.experiments.latency;

import io.rvi.bench.experiment.BytesTable;
import io.rvi.bench.experiment.ProcessorTable;
import io.rvi.bench.internal.documents.Columns;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.figures.description.DescribedFigure;
import io.rvi.bench.internal.figures.description.Measurement;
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

  private static Columns<BytesTable.Row> bytes() {
    Columns<BytesTable.Row> c = new Columns<>(row -> "cost/" + row.cell() + "/");
    c.show("cell", BytesTable.Row::cell);
    c.show("copies", BytesTable.Row::replicas);
    c.show("stored", BytesTable.Row::stored)
        .cite("stored.measured")
        .means("Growth of all replicas' files per byte of payload.");
    c.show("sent", BytesTable.Row::sent)
        .cite("sent.measured")
        .means("Traffic between nodes per byte of payload.");
    return c;
  }

  private static Columns<ProcessorTable.Row> cpu() {
    Columns<ProcessorTable.Row> c = new Columns<>(row -> "cost/" + row.cell() + "/processor.");
    c.show("cell", ProcessorTable.Row::cell);
    c.show("offered", row -> Math.round(row.perSecond()) + "/s");
    c.show("nodes", ProcessorTable.Row::nodes)
        .cite("nodes.measured")
        .means("CPU time of the replicas' processes per committed append.");
    c.show("client", ProcessorTable.Row::client)
        .cite("client.measured")
        .means("CPU time of the sending process per committed append.");
    c.show("waited", ProcessorTable.Row::waited)
        .cite("waited.measured")
        .means("Time that node threads waited for a CPU, relative to the time they ran.");
    return c;
  }

  static List<DescribedFigure> figures(RunData run) {
    List<DescribedFigure> figures = new ArrayList<>();
    figures.addAll(
        bytes()
            .described(
                run.derived(BytesTable.class, ResourceTables::bytes).rows(),
                row ->
                    Measurement.ofLoads(LatencyReporter.NAME, row.cell(), row.stored().forks())));
    figures.addAll(
        cpu()
            .described(
                run.derived(ProcessorTable.class, ResourceTables::cpu).rows(),
                row -> WorkSection.ofProcesses(run, row.cell(), row.client().forks())));
    return figures;
  }

  static List<Section> of(RunData run) {
    List<Section> sections = new ArrayList<>();
    List<BytesTable.Row> bytes = run.derived(BytesTable.class, ResourceTables::bytes).rows();
    if (!bytes.isEmpty()) {
      sections.add(
          bytes().section("Bytes stored and sent", "Bytes per byte of payload", bytes, BYTES));
    }
    List<ProcessorTable.Row> cpu = run.derived(ProcessorTable.class, ResourceTables::cpu).rows();
    if (cpu.stream().anyMatch(row -> row.nodes().value() != null)) {
      sections.add(
          cpu()
              .section(
                  "Processor time",
                  "All CPU time per append, with idle work and JIT compilers",
                  cpu,
                  CPU));
    }
    return sections;
  }
}

package io.rvi.bench.internal.experiments.latency.report;

import io.rvi.bench.experiment.BytesTable;
import io.rvi.bench.experiment.ProcessorTable;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.document.Section;
import io.rvi.bench.internal.experiments.latency.ResourceTables;
import io.rvi.bench.internal.report.Columns;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** The bytes and CPU time that appends took. */
final class ResourceSections {
  private static final List<String> BYTES =
      List.of(
          "Bytes for each byte of payload appended under load, over all replicas. stored: by how"
              + " much their files grew, which is less than the copies where space had been reserved"
              + " before. sent: between nodes,"
              + " without the headers of TCP and below; counted where links are delayed. A leader"
              + " sends one copy less than there are.");

  private static final List<String> CPU =
      List.of(
          "Processor time for a committed operation of the open loop. nodes: of all nodes, with what"
              + " they do when idle, which a higher rate spreads over more operations; ZooKeeper is"
              + " not in it. client: of the process that sends. waited: how long threads of"
              + " nodes were ready and found no free processor, against the time that they ran;"
              + " nodes with processors of their own have less of it. Those on the way of an append"
              + " make it slower by what they waited, those of the JVM's compilers do not.");

  private ResourceSections() {}

  private static Columns<BytesTable.Row> bytes() {
    Columns<BytesTable.Row> c = new Columns<>(row -> "cost/" + row.cell() + "/");
    c.show("cell", BytesTable.Row::cell);
    c.show("copies", BytesTable.Row::replicas);
    c.show("stored", BytesTable.Row::stored).cite("stored.measured");
    c.show("sent", BytesTable.Row::sent).cite("sent.measured");
    return c;
  }

  private static Columns<ProcessorTable.Row> cpu() {
    Columns<ProcessorTable.Row> c = new Columns<>(row -> "cost/" + row.cell() + "/processor.");
    c.show("cell", ProcessorTable.Row::cell);
    c.show("offered", row -> Math.round(row.perSecond()) + "/s");
    c.show("nodes", ProcessorTable.Row::nodes).cite("nodes.measured");
    c.show("client", ProcessorTable.Row::client).cite("client.measured");
    c.show("waited", ProcessorTable.Row::waited).cite("waited.measured");
    return c;
  }

  static List<CitedFigure> figures(RunData run) {
    List<CitedFigure> figures = new ArrayList<>();
    figures.addAll(bytes().figures(run.derived(BytesTable.class, ResourceTables::bytes).rows()));
    figures.addAll(cpu().figures(run.derived(ProcessorTable.class, ResourceTables::cpu).rows()));
    return figures;
  }

  static List<Section> of(RunData run) {
    List<Section> sections = new ArrayList<>();
    List<BytesTable.Row> bytes = run.derived(BytesTable.class, ResourceTables::bytes).rows();
    if (!bytes.isEmpty()) {
      StringJoiner finding = new StringJoiner(", ", "Bytes stored for a byte of payload: ", ".");
      bytes.forEach(row -> finding.add(row.cell() + " " + row.stored().text()));
      sections.add(bytes().section("Bytes stored and sent", finding.toString(), bytes, BYTES));
    }
    List<ProcessorTable.Row> cpu = run.derived(ProcessorTable.class, ResourceTables::cpu).rows();
    if (!cpu.isEmpty()) {
      StringJoiner finding = new StringJoiner(", ", "All nodes took for an operation: ", ".");
      cpu.forEach(row -> finding.add(row.cell() + " " + row.nodes().text()));
      sections.add(cpu().section("Processor time", finding.toString(), cpu, CPU));
    }
    return sections;
  }
}

package io.rvi.bench.report;

import io.rvi.bench.analysis.CellName;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.render.Chart;
import io.rvi.bench.render.Plot;
import io.rvi.bench.render.Sentence;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.ParityItem;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the conditions of a run into words, for its report's summary and its charts' footers. */
public record ConditionsText(ReportData data) {

  /**
   * Returns "all nodes in one JVM" if the latency experiment's nodes shared the client's JVM, and
   * otherwise an empty string.
   */
  public String oneJvm() {
    return settings().measuresLatencyInOneJvm() ? "all nodes in one JVM" : "";
  }

  /** Says how crashes were simulated; empty if processes were killed. */
  public String simulatedCrashes() {
    return data.haltsNodes() ? "crashes simulated in one JVM" : "";
  }

  /**
   * Describes the workload, such as {@code 12 partitions, 2 producers}. It is empty for one
   * partition, one producer and no consumer.
   */
  public String workload() {
    return Layouts.inWords(settings().layout());
  }

  private RecordedSettings settings() {
    return data.conditions().settings();
  }

  private RecordedEnvironment environment() {
    return data.conditions().environment();
  }

  private NodeNetwork network() {
    return new NodeNetwork(
        environment().nodes(), settings().roundTrip(), environment().linkOverhead());
  }

  /** The run's simulated disk; empty if it measured the real one. */
  public String simulatedDisk() {
    String further = data.rules().chargesFlushes() ? "a further" : "by a further";
    return Figures.simulatedDisk(settings().fsyncDelay().orElse(""), data.rules())
        .replaceAll(" \\+ (\\S+) at ([\\d.]+%)", ", and $2 of them " + further + " $1");
  }

  /**
   * Describes the detection time in effect on each backend, such as {@code failure detection
   * 600ms}. It may be empty.
   */
  public String detection() {
    return data.parity(ParityItem.FAILURE_DETECTION)
        .map(
            row ->
                row.isProductsLimit()
                    ? row.withExceptions()
                    : row.isEqual()
                        ? row.byBackend().get(row.byBackend().firstKey())
                        : row.values())
        .or(() -> settings().text(CommonSettings.FAILURE_DETECTION.key()))
        .map(time -> "failure detection " + time)
        .orElse("");
  }

  /** The parts that are not empty, separated by commas. */
  public static String join(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }

  /** The conditions that apply to every figure of a table. */
  String ofRun(List<CitedFigure> figures) {
    // A run on existing clusters has no table rows, so the record size comes from its conditions.
    String records =
        data.table().rows().isEmpty()
            ? settings().text("recordBytes").map(size -> size + " records").orElse("")
            : records(data.table().rows(), false);
    return join(host(network().of(figures)), fsync(data.table().rows()), records);
  }

  /** The fsync that the run measured, which includes a simulated delay. */
  private String fsync(List<Row> rows) {
    boolean syncs = rows.stream().anyMatch(row -> !row.flush().equals("none"));
    return environment()
        .fsync()
        .filter(time -> syncs)
        .map(time -> "median fsync " + micros(time))
        .orElse("");
  }

  /**
   * Describes the pause length that a configuration key sets. Returns an empty string if the key is
   * absent or zero.
   */
  public String pauses(String key) {
    return settings()
        .text(key)
        .filter(length -> !SettingType.DURATION.parse(length).isZero())
        .map(length -> "pauses of " + length)
        .orElse("");
  }

  /**
   * Describes {@code min.insync.replicas} for these cells. If the value varies, the text says "1
   * unless stated", because labels and cell names may omit the value 1.
   */
  private String minInSync(List<Row> rows) {
    List<Integer> values =
        rows.stream()
            .filter(row -> !data.minIsr(row).isEmpty())
            .map(row -> CellName.of(row).minInSync())
            .distinct()
            .toList();
    return values.isEmpty()
        ? ""
        : "min.insync.replicas=" + (values.size() == 1 ? values.get(0) : "1 unless stated");
  }

  private String host(String network) {
    String disk = simulatedDisk();
    return join(
        machines(), network, disk.isEmpty() && placement().isEmpty() ? disk(environment()) : disk);
  }

  /** Says where the nodes ran, such as {@code one host with 2 CPUs}. */
  public String machines() {
    int processors = environment().processors();
    String cpus = processors == 0 ? "" : " with " + Figures.count(processors, "CPU", "CPUs");
    return placement().orElse("one host" + cpus);
  }

  /** Says where the nodes ran; empty if they ran on the harness's machine. */
  public Optional<String> placement() {
    String sharing =
        environment().sharedKernels().stream()
            .map(group -> " (" + String.join(", ", group) + " share a kernel)")
            .collect(Collectors.joining());
    String hosts = Figures.count(environment().hosts().size(), "host", "hosts");
    return switch (environment().nodes()) {
      case LOCAL -> Optional.empty();
      case ON_HOSTS -> Optional.of(hosts + sharing + ", one per node");
      case EXISTING -> Optional.of("existing clusters, from one client machine");
    };
  }

  /** Names a machine's file system, and warns if it is in memory. */
  public static String disk(RecordedEnvironment machine) {
    return machine.fileSystem()
        + (machine.hasDataInMemory() ? ", in memory: fsync costs nothing here" : "");
  }

  /** Formats a calibrated time, such as {@code 40us}. */
  public static String micros(Duration time) {
    return time.toNanos() / 1_000 + "us";
  }

  /** A table's headings already name the flush classes if there are several. */
  private static String records(List<Row> rows, boolean namesEveryFlush) {
    if (!namesEveryFlush && rows.stream().map(Row::flush).distinct().count() > 1) {
      return Sentence.names(rows.stream().map(row -> row.recordBytes() + " B")) + " records";
    }
    return rows.isEmpty()
        ? ""
        : Sentence.names(rows.stream().map(row -> row.recordBytes() + " B"))
            + " records, "
            + rows.stream()
                .map(row -> Figures.flush(CommonSettings.FLUSH.parse(row.flush())))
                .distinct()
                .collect(Collectors.joining(" or "));
  }

  /**
   * Builds a chart with its warning and footer. The plot must not be empty.
   *
   * @param sample what the figures' sample size counts, such as {@code cluster}; empty to omit it
   * @param conditions the experiment's conditions, such as its rate; may be empty
   */
  public Chart chart(
      String id, Sentence finding, String title, Plot plot, String sample, String conditions) {
    if (!data.backends().isEmpty()) {
      plot.colourAs(Palette.of(data));
    }
    List<CitedFigure> figures = plot.figures();
    List<CitedFigure> drawn = plot.drawn().filter(one -> one.forks() > 0).toList();
    List<Row> rows = data.rows(figures);
    String intervals = Figures.whiskers(drawn);
    String size =
        sample.isEmpty() || drawn.isEmpty()
            ? Character.toUpperCase(intervals.charAt(0)) + intervals.substring(1) + ". "
            : sampleOf(drawn, sample) + " per value; " + intervals + ". ";
    String replicas =
        rows.stream().map(Row::replicas).distinct().count() != 1
            ? ""
            : Figures.count(rows.get(0).replicas(), "replica", "replicas");
    String more = figures.size() > 1 ? " and " + (figures.size() - 1) + " more" : "";
    List<String> footer =
        List.of(
            size
                + pooling(figures)
                + "Conditions: "
                + join(
                    replicas,
                    conditions,
                    records(rows, true),
                    minInSync(rows),
                    host(network().of(figures)),
                    simulatedDisk().isEmpty() ? "" : fsync(rows))
                + ".",
            data.conditions().standing().citation() + "#" + figures.get(0).id() + more);
    return new Chart(id, finding, title, new Caveats(data).warning(figures), footer, plot);
  }

  /** A figure counts its periods or turns if it has any, and those must not pass for clusters. */
  private String sampleOf(List<CitedFigure> figures, String noun) {
    List<Sample> samples =
        figures.stream()
            .flatMap(one -> Stream.ofNullable(data.meanings().basis(one).sample()))
            .toList();
    return samples.stream().anyMatch(one -> one.unit().isPartOfLoad())
        ? Sample.words(samples)
        : Figures.sample(figures, noun);
  }

  /** Creates a chart of values that have no ids. Its footer names the run instead. */
  public Chart chartWithoutIds(
      String id, Sentence finding, Plot plot, String method, String warning) {
    plot.colourAs(Palette.of(data));
    String conditions =
        join(
            records(data.table().rows(), true),
            host(
                network()
                    .of(data.timelines().stream().anyMatch(load -> load.linkDelay() != null))));
    List<String> footer =
        List.of(
            method + " Conditions: " + conditions + ".", data.conditions().standing().citation());
    return new Chart(id, finding, "", warning, footer, plot);
  }

  /**
   * Says which figures are pooled, such as {@code "p98 and p99: pooled over 6600 operations. "}. It
   * is empty if none is.
   */
  private String pooling(List<CitedFigure> figures) {
    Stream<String> names =
        figures.stream()
            .filter(one -> data.figures().pooling(List.of(one)).isPresent())
            .map(
                one ->
                    one.id()
                        .metric()
                        .replaceFirst("append\\.response\\.|^LatencyByReplicas\\.", ""));
    return data.figures()
        .pooling(figures)
        .map(words -> Sentence.names(names) + ": " + words + ". ")
        .orElse("");
  }
}

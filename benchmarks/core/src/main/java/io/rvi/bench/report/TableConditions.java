package io.rvi.bench.report;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.SettingWords;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.Metric.Kind;
import io.rvi.spi.ParityItem;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the conditions under which a table's figures were measured: the machine, the settings
 * and the backends. A note names only the backends that have a cell which it explains.
 */
record TableConditions(ReportData data, Summary summary) {
  /**
   * Describes the settings that applied to all backends, followed by the settings specific to each
   * backend.
   */
  String settings() {
    ConditionsText text = new ConditionsText(data);
    SettingPhrases phrases = new SettingPhrases(recorded(), data.backends());
    String shared =
        ConditionsText.join(
            text.ofRun(summary.readings().isEmpty() ? data.figures().all() : summary.figures()),
            data.cells().stream().anyMatch(cell -> cell.topology() == Topology.EMBEDDED)
                ? "all nodes in one JVM"
                : "",
            isInOneJvm() || !summary.showsInternals() ? "" : collector(),
            text.simulatedCrashes(),
            isOnOneHost() && summary.shows(ChartKind.DEPLOYMENT_LATENCY) ? "simulated zones" : "",
            statesDetection() ? text.detection() : "",
            summary.shows(ChartKind.DETECTION) ? "except where stated" : "",
            failureLoad(),
            hasLoads() && !text.workload().isEmpty() ? "load with " + text.workload() : "",
            String.join(", ", phrases.shared()),
            data.differences());
    Stream<String> own =
        Groups.by(data.backends(), phrases::of).stream()
            .filter(alike -> !phrases.of(alike.get(0)).isEmpty())
            .map(
                alike ->
                    ("Set for " + Sentence.names(alike.stream()) + ": ")
                        + (String.join(", ", phrases.of(alike.get(0))) + "."));
    return sentences(Stream.concat(Stream.of("Conditions: " + shared + "."), own));
  }

  /** Kafka's own timers are listed as they were set, and a time derived from them would confuse. */
  private boolean statesDetection() {
    return (hasFailures() || summary.shows(ChartKind.SLOW_FOLLOWER))
        && (data.cells().isEmpty()
            || !data.cells().stream().allMatch(SettingWords::hasKafkasTimers));
  }

  private boolean hasJmhSettings() {
    return recorded().text("jmh.settings").filter(text -> !text.isEmpty()).isPresent();
  }

  /** The footnote on uncitable times already says if the nodes shared a JVM. */
  private boolean isInOneJvm() {
    return data.cells().stream().anyMatch(cell -> cell.topology() == Topology.EMBEDDED)
        || recorded().measuresLatencyInOneJvm();
  }

  private String collector() {
    boolean hasJvms = data.cells().stream().anyMatch(cell -> !cell.has(Cell.Trait.NATIVE));
    return data.rules().shortensPauses() && hasJvms && hasLoads() ? "G1 for latencies" : "";
  }

  private boolean hasLoads() {
    return data.figures().all().stream()
        .anyMatch(
            one -> one.value() != null && data.meanings().basis(one).has(Basis.Trait.UNDER_LOAD));
  }

  /**
   * Describes the load during failure trials, because it limits the precision of a measured stall
   * and the table's rows do not state it.
   */
  private String failureLoad() {
    String loads =
        summary.readings().stream()
            .filter(one -> !one.metric().namesLoad && !one.figure().id().experiment().equals("jmh"))
            .map(one -> data.meanings().basis(one.figure()))
            .filter(basis -> !basis.has(Basis.Trait.SPEED) && !basis.has(Basis.Trait.UNDER_LOAD))
            .filter(basis -> !basis.load().isEmpty())
            .map(Basis::load)
            .distinct()
            .collect(Collectors.joining(" or "));
    return loads.isEmpty() || data.cells().isEmpty() ? "" : loads + " during failures";
  }

  /**
   * Describes the differences that a reader must know about before comparing the table's columns.
   */
  String differences() {
    return sentences(
        Stream.of(
            ratios(),
            machine(),
            serverJvm(),
            minInSync(),
            windows(),
            backgroundFsync(),
            products(),
            services(),
            zones()));
  }

  /** Returns the backends that have such a cell in the table. */
  private List<String> backends(Predicate<Reading> isWanted) {
    return summary.readings().stream()
        .filter(isWanted)
        .map(one -> one.design().backend())
        .distinct()
        .toList();
  }

  /** A table of an experiment's own has no readings, and stands for all backends. */
  private List<String> backends() {
    return summary.readings().isEmpty() ? data.backends() : backends(any -> true);
  }

  private static boolean isLatency(Reading one) {
    return one.metric().kind == Kind.LATENCY
        || one.metric().kind == Kind.QUEUED_LATENCY
        || one.metric().topics.contains(ChartKind.DEPLOYMENT_PAUSES);
  }

  private static boolean isStall(Reading one) {
    return one.metric().kind == Kind.STALL
        || Stream.of(ChartKind.DEPLOYMENT_ZONE_LOSS, ChartKind.DEPLOYMENT_NODE_KILL)
            .anyMatch(one.metric().topics::contains);
  }

  private String ratios() {
    List<Design> designs = summary.readings().stream().map(Reading::design).toList();
    List<Boolean> areAlike =
        summary.readings().stream()
            .filter(one -> one.metric().kind == Kind.RATIO)
            .map(this::comparesOneFlush)
            .toList();
    if (!Design.varies(designs, Design::flush) || !areAlike.contains(true)) {
      return "";
    }
    return "A ratio compares designs with the same fsync setting"
        + (areAlike.contains(false) ? ", unless its row names another." : ".");
  }

  private boolean comparesOneFlush(Reading ratio) {
    List<String> compared = data.meanings().basis(ratio.figure()).context().against();
    return data.cells().stream()
        .filter(cell -> compared.contains(cell.name()))
        .allMatch(cell -> cell.flush() == ratio.design().flush());
  }

  private boolean isOnOneHost() {
    return data.conditions().environment().nodes() == RecordedEnvironment.Nodes.LOCAL;
  }

  private String machine() {
    List<Design> loaded =
        summary.readings().stream()
            .filter(one -> one.metric().kind == Kind.LATENCY)
            .map(Reading::design)
            .toList();
    boolean isSimulated = recorded().fsyncDelay().isPresent();
    return sentences(
        Stream.of(
            isOnOneHost()
                    && !isInOneJvm()
                    && Groups.by(loaded, Design::backend).stream()
                        .anyMatch(own -> Design.varies(own, Design::replicas))
                ? "More replicas are slower partly because they share CPUs."
                : "",
            isSimulated && loaded.stream().anyMatch(one -> one.flush() != Flush.NONE)
                ? "Latencies with fsync follow from the delays chosen for the disk."
                : ""));
  }

  private String serverJvm() {
    return about(
        backends(one -> data.meanings().basis(one.figure()).conditions().contains(Basis.SERVER_JVM))
            .stream(),
        "Latencies of %s leave out GC pauses, because each backend's nodes shared one"
            + " JVM, whose pauses stop all replicas at once.");
  }

  private String backgroundFsync() {
    return data.parity(ParityItem.UNAWAITED_FSYNC)
        .flatMap(row -> row.differingAmong(backends(one -> one.design().flush() == Flush.NONE)))
        .map(row -> "Background fsync is " + row.withExceptions() + ".")
        .orElse("");
  }

  private String minInSync() {
    List<Design> designs =
        summary.readings().stream().map(Reading::design).filter(Design::waitsForAll).toList();
    Map<String, String> byBackend = new TreeMap<>();
    for (List<Design> own : Groups.by(designs, Design::backend)) {
      byBackend.put(
          own.get(0).backend(),
          own.stream()
              .map(Design::minInSync)
              .distinct()
              .sorted()
              .map(String::valueOf)
              .collect(Collectors.joining(" or ")));
    }
    boolean hasLoneCopies =
        summary.shows(ChartKind.TOLERANCE)
            && designs.stream().anyMatch(one -> one.minInSync() == 1);
    return sentences(
        Stream.of(
            Set.copyOf(byBackend.values()).size() > 1
                ? byBackend.entrySet().stream()
                    .map(one -> one.getKey() + " " + one.getValue())
                    .collect(Collectors.joining(", ", "Min ISR differs: ", "."))
                : "",
            hasLoneCopies ? "Min ISR 1 allows a single copy." : ""));
  }

  private boolean canQueue() {
    return summary.shows(Kind.QUEUED_LATENCY)
        || (summary.shows(Kind.LATENCY) && recorded().linkDelay().isPresent());
  }

  /** Under an ordinary load, the limits on messages in flight are among rvi's internals. */
  private boolean statesWindows() {
    return summary.shows(Kind.QUEUED_LATENCY)
        || (summary.showsInternals()
            && (canQueue() || summary.shows(ChartKind.THROUGHPUT_BY_REPLICAS)));
  }

  /** Describes the limits on messages in flight, which determine latency once requests queue. */
  private String windows() {
    boolean isPipelined =
        ofKafka(ParityItem.IN_FLIGHT.key()).filter(limit -> !limit.equals("1")).isPresent();
    return sentences(
        Stream.of(
            data.parity(ParityItem.REPLICATION_WINDOW)
                .flatMap(row -> row.differingAmong(backends()))
                .filter(row -> statesWindows())
                .map(
                    row ->
                        "Messages in flight per follower differ: "
                            + row.values().replaceAll("\\w+ not stated, |, \\w+ not stated", "")
                            + ".")
                .orElse(""),
            canQueue() && isPipelined && backends(TableConditions::isLatency).contains("kafka")
                ? "On slow links or at high rates, Kafka's latency includes one producer's queue."
                : ""));
  }

  /**
   * Describes the settings that rvi changes in third-party products, even if the user sets nothing.
   */
  private String products() {
    List<String> products = having(Cell.Trait.EXTERNAL).toList();
    List<String> stalled = backends(TableConditions::isStall);

    boolean hasPlainRatis =
        backends().containsAll(List.of("raft", "ratis"))
            && !hasJmhSettings()
            && new SettingPhrases(recorded(), data.backends()).of("ratis").isEmpty();
    List<ParityRow> limits =
        data.parity().stream()
            .filter(row -> row.isProductsLimit() && decides(row))
            .flatMap(row -> row.differingAmong(backends()).stream())
            .toList();
    Predicate<ParityRow> isPlacement = row -> row.key().equals(ParityItem.LEADER_PLACEMENT.key());
    String unmatched =
        limits.stream()
            .filter(isPlacement.negate())
            .map(row -> name(row) + " " + row.withExceptions())
            .collect(Collectors.joining(", "));
    return sentences(
        Stream.of(
            backends(TableConditions::isLatency).contains("kafka")
                ? "Kafka ran with "
                    + ConditionsText.join(
                        ofKafka(ParityItem.LINGER.key()).map(time -> "linger " + time).orElse(""),
                        ofKafka(ParityItem.IN_FLIGHT.key())
                            .filter(any -> !isSet(ParityItem.IN_FLIGHT))
                            .map(
                                limit ->
                                    limit
                                        + (limit.equals("1") ? " request" : " requests")
                                        + " in flight")
                            .orElse(""),
                        ofKafka("collector").orElse("").contains("SerialGC")
                            ? "the serial collector"
                            : "")
                    + "."
                : "",
            hasPlainRatis ? "ratis has mostly default settings, whereas raft has tuned ones." : "",
            timeouts(products.stream().filter(stalled::contains).toList()),
            limits.stream().anyMatch(isPlacement)
                ? about(products.stream(), "Leaders of %s may be unbalanced.")
                : "",
            unmatched.isEmpty() ? "" : "Settings differ: " + unmatched + ".",
            about(
                having(Cell.Trait.NOTICES_KILLS).filter(any -> hasFailures()),
                "%s can notice a kill at once."),
            about(
                having(Cell.Trait.FIXED_DETECTION)
                    .filter(any -> hasFailures() || summary.shows(ChartKind.SLOW_FOLLOWER)),
                "Timers are fixed in %s.")));
  }

  private static String name(ParityRow row) {
    return row.key().equals(ParityItem.IN_FLIGHT.key()) ? "requests in flight" : row.key();
  }

  /** Whether the run's conditions state this setting, because the run itself set it. */
  private boolean isSet(ParityItem item) {
    return recorded().value(item.key()).filter(RecordedSettings.Value::isSet).isPresent();
  }

  private String timeouts(List<String> products) {
    List<String> restored =
        data.cells().stream()
            .filter(SettingWords::hasKafkasTimers)
            .map(Cell::backend)
            .filter(products::contains)
            .toList();
    return sentences(
        Stream.of(
            about(
                restored.stream(),
                "The session, heartbeat, lag and request timeouts of %s are Kafka's defaults."),
            about(
                products.stream()
                    .filter(name -> !data.has(name, Cell.Trait.FIXED_DETECTION))
                    .filter(name -> !restored.contains(name)),
                "Unlisted timeouts of %s match the failure detection, not the defaults.")));
  }

  /**
   * Whether a difference between the backends in this setting can determine a figure and is not
   * already stated elsewhere. The limit on disk stalls never counts, because no table involves a
   * stalled disk. Leader placement does not count if the workload has one partition, one producer
   * and no consumer.
   */
  private boolean decides(ParityRow row) {
    Set<ParityItem> others =
        EnumSet.of(ParityItem.FLUSH, ParityItem.FAILURE_DETECTION, ParityItem.STALL_MAX);
    if (new ConditionsText(data).workload().isEmpty()) {
      others.addAll(List.of(ParityItem.LEADER_PLACEMENT, ParityItem.LEADER_BALANCE));
    }
    return Stream.of(ParityItem.values())
        .anyMatch(item -> item.key().equals(row.key()) && !others.contains(item));
  }

  private boolean hasFailures() {
    return summary.readings().isEmpty()
        || summary.readings().stream()
            .map(one -> data.meanings().basis(one.figure()))
            .anyMatch(one -> !one.has(Basis.Trait.SPEED) && !one.has(Basis.Trait.UNDER_LOAD));
  }

  private String services() {
    boolean isColocated =
        recorded().text("colocatedReplicas").filter(one -> !one.equals("none")).isPresent();
    String kept =
        isColocated || summary.shows(ChartKind.DEPENDENCY, ChartKind.DEPLOYMENT_ZONE_LOSS)
            ? " unless stated"
            : "";
    String services =
        Sentence.names(
            backends().stream().map(data::service).filter(name -> !name.isEmpty()).sorted());
    return services.isEmpty()
        ? ""
        : "Replicas exclude "
            + (backends().contains("zookeeper") ? "separate " : "")
            + services
            + (hasFailures() ? ", which stayed up" + kept : "")
            + ".";
  }

  private String zones() {
    if (!summary.shows(ChartKind.DEPLOYMENT_ZONE_LOSS)) {
      return "";
    }
    boolean lostOneNode =
        data.cells().stream().anyMatch(cell -> !data.rules().losesWholeZone(cell.replicas()));
    return sentences(
        Stream.of(
            coordinatorsInZoneLoss(),
            data.rules().separatesDeploymentFailures()
                    && data.cells().stream().noneMatch(cell -> cell.topology() == Topology.EMBEDDED)
                ? "Failure trials ran without the optimizing compiler."
                : "",
            lostOneNode
                ? "Each node had a zone of its own, so a zone loss took only one replica."
                : ""));
  }

  private String coordinatorsInZoneLoss() {
    List<String> coordinated =
        backends(one -> one.metric().topics.contains(ChartKind.DEPLOYMENT_ZONE_LOSS)).stream()
            .filter(name -> !data.service(name).isEmpty())
            .toList();
    boolean ownsZooKeeper = recorded().text("zookeeper").orElse("own").equals("own");
    Predicate<String> isHit = name -> ownsZooKeeper && !data.has(name, Cell.Trait.CONTROLLERS);
    String effects =
        Stream.of(
                about(coordinated.stream().filter(isHit), "pauses %s's ZooKeeper there"),
                about(coordinated.stream().filter(isHit.negate()), "spares %s's coordinators"))
            .filter(effect -> !effect.isEmpty())
            .collect(Collectors.joining(", but "));
    return effects.isEmpty() ? "" : "A zone loss " + effects + ".";
  }

  /**
   * Describes each backend's implementation, such as {@code raft is Ratis 3.3.0, modified by rvi,
   * on gRPC}.
   */
  String implementations() {
    return sentences(
        data.backends().stream()
            .map(data.runConditions()::system)
            .filter(system -> !system.implementation().isEmpty())
            .map(system -> system.backend() + " is " + system.implementation() + "."));
  }

  private RecordedSettings recorded() {
    return data.conditions().settings();
  }

  private Optional<String> ofKafka(String key) {
    return data.conditions().parity().stated(key, "kafka");
  }

  private Stream<String> having(Cell.Trait trait) {
    return backends().stream().filter(name -> data.has(name, trait));
  }

  private static String about(Stream<String> backends, String sentence) {
    String names = Sentence.names(backends);
    return names.isEmpty() ? "" : sentence.replace("%s", names);
  }

  /** Joins the sentences that are not empty into one paragraph. */
  static String sentences(Stream<String> all) {
    return all.filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
  }
}

package io.rvi.bench.review;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.report.Subject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The sources (result bundles) of a review, with the preferred ones first. */
final class Library {
  /**
   * Orders sources by {@code Source.rank}, which prefers the valid runs of the review's reader, and
   * then the runs published with rvi. Among sources of equal rank, the run that measured more
   * backends side by side comes first.
   */
  private static final Comparator<Source> PREFERRED =
      Comparator.comparingInt(Source::rank)
          .thenComparingLong(
              source ->
                  -source.data().cells().stream()
                      .filter(Library::isCompared)
                      .map(Cell::backend)
                      .distinct()
                      .count());

  final List<Source> sources;
  final List<MeasuredNetwork> networks;
  final List<MeasuredNetwork> sweeps;
  final List<Loss> losses;
  final List<ExistingCluster> existing;

  /**
   * Caches the latencies that may be quoted, because the HTML page looks up the same cluster size
   * for many different requirements.
   */
  final Map<List<Object>, List<Nearest.Latency>> latencies = new HashMap<>();

  private final Map<List<Object>, List<MeasuredNetwork>> byDistance = new HashMap<>();

  /**
   * Sorts the sources by preference. Equally good sources keep their given order, which should be
   * newest first.
   */
  Library(List<Source> given) {
    sources = given.stream().sorted(PREFERRED).toList();
    networks = sources.stream().flatMap(source -> MeasuredNetwork.of(source).stream()).toList();
    sweeps = sweepCandidates().flatMap(MeasuredNetwork::ofSweep).toList();
    existing = ExistingCluster.of(sources);
    losses = sources.stream().flatMap(source -> Loss.of(source).stream()).toList();
  }

  /**
   * Returns the sources whose rate sweeps may be shown. A published sweep in memory only isolates
   * the disk's stalls, and resembles nobody's cluster.
   */
  Stream<Source> sweepCandidates() {
    return sources.stream().filter(source -> !(source.isPublished() && source.hasDataInMemory()));
  }

  /** Whether a cell is evidence for one of the two protocols. */
  static boolean isCompared(Cell cell) {
    return Family.RAFT.includes(cell) || Family.ISR.includes(cell);
  }

  /**
   * Returns how far a cell is from the usual setup, which is three replicas with acknowledgement by
   * a majority. The usual setup gives 0.
   */
  static int oddity(Cell cell) {
    boolean isMajority =
        Replication.of(cell) == Replication.MAJORITY || cell.minInSync() == cell.replicas() / 2 + 1;
    return 2 * Math.abs(cell.replicas() - 3) + (isMajority ? 0 : 1);
  }

  Stream<MeasuredFigure> read(Subject subject, String metric) {
    return sources.stream().flatMap(source -> source.read(subject, metric).stream());
  }

  /**
   * Returns the same figure as {@code beside} from a published run that measured only Kafka. Such a
   * run repeats the distances of another published run, in which Kafka used its default producer
   * settings. It is used only if both runs had the same links, disk and load, and always as a run
   * of its own.
   */
  Optional<MeasuredFigure> ofKafkaAlone(MeasuredFigure beside) {
    FigureId id = beside.figure().id();
    return read(Subject.ROUND_TRIPS, id.metric())
        .filter(one -> one.figure().id().experiment().equals(id.experiment()))
        .filter(one -> one.source().isPublished() && beside.source().isPublished())
        .filter(one -> one.hasValue() && !one.source().equals(beside.source()))
        .filter(one -> one.source().data().cells().stream().allMatch(Family.ISR::isProduct))
        .filter(one -> one.source().hasSetupOf(beside.source()))
        .filter(one -> one.cell().recordBytes() == beside.cell().recordBytes())
        .findFirst();
  }

  /**
   * Returns a network on which rvi's own backends were measured with several replica counts and a
   * real disk. Among the runs of the best rank, it chooses the one with the most replica counts,
   * and then the shortest round trip, because a long one hides what each replica costs.
   */
  Optional<MeasuredNetwork> byReplicas() {
    return networks.stream()
        .filter(network -> !network.source().hasSimulatedDisk() && replicaCounts(network) > 1)
        .min(
            Comparator.comparingInt((MeasuredNetwork network) -> network.source().rank())
                .thenComparingLong(network -> -replicaCounts(network))
                .thenComparingDouble(MeasuredNetwork::roundTripMs));
  }

  private static long replicaCounts(MeasuredNetwork network) {
    return network.read("p50").stream()
        .filter(one -> one.hasValue() && Family.isOwn(one.cell()))
        .map(one -> one.cell().replicas())
        .distinct()
        .count();
  }

  /** Returns the measured numbers of replica crashes after which writes resumed. */
  Stream<MeasuredFigure> crashes() {
    return counts("writes-resume.measured", "FailuresTolerated.writesResumeAfter");
  }

  /**
   * Like {@link #crashes}, for trials in which the coordinators, such as ZooKeeper servers, crashed
   * together with the replicas.
   */
  Stream<MeasuredFigure> machineCrashes() {
    return read(Subject.FAILURE_COUNTS, "colocated.writes-resume.measured");
  }

  Stream<MeasuredFigure> diskLosses() {
    return counts("permanent-loss.measured", "FailuresTolerated.permanentLoss");
  }

  private Stream<MeasuredFigure> counts(String metric, String score) {
    return sources.stream()
        .flatMap(
            source ->
                Stream.concat(
                    source.read(Subject.FAILURE_COUNTS, metric).stream(),
                    source.readJmhCount(score).stream()));
  }

  /**
   * Returns the networks, with those most similar to the reader's network first. Published runs
   * without fsync come last, because they lack the recommended Raft design, and the times of both
   * protocols should come from one run. A run that simulates the reader's disk is preferred to a
   * run on other people's real disks.
   */
  List<MeasuredNetwork> nearest(Requirements wanted) {
    return byDistance.computeIfAbsent(
        List.of(wanted.roundTripMs(), wanted.fsyncMs(), wanted.isZoned()),
        absent ->
            networks.stream()
                .filter(one -> one.suitsDisk(wanted))
                .sorted(
                    Comparator.comparing(Library::isOneSided)
                        .thenComparingDouble(one -> one.distance(wanted))
                        .thenComparing(one -> !one.source().decides())
                        .thenComparing(one -> !one.source().hasSimulatedDisk()))
                .toList());
  }

  private static boolean isOneSided(MeasuredNetwork network) {
    return network.source().isPublished()
        && network.read("p50").stream().map(MeasuredFigure::cell).noneMatch(Family::syncs);
  }

  /**
   * Says what each backend's name stands for. Transports belong to single runs, and are left out.
   */
  Stream<String> products(Stream<String> backends) {
    return backends.flatMap(
        backend ->
            sources.stream()
                .map(source -> source.system(backend).product())
                .filter(product -> !product.isEmpty())
                .distinct()
                .reduce((one, other) -> one + " or " + other)
                .map(products -> Words.backend(backend) + " is " + products + ".")
                .stream());
  }

  /** Returns the name of the experiment that measures a subject. It is the same for all sources. */
  String experiment(Subject subject) {
    return sources.get(0).experiment(subject);
  }

  /** The text that {@code rvi cite} prints for a figure of one of the sources. */
  String citation(ResultId id) {
    Source source =
        sources.stream()
            .filter(one -> one.key().equals("rvi:" + id.bundle()))
            .findFirst()
            .orElseThrow();
    CitedFigure stored = source.data().figures().find(id.figure()).orElseThrow();
    return source.details().citation(source.details().shown(stored));
  }
}

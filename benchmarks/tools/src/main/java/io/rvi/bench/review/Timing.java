package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.Subject;
import io.rvi.bench.review.Limit.Measured;
import io.rvi.bench.review.Limit.Status;
import io.rvi.bench.review.Limit.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines the p99 latency and the stall time of a cluster sizing, and whether they meet the
 * reader's limits. Only physical bounds, failure detection timers and the reader's own sound runs
 * can decide that. Other measurements are only shown, along with their conditions.
 *
 * <p>These rules apply to a time measured in the reader's own run:
 *
 * <ul>
 *   <li>A time with a warning mark decides nothing. A time meets a limit only if it comes from five
 *       or more repetitions or trials. A p99 pooled over repetitions cannot rule out a design. If
 *       the reader's runs disagree, the review shows both results.
 *   <li>A time meets a limit only if the reader's round trip and fsync time are at most 1.25 times
 *       those of the run. It rules out a design only if the run's round trip and fsync time are at
 *       most 1.25 times those of the reader. Faster hardware therefore never gets a worse verdict.
 *       For a p99, both conditions also apply to the rate and the record size.
 *   <li>The stall that counts is the longest of all trials. It rules out a design only if the run
 *       already used the shortest practical timer. Otherwise, the review suggests a shorter timer.
 *       A stall limit below four times the shortest practical timer always rules out the design,
 *       because a failover is expected to take that long. If the cluster must survive a zone loss,
 *       only a zone trial can meet the limit.
 *   <li>A run on a simulated disk decides only a p99, and only if the reader has such a disk.
 *   <li>If a run measured both Kafka and rvi's ISR, Kafka's time decides.
 * </ul>
 *
 * <p>With two zones, a Raft leader in the zone that holds a majority commits without a round trip
 * between the zones. In that case, if the reader gives {@code --round-trip}, no measured p99 can
 * rule out Raft.
 */
record Timing(Library library, Sizing sizing, Requirements wanted) {
  private static final String EXCEEDED =
      "The quoted latency is above the p99 limit, but decides nothing.";

  Nearest nearest() {
    return new Nearest(library, sizing, wanted);
  }

  TimerAdvice timers() {
    return new TimerAdvice(
        wanted.remoteWriteMs(sizing),
        stallNetworks().flatMap(this::ownStalls).filter(Measured::canReject).toList(),
        nearest().anyStall().map(this::longest),
        nearest().isStallApart());
  }

  Times times() {
    double writeMs = wanted.writeMs(sizing);
    Map<Double, Verdict> p99 = new HashMap<>();
    p99.put(0.0, Verdict.missed(Sentence.of("no p99 can be below " + Words.ms(writeMs) + ".")));
    // This verdict needs no reason text, because the conclusion already says that an undecided
    // limit is not confirmed.
    p99.put(writeMs, Verdict.open(""));
    nearest()
        .leastQuotedMs()
        .filter(ms -> ms > writeMs)
        .ifPresent(
            ms -> {
              p99.put(writeMs, Verdict.open(EXCEEDED));
              p99.put(ms, Verdict.open(""));
            });
    TimerAdvice timers = timers();
    return new Times(
        new Sentence()
            .strong(Family.of(sizing).title + ":")
            .append(Sentence.of(wanted.leastWrite(sizing)).between(" ", ""))
            .say(" ")
            .append(nearest().sentence())
            .append(Sentence.of(missingWithFsync()).between(" ", "")),
        Limit.of(p99, ownNetworks().flatMap(this::ownLatencies).toList()),
        Limit.of(
            timers.verdicts(sizing, wanted.survival().losesZone()),
            stallNetworks().flatMap(this::ownStalls).toList(),
            timers.shortestMs()));
  }

  /** Says which times of a design with fsync Kafka lacks. A run of another kind supplies none. */
  private String missingWithFsync() {
    List<Cell> ofKafka =
        library.sources.stream()
            .flatMap(source -> source.data().cells().stream())
            .filter(Family.ISR::isProduct)
            .filter(wanted.candidates()::includes)
            .toList();
    if (Family.of(sizing) != Family.ISR || !sizing.fsync() || ofKafka.isEmpty()) {
      return "";
    }
    if (ofKafka.stream().noneMatch(Family::syncs)) {
      return "Kafka ran only without fsync.";
    }
    List<String> missing = new ArrayList<>();
    if (!nearest().hasLatencyOfProduct()) {
      missing.add("latency on a similar system");
    }
    if (!nearest().hasStallOfProduct()) {
      missing.add(wanted.survival().losesZone() ? "stall in a zone loss" : "stall after a crash");
    }
    return missing.isEmpty()
        ? ""
        : "With fsync, no run gives Kafka's " + String.join(" or its ", missing) + ".";
  }

  /**
   * Whether the reader's own runs say all that a simulation could. An undecided limit stays so if
   * the quoted p99 already had the reader's size, load and delays.
   */
  boolean needsNoSimulation() {
    Optional<Nearest.Latency> own =
        nearest().latency().filter(one -> one.time().source().decides());
    return times()
        .p99()
        .at(wanted.p99Ms())
        .map(verdict -> verdict.status() != Status.OPEN || own.filter(this::isAsAsked).isPresent())
        .orElse(own.isPresent());
  }

  private boolean isAsAsked(Nearest.Latency latency) {
    MeasuredNetwork network = latency.network();
    Requirements system = wanted.forWrites(sizing);
    return !latency.isMedian()
        && Family.hasSize(latency.time().cell(), sizing)
        && network.hasTailsOf(wanted)
        && network.canAdmit(system, sizing.fsync())
        && network.canReject(system, sizing.fsync())
        && wanted.load().covers(network.loadOf(latency.time()));
  }

  /** Whether a run measured a time that can show that some limit is met or missed. */
  boolean uses(Source source) {
    return Stream.concat(
            ownNetworks().filter(one -> one.source().equals(source)).flatMap(this::ownLatencies),
            stallNetworks().filter(one -> one.source().equals(source)).flatMap(this::ownStalls))
        .anyMatch(one -> one.canAdmit() || one.canReject());
  }

  /**
   * Returns the longest stall of the same cell and experiment. A stall that never ended counts as
   * the longest.
   */
  private MeasuredFigure longest(MeasuredFigure stall) {
    return Stream.of(Failure.values())
        .filter(failure -> wanted.survival().losesZone() || failure != Failure.ZONE)
        .flatMap(failure -> stall.sibling(failure.longestStall).stream())
        .filter(MeasuredFigure::hasValue)
        .max(
            Comparator.comparing((MeasuredFigure one) -> one.figure().atLeast())
                .thenComparingDouble(one -> Figures.value(one.figure())))
        .orElse(stall);
  }

  private static Sentence withTimer(MeasuredFigure stall) {
    return stall
        .cite()
        .append(Sentence.of(stall.detection()).between(" with ", ""))
        .say(Family.ISR.isProduct(stall.cell()) ? " (" + Words.CONTROLLERS_UP + ")" : "");
  }

  private Stream<Measured> ownLatencies(MeasuredNetwork network) {
    return network
        .atRatesFor(wanted.load())
        .filter(links -> links.suitsDisk(wanted) && links.hasTailsOf(wanted))
        .flatMap(links -> own(links.sustained("p99")).flatMap(p99 -> ownLoad(links, p99)));
  }

  /** Converts a load's p99 and its median to evidence. */
  private Stream<Measured> ownLoad(MeasuredNetwork network, MeasuredFigure p99) {
    Measured tail = Measured.p99(p99.source(), p99.figure(), had("a p99", network, p99));
    Stream<Measured> median =
        p99.sibling(network.prefix() + "p50").filter(MeasuredFigure::hasValue).stream()
            .map(one -> Measured.median(one.source(), one.figure(), had("a median", network, one)));
    return Stream.concat(Stream.of(tail), median).map(time -> forReader(network, p99, time));
  }

  private Sentence had(String percentile, MeasuredNetwork network, MeasuredFigure time) {
    return inRun(
        time,
        " had " + percentile + " of ",
        time.atRate().append(Sentence.of(network.simulated()).between(" on a simulated ", "")));
  }

  /**
   * Limits a time of a load to what it says about the reader's system. It cannot rule out a design
   * whose leader can skip the round trip, because the run's commits needed that round trip.
   */
  private Measured forReader(MeasuredNetwork network, MeasuredFigure p99, Measured time) {
    boolean isPossible = Figures.value(p99.figure()) >= wanted.writeMs(sizing);
    Load run = network.loadOf(p99);
    return on(network, wanted.forWrites(sizing), time)
        .onlyIf(
            isPossible && wanted.load().isCoveredBy(run),
            wanted.load().covers(run) && !wanted.canSkipRoundTrip(sizing));
  }

  private Stream<MeasuredNetwork> ownNetworks() {
    // Without a load, a sweep's highest rate would rule out every design.
    return Stream.concat(
            library.networks.stream(),
            library.sweeps.stream().filter(any -> wanted.load().isGiven()))
        .filter(one -> one.source().decides());
  }

  private Stream<MeasuredNetwork> stallNetworks() {
    return Stream.concat(
            ownNetworks().filter(one -> one.subject() == Subject.ZONES),
            library.sources.stream().filter(Source::decides).map(MeasuredNetwork::ofCrashes))
        .filter(one -> !one.source().hasSimulatedDisk());
  }

  /**
   * Converts the stalls from the reader's own run to evidence. A crash is milder than a zone loss,
   * so a crash trial cannot meet a limit that must also hold for a zone loss.
   */
  private Stream<Measured> ownStalls(MeasuredNetwork network) {
    boolean isZones = network.subject() == Subject.ZONES;
    ZoneLoss required = wanted.survival().zoneLoss();
    return own(network
            .source()
            .read(network.subject(), isZones ? "node-kill.worst" : "leader-kill.max"))
        .map(
            kill -> {
              Optional<MeasuredFigure> other =
                  kill.sibling(isZones ? "zone-loss.worst" : "follower-kill.max")
                      .filter(MeasuredFigure::hasValue);
              MeasuredFigure longest = longest(kill);
              boolean isHardEnough =
                  required == ZoneLoss.NONE
                      || (required == ZoneLoss.ZONE && isZones && kill.lostWholeZone());
              Sentence words = inRun(kill, " stalled for up to ", withTimer(longest));
              return on(
                      network,
                      wanted.forFailovers(sizing),
                      Measured.stall(kill.source(), longest.figure(), words, kill.detectionMs()))
                  .onlyIf(other.isPresent() && isHardEnough, true);
            });
  }

  /**
   * Selects the readings that match the sizing and may therefore decide a limit. If a run measured
   * both Kafka and rvi's ISR, only Kafka's readings are returned.
   */
  private Stream<MeasuredFigure> own(List<MeasuredFigure> readings) {
    List<MeasuredFigure> all =
        readings.stream()
            .filter(MeasuredFigure::hasValue)
            .filter(one -> wanted.candidates().includes(one.cell()))
            .filter(
                one ->
                    Family.hasSize(one.cell(), sizing)
                        && Family.syncs(one.cell()) == sizing.fsync())
            .toList();
    List<MeasuredFigure> product =
        all.stream().filter(one -> Family.of(sizing).isProduct(one.cell())).toList();
    return (product.isEmpty() ? all : product).stream();
  }

  private Measured on(MeasuredNetwork network, Requirements system, Measured time) {
    return time.onlyIf(
        network.canAdmit(system, sizing.fsync()), network.canReject(system, sizing.fsync()));
  }

  private Sentence inRun(MeasuredFigure reading, String verb, Sentence time) {
    String caution = Family.of(sizing).isProduct(reading.cell()) ? "" : " (Kafka may differ)";
    return time.between(Words.system(reading) + verb, " in " + reading.source().key() + caution);
  }
}

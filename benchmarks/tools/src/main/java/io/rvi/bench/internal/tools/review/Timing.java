package io.rvi.bench.internal.tools.review;

import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.tools.review.Limit.Measured;
import io.rvi.bench.internal.tools.review.Limit.Verdict;
import io.rvi.bench.model.internal.Sizing;
import io.rvi.bench.model.internal.Survival.ZoneLoss;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the times of a sizing. Only physical bounds, timers and the reader's own VALID runs decide
 * a limit. Other measurements are shown with their conditions.
 */
record Timing(Library library, Sizing sizing, Requirements wanted) {
  /** A follower syncs between receiving a record and acknowledging it. */
  private double writeMs() {
    return BigDecimal.valueOf(sizing.replicas() > 1 ? wanted.roundTripMs() : 0)
        .add(BigDecimal.valueOf(sizing.fsync() ? wanted.fsyncMs() : 0))
        .doubleValue();
  }

  Timers timers() {
    return new Timers(
        writeMs(), stallNetworks().flatMap(this::ownStalls).filter(Measured::canReject).toList());
  }

  Times times() {
    double writeMs = writeMs();
    String bound = "every write waits at least " + Words.ms(writeMs);
    Map<Double, Verdict> p99 = new HashMap<>();
    p99.put(0.0, Verdict.missed(Sentence.of(bound + ".")));
    p99.put(
        writeMs,
        Verdict.open("The p99 limit is unconfirmed" + (writeMs == 0 ? "." : "; " + bound + ".")));
    Sentence nearest =
        library.nearestLatencies.computeIfAbsent(
            List.of(sizing, wanted.roundTripMs(), wanted.fsyncMs(), wanted.isZoned()),
            absent -> nearest());
    return new Times(
        new Sentence().strong(Family.of(sizing).title + ":").say(" ").append(nearest),
        Limit.of(p99, ownNetworks().flatMap(this::ownLatencies).toList()),
        Limit.of(
            timers().verdicts(sizing, wanted.survival().losesZone(), nearestStall()),
            stallNetworks().flatMap(this::ownStalls).toList(),
            timers().shortestMs()));
  }

  /** Whether a run has a time that can decide some limit. */
  boolean uses(Source source) {
    return Stream.concat(
            ownNetworks().filter(one -> one.source().equals(source)).flatMap(this::ownLatencies),
            stallNetworks().filter(one -> one.source().equals(source)).flatMap(this::ownStalls))
        .anyMatch(one -> one.canAdmit() || one.canReject());
  }

  /**
   * The network matters more than the flush class, because the two protocols stand side by side.
   */
  private Sentence nearest() {
    Sentence text = Sentence.of("No run has its p99.");
    double distance = Double.POSITIVE_INFINITY;
    for (Network network : library.nearest(wanted)) {
      Optional<Reading> same = closest(network.read("p99"), sizing.fsync());
      if (same.isPresent() && network.distance(wanted) <= distance) {
        return describe(network, same.get());
      }
      Optional<Reading> other = closest(network.read("p99"), !sizing.fsync());
      if (other.isPresent() && network.distance(wanted) < distance) {
        text = describe(network, other.get());
        distance = network.distance(wanted);
      }
    }
    return text;
  }

  private Sentence nearestStall() {
    return library.sources.stream()
        .map(
            source ->
                wanted.survival().losesZone()
                    ? source.read(Subject.ZONES, "zone-loss.worst").stream()
                        .filter(Reading::lostWholeZone)
                        .toList()
                    : source.read(Subject.STALLS, "leader-kill.max"))
        .flatMap(stalls -> closest(stalls, sizing.fsync()).stream())
        .findFirst()
        .map(
            one -> closest(library.ofKafkaAlone(one).stream().toList(), sizing.fsync()).orElse(one))
        .map(
            one ->
                withTimer(longest(one))
                    .between(Words.backend(one.cell()) + " stalled for up to ", ""))
        .orElseGet(Sentence::new);
  }

  private Optional<Reading> closest(List<Reading> readings, boolean syncs) {
    Family family = Family.of(sizing);
    return readings.stream()
        .filter(
            one ->
                one.hasValue() && family.includes(one.cell()) && Family.syncs(one.cell()) == syncs)
        .min(
            Comparator.comparing((Reading one) -> !family.isProduct(one.cell()))
                .thenComparingInt(one -> Math.abs(one.cell().replicas() - sizing.replicas()))
                .thenComparing(one -> !Family.hasSize(one.cell(), sizing)));
  }

  /**
   * The longest stall of the same cell and experiment. One that never ended outlasts all others.
   */
  private Reading longest(Reading stall) {
    return Stream.of("leader-kill.max", "follower-kill.max", "node-kill.worst", "zone-loss.worst")
        .filter(metric -> wanted.survival().losesZone() || !metric.equals("zone-loss.worst"))
        .flatMap(metric -> stall.sibling(metric).stream())
        .filter(Reading::hasValue)
        .max(
            Comparator.comparing((Reading one) -> one.figure().atLeast())
                .thenComparingDouble(one -> Figures.value(one.figure())))
        .orElse(stall);
  }

  private static Sentence withTimer(Reading stall) {
    return stall
        .cite()
        .append(Sentence.of(stall.detection()).between(" with ", ""))
        .say(Family.ISR.isProduct(stall.cell()) ? " (controllers spared)" : "");
  }

  private Sentence describe(Network network, Reading p99) {
    String backend = Family.RAFT.includes(p99.cell()) ? "" : " of " + Words.backend(p99.cell());
    String subject =
        Family.syncs(p99.cell()) == sizing.fsync() ? backend : " of " + Words.design(p99.cell());
    Sentence text = Sentence.of("The p99" + subject + " was ").append(atRate(p99));
    network.atHighRate().stream()
        .filter(one -> one.cell().equals(p99.cell()))
        .forEach(one -> text.say(" and ").append(atRate(one)));
    text.say(
        " ("
            + ConditionsText.join(
                Figures.count(p99.cell().replicas(), "replica", "replicas"),
                network.words(),
                p99.source().hardware())
            + ").");
    Optional<Reading> kafka =
        library.ofKafkaAlone(p99).filter(one -> Family.of(sizing) == Family.ISR);
    if (!Family.ISR.isProduct(p99.cell())) {
      kafka
          .filter(one -> one.cell().flush() == p99.cell().flush())
          .ifPresent(one -> text.append(flagged(one).between(" Kafka's was ", " in another run.")));
    } else if (network.roundTripMs() >= Network.DISTANT_MS && !p99.hasOneRequestInFlight()) {
      text.say(" One producer's requests queue; max.in.flight.requests.per.connection=1 ")
          .append(
              kafka
                  .filter(Reading::hasOneRequestInFlight)
                  .map(one -> flagged(one).between("gave ", "."))
                  .orElseGet(() -> Sentence.of("or more producers can help.")));
    }
    return text;
  }

  private static Sentence flagged(Reading time) {
    return time.cite().say(time.doubts().isEmpty() ? "" : " (unreliable)");
  }

  private static Sentence atRate(Reading p99) {
    return flagged(p99).say(p99.load().isEmpty() ? "" : " at " + p99.load());
  }

  private Stream<Measured> ownLatencies(Network network) {
    return own(network.read("p99"))
        .map(
            one ->
                on(
                    network,
                    Measured.p99(
                        one.source(), one.figure(), inRun(one, " had a p99 of ", atRate(one)))));
  }

  private Stream<Network> ownNetworks() {
    return library.networks.stream().filter(one -> one.source().decides());
  }

  private Stream<Network> stallNetworks() {
    return Stream.concat(
        ownNetworks().filter(one -> one.subject() == Subject.ZONES),
        library.sources.stream().filter(Source::decides).map(Network::ofCrashes));
  }

  /** A crash is milder than a zone loss, so it admits no limit that must hold for a zone. */
  private Stream<Measured> ownStalls(Network network) {
    boolean isZones = network.subject() == Subject.ZONES;
    ZoneLoss required = wanted.survival().zoneLoss();
    return own(network
            .source()
            .read(network.subject(), isZones ? "node-kill.worst" : "leader-kill.max"))
        .map(
            kill -> {
              Optional<Reading> other =
                  kill.sibling(isZones ? "zone-loss.worst" : "follower-kill.max")
                      .filter(Reading::hasValue);
              Reading longest = longest(kill);
              boolean isHardEnough =
                  required == ZoneLoss.NONE
                      || (required == ZoneLoss.ZONE && isZones && kill.lostWholeZone());
              Sentence words = inRun(kill, " stalled for up to ", withTimer(longest));
              return on(
                      network,
                      Measured.stall(kill.source(), longest.figure(), words, kill.detectionMs()))
                  .onlyIf(other.isPresent() && isHardEnough, true);
            });
  }

  /** The readings that may decide. Where a run has Kafka, rvi's ISR does not speak for it. */
  private Stream<Reading> own(List<Reading> readings) {
    List<Reading> all =
        readings.stream()
            .filter(Reading::hasValue)
            .filter(
                one ->
                    Family.hasSize(one.cell(), sizing)
                        && Family.syncs(one.cell()) == sizing.fsync())
            .toList();
    List<Reading> product =
        all.stream().filter(one -> Family.of(sizing).isProduct(one.cell())).toList();
    return (product.isEmpty() ? all : product).stream();
  }

  private Measured on(Network network, Measured time) {
    return time.onlyIf(
        network.canAdmit(wanted, sizing.fsync()), network.canReject(wanted, sizing.fsync()));
  }

  private Sentence inRun(Reading reading, String verb, Sentence time) {
    String caution = Family.of(sizing).isProduct(reading.cell()) ? "" : " (Kafka may differ)";
    return time.between(
        Words.backend(reading.cell()) + verb, " in " + reading.source().key() + caution);
  }
}

package io.rvi.bench.report.internal.review;

import io.rvi.bench.analysis.internal.model.Downtime;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.report.internal.Deployments;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.HostZones;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.report.internal.review.Stalls.Lost;
import io.rvi.bench.result.internal.meaning.Implementations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a reader must know before relying on a view, as far as it concerns that view. */
record Limits(Evidence evidence, Runs runs) {
  /** The default of {@code broker.session.timeout.ms}. */
  static final String KAFKA_TIMEOUT = "9 s";

  /** What belongs beside the verdict. */
  String foremost() {
    return Words.sentences(
        Stream.of(size(), standIns(), links(), simulation(), hardware(), disks(), window()));
  }

  /** A reader would otherwise take the times of an in-sync set for those of Kafka. */
  private String standIns() {
    return Words.sentences(
        statements(
            evidence.designs.stream()
                .filter(one -> one.usesInSyncSet() && !one.cell().has(Cell.Trait.EXTERNAL))));
  }

  private String simulation() {
    if (evidence.setup.scenario() != Scenario.THREE_ZONES) {
      return "";
    }
    boolean isSimulated = evidence.times().anyMatch(one -> !one.source().isOnHosts());
    boolean isUnknown =
        evidence
            .times()
            .map(Reading::source)
            .anyMatch(
                one -> one.isOnHosts() && one.data().conditions().value(HostZones.OWN).isEmpty());
    return Words.sentences(
        Stream.of(
            isSimulated ? "Zones were simulated." : "",
            isUnknown ? "Your hosts are not known to be in different zones." : ""));
  }

  /** A design with fsync may meet a limit only because the measured disks were fast. */
  private String disks() {
    String times =
        Sentence.names(
            evidence.latencies(Percentile.P99).byDesign().entrySet().stream()
                .filter(one -> one.getKey().syncs())
                .map(one -> one.getValue().source().fsyncMs())
                .filter(ms -> ms > 0)
                .map(ms -> Words.ms(Words.rough(ms)))
                .distinct());
    return times.isEmpty() || evidence.setup.fsyncMs() > 0
        ? ""
        : "An fsync took " + times + "; give your own time with --fsync if it differs.";
  }

  /** Empty if the sizes differ, because the designs' names then have them. */
  private String size() {
    List<Candidate> designs = evidence.designs;
    if (!evidence.hasOneSize()) {
      return "";
    }
    List<Candidate> inSync = designs.stream().filter(Candidate::usesInSyncSet).toList();
    boolean sharesMinimum =
        inSync.stream().map(one -> one.cell().minInSync()).distinct().count() == 1;
    return ("Each design has "
            + Figures.count(designs.get(0).cell().replicas(), "replica", "replicas"))
        + (sharesMinimum
            ? ", with min ISR " + inSync.get(0).cell().minInSync() + " for " + backends(inSync)
            : "")
        + ".";
  }

  private String links() {
    boolean isLocal = evidence.setup.scenario() == Scenario.ONE_SITE && evidence.roundTripMs == 0;
    return isLocal || evidence.shownTripMs() == 0
        ? ""
        : "Latencies are for a round trip of " + Words.ms(evidence.shownTripMs()) + ".";
  }

  private static String backends(List<Candidate> designs) {
    return Sentence.names(designs.stream().map(one -> Words.backend(one.cell().backend())));
  }

  /** Over long links, a reader would otherwise take a default setting for the protocol. */
  private String window() {
    List<Candidate> fetching =
        evidence.designs.stream()
            .filter(one -> one.usesInSyncSet() && one.design().window() == 0)
            .toList();
    return evidence.roundTripMs < Scenario.DISTANT_MS || fetching.isEmpty()
        ? ""
        : "On long links, the default of one fetch in flight slows "
            + backends(fetching)
            + " beyond what the protocol needs.";
  }

  private String hardware() {
    List<Source> sources = evidence.times().map(Reading::source).distinct().toList();
    String own = machines(sources.stream().filter(one -> !one.isPublished()));
    String published = machines(sources.stream().filter(Source::isPublished));
    if (published.isEmpty()) {
      return own.isEmpty() ? "" : "Times were measured on " + own + ", and apply only there.";
    }
    return (own.isEmpty() ? "Times" : "Your times come from " + own + ". Published times")
        + (" were measured on "
            + published
            + ", not on your machines, so they rule out no design.");
  }

  private static String machines(Stream<Source> sources) {
    return Sentence.names(sources.map(Source::machines));
  }

  List<Sentence> lines() {
    List<Sentence> lines = new ArrayList<>(List.of(Sentence.of(implementations())));
    lines.add(Sentence.of(zones()));
    if (evidence.times().anyMatch(Reading::isPooled)) {
      lines.add(
          Sentence.of(
              "A pooled p99 combines all repetitions, because at least one had too few appends."));
    }
    lines.add(detection());
    if (evidence.designs.stream().anyMatch(design -> evidence.modelled(design).isPresent())) {
      lines.add(
          Sentence.of(
              "Modelled latency is theory plus the overhead measured on nearby nodes. Its error is"
                  + " the largest against runs over delayed links; no run checks other fsync times."));
    }
    lines.add(Sentence.of(downtime()));
    lines.removeIf(Sentence::isEmpty);
    return lines;
  }

  private String implementations() {
    String services =
        Sentence.names(
            evidence.designs.stream()
                .map(design -> Deployments.service(design.cell().declaration()))
                .filter(service -> !service.isEmpty()));
    return Words.sentences(
        Stream.concat(
            statements(evidence.designs.stream()),
            Stream.of(
                "Times depend on these implementations, not only on the protocols.",
                services.isEmpty() ? "" : "Crash counts leave out failures of " + services + ".")));
  }

  private Stream<String> statements(Stream<Candidate> designs) {
    return designs
        .map(design -> design.cell().backend())
        .distinct()
        .flatMap(
            backend ->
                implementation(backend)
                    .map(text -> Words.backend(backend) + " is " + text + ".")
                    .stream());
  }

  private Optional<String> implementation(String backend) {
    return evidence.library.sources.stream()
        .flatMap(source -> source.data().parity().stream())
        .flatMap(row -> Stream.ofNullable(row.implementations().get(backend)))
        .findFirst()
        .map(statement -> Implementations.name(backend, statement));
  }

  private String zones() {
    if (evidence.setup.scenario() != Scenario.THREE_ZONES || evidence.times().findAny().isEmpty()) {
      return "";
    }
    boolean hasControllers =
        evidence.zoneLosses.byDesign().keySet().stream()
            .anyMatch(one -> one.cell().has(Cell.Trait.CONTROLLERS));
    List<Reading> own = evidence.times().filter(one -> one.source().isOnHosts()).toList();
    String controllers = hasControllers ? " A lost zone had none of Kafka's controllers." : "";
    if (own.isEmpty()) {
      return "The zones shared one host's CPUs, which probably lengthens stalls and tails."
          + controllers;
    }
    return (own.stream().anyMatch(Stalls::isOfZones) ? "" : "No zone was lost on your hosts. ")
        + "All clients ran on one machine."
        + controllers;
  }

  private Sentence detection() {
    if (evidence.stalls(Lost.LEADER).source().isEmpty()) {
      return new Sentence();
    }
    Sentence line = Sentence.of("Most stalls follow the failure detection time, which you choose.");
    for (Candidate design : evidence.designs) {
      evidence.stalls(Lost.LEADER).of(design).ifPresent(shown -> addLonger(line, design, shown));
    }
    boolean hasKafka =
        evidence.designs.stream().anyMatch(one -> one.cell().backend().equals("kafka"));
    return line.say(hasKafka ? " Kafka's default session timeout is " + KAFKA_TIMEOUT + "." : "");
  }

  /** Adds the stalls that the table would make a reader underestimate. */
  private void addLonger(Sentence line, Candidate design, Reading shown) {
    Optional<Reading> slower =
        evidence.library.sources.stream()
            .flatMap(source -> evidence.stalls.median(source, design, Lost.LEADER).stream())
            .filter(other -> Stalls.isFarLonger(other, shown))
            .findFirst();
    Reading crash = slower.orElse(shown);
    Optional<Reading> pause =
        Stalls.afterPause(crash).filter(one -> Stalls.isFarLonger(one, crash));
    List<Sentence> stalls = new ArrayList<>();
    slower.ifPresent(one -> stalls.add(cite(one).say(" after a leader crash")));
    pause.ifPresent(one -> stalls.add(cite(one).say(" when the leader paused")));
    if (!stalls.isEmpty()) {
      String time = crash.source().detection(design.cell().backend()).orElse("another time");
      line.say(" With detection after " + time + ", " + design.name() + " stalled for ")
          .append(Sentence.list(stalls))
          .say(" (measured in " + runs.letter(crash.source()) + ").");
    }
  }

  private Sentence cite(Reading reading) {
    return evidence.library.cite(reading, reading.text());
  }

  private static String downtime() {
    Downtime.Assumptions assumed = Downtime.Assumptions.DEFAULTS;
    return ("Minutes a year assume that each machine fails for " + Words.plain(assumed.mttrHours()))
        + (" h every " + Words.plain(assumed.mttfHours()) + " h and crashes every ")
        + (Words.plain(assumed.crashIntervalHours()) + " h, that a failover takes ")
        + (Words.ms(assumed.detectionMs() + assumed.electionMs()) + ", and that coordinators have ")
        + (assumed.coordinators()
            + " machines of their own. They leave out zone losses, and failures")
        + " of all machines at once, which stop every design alike.";
  }
}

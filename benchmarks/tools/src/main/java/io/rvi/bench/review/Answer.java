package io.rvi.bench.review;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Block.Style;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.review.Limit.Status;
import io.rvi.bench.review.Limit.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A design review's answer to one set of requirements from its reader. */
public final class Answer {
  private final Library library;
  private final Requirements wanted;
  private final List<Recommendation> all;

  Answer(Library library, Requirements wanted) {
    this.library = library;
    this.wanted = wanted;
    all = Recommendation.of(library, wanted);
  }

  private Timing timing(Recommendation one) {
    return new Timing(library, one.sizing(), wanted);
  }

  private Optional<Sentence> objection(Recommendation one) {
    return one.evidence()
        .veto()
        .or(
            () ->
                timing(one)
                    .times()
                    .verdicts(wanted)
                    .filter(verdict -> verdict.status() == Status.MISSED)
                    .map(Verdict::reason)
                    .findFirst());
  }

  private List<Recommendation> left() {
    return all.stream().filter(one -> objection(one).isEmpty()).toList();
  }

  /** Returns the paragraph that states which failures must be survived. */
  Block question() {
    return new Paragraph(wanted.question());
  }

  /** Returns the table of recommendations, or an empty list if no cluster survives the failures. */
  List<Block> table() {
    return all.isEmpty()
        ? List.of()
        : List.of(Recommendation.table(all, wanted, one -> objection(one).isPresent()));
  }

  /** Returns the sentences of the answer that may cite figures. */
  Stream<Sentence> cited() {
    return Stream.of(
            all.stream().map(one -> one.evidence().summary()),
            Stream.of(roundTrips()),
            new CandidateTable(library, wanted).table().rows().stream().flatMap(List::stream),
            times().items().stream())
        .flatMap(Function.identity());
  }

  Optional<Bars> chart() {
    return new AnswerChart(library, wanted, all.stream().map(one -> timing(one).nearest()).toList())
        .bars();
  }

  private String conclusion() {
    return Recommendation.choice(
        all,
        left(),
        one ->
            timing(one)
                .times()
                .verdicts(wanted)
                .anyMatch(verdict -> verdict.status() == Status.OPEN));
  }

  List<Block> choice() {
    Block headline = new Paragraph(Style.HEADLINE, conclusion());
    Sentence trips = roundTrips();
    return trips.isEmpty()
        ? List.of(headline)
        : List.of(headline, new Paragraph(Style.PLAIN, trips));
  }

  private Sentence roundTrips() {
    return premise(library, all.stream().map(Recommendation::sizing).toList(), wanted);
  }

  /** Returns what the conclusion's reader must know about the times on which it rests. */
  static Sentence premise(Library library, List<Sizing> designs, Requirements wanted) {
    Sentence text = new RoundTrips(library, designs, wanted).sentence();
    designs.stream()
        .flatMap(one -> new Nearest(library, one, wanted).latency().stream())
        .map(one -> one.network().simulated())
        .filter(parts -> !parts.isEmpty())
        .findFirst()
        .ifPresent(
            parts ->
                text.separate(" ")
                    .say("The latencies come from a simulated " + parts)
                    .say(", so confirm them on the target machines."));
    return text;
  }

  /** Returns the table of the sizes that the reader listed, unless each protocol has only one. */
  List<Block> candidates() {
    CandidateTable listed = new CandidateTable(library, wanted);
    return listed.isNeeded() ? List.of(listed.table()) : List.of();
  }

  /** Advises a local run, unless the reader's own runs already answer for every design. */
  private Sentence localRun() {
    List<Sizing> designs = wanted.candidates().all(wanted.survival());
    boolean isAsked =
        wanted.roundTripMs() + wanted.fsyncMs() + wanted.p99Ms() > 0
            || !wanted.candidates().path().isEmpty();
    boolean isAnswered =
        designs.stream().allMatch(one -> new Timing(library, one, wanted).needsNoSimulation());
    return isAsked && !isAnswered ? LocalRun.advice(wanted, designs) : new Sentence();
  }

  Items times() {
    return new Items(
        Stream.concat(
                library.existing.stream().map(one -> one.times(wanted.load())),
                all.stream().map(one -> timing(one).times()))
            .map(one -> one.line(wanted))
            .toList());
  }

  /**
   * Returns the answer for the terminal. It includes advice on further runs. The written files omit
   * that advice, because they are meant for other readers.
   *
   * @param duration describes how long a run with the given settings takes
   */
  public List<Block> forTerminal(Function<List<String>, String> duration) {
    Block blank = new Paragraph("");
    List<Sentence> lines = times().items();
    int own = library.existing.size();
    List<Block> blocks = new ArrayList<>();
    lines
        .subList(0, own)
        .forEach(line -> blocks.addAll(List.of(new Paragraph(Style.PLAIN, line), blank)));
    blocks.add(question());
    blocks.addAll(choice());
    blocks.addAll(table());
    blocks.addAll(candidates());
    blocks.add(new Items(lines.subList(own, lines.size())));
    List<Sentence> notes = new ArrayList<>(notes());
    Stream.of(localRun()).filter(advice -> !advice.isEmpty()).forEach(notes::add);
    for (Recommendation one : left()) {
      Advice.of(one, timing(one)).ifPresent(advice -> notes.add(advice.sentence(duration)));
    }
    blocks.add(new Items(notes));
    return blocks;
  }

  private List<Sentence> notes() {
    List<Sentence> notes = new ArrayList<>();
    if (!all.isEmpty()) {
      if (wanted.candidates().file().listsIsrAndKafka()) {
        notes.add(Sentence.of("Kafka stands for isr, because both use the same protocol."));
      }
      notes.add(Sentence.of(wanted.stallMs() > 0 ? Caveat.SHORT_TIMERS : ""));
      boolean isAssumed =
          wanted.roundTripMs() >= MeasuredNetwork.DISTANT_MS
              && wanted.farRoundTripMs() == 0
              && left().stream().noneMatch(one -> one.family() == Family.RAFT);
      notes.add(
          Sentence.of(isAssumed ? "If only one site is far, give --round-trip NEAR,FAR." : ""));
      notes.add(Sentence.of(wanted.load().isGiven() ? Caveat.THROUGHPUT + " " + Caveat.COSTS : ""));
    }
    notes.add(losses(this::concerns));
    notes.add(ownRuns());
    notes.removeIf(Sentence::isEmpty);
    return notes;
  }

  /**
   * Whether a data loss is relevant to this answer. A loss is always relevant if it occurred in the
   * reader's own runs or broke a guarantee. An expected loss is relevant only if it occurred on
   * Kafka and the reader needs to survive a power loss. In that case, the loss shows why Kafka
   * needs fsync.
   */
  private boolean concerns(Loss loss) {
    return isAlarming(loss)
        || (wanted.survival().powerLoss() != PowerLoss.NONE
            && Family.ISR.isProduct(loss.reading().cell()));
  }

  private static boolean isAlarming(Loss loss) {
    return !loss.isExcused() || !loss.reading().source().isPublished();
  }

  /**
   * Describes the losses in the reader's own runs and the losses that broke a guarantee. Every
   * document must include them.
   */
  Sentence alarmingLosses() {
    return losses(Answer::isAlarming);
  }

  /**
   * Describes the selected losses. For Kafka, the text also names the version, because what Kafka
   * loses depends on it.
   */
  private Sentence losses(Predicate<Loss> isShown) {
    List<Loss> losses = library.losses.stream().filter(isShown).toList();
    Sentence text = Loss.summary(losses);
    losses.stream()
        .map(Loss::reading)
        .filter(one -> Family.ISR.isProduct(one.cell()))
        .map(one -> one.system().implementation())
        .filter(one -> !one.isEmpty())
        .distinct()
        .forEach(one -> text.say(" rvi ran " + one + "."));
    return text;
  }

  private Sentence ownRuns() {
    Sentence line = new Sentence();
    for (List<Source> alike :
        Groups.by(library.sources.stream().filter(one -> !one.isPublished()).toList(), this::use)) {
      Source first = alike.get(0);
      line.separate("; ")
          .say(
              first.name()
                  + " ("
                  + first.key()
                  + ")"
                  + (alike.size() > 1 ? " and " + (alike.size() - 1) + " more" : "")
                  + ", "
                  + use(first));
    }
    return line.between("Your runs: ", ".");
  }

  private String use(Source source) {
    if (library.existing.stream().anyMatch(one -> one.sources().contains(source))) {
      return "used for existing clusters (" + source.validity() + ")";
    }
    boolean hasFailures =
        all.stream().anyMatch(one -> one.evidence().uses(source))
            || library.losses.stream().anyMatch(one -> one.reading().source().equals(source));
    if (all.stream().anyMatch(one -> timing(one).uses(source))) {
      return hasFailures ? "used for failures and times" : "used for times";
    }
    String reason =
        source.decides()
            ? "no reliable time fits these designs and conditions"
            : source.validity() + " times decide nothing";
    if (source.hasSimulatedDisk() && wanted.fsyncMs() == 0) {
      reason = "a simulated disk's times decide nothing unless you give your fsync time";
    }
    return hasFailures
        ? "used for failures only, as " + reason
        : "not used for sizing, as no failure trial fits and " + reason;
  }

  /** The output of {@code --json}. */
  public JsonNode json() {
    ObjectNode root = Json.object().put("schema", "rvi-review").put("version", 2);
    ArrayNode recommended = root.putArray("recommendations");
    ArrayNode ruledOut = root.putArray("ruledOut");
    for (Recommendation one : all) {
      ObjectNode node = one.json(wanted);
      Times times = timing(one).times();
      times.p99().at(wanted.p99Ms()).ifPresent(verdict -> node.put("p99", verdict.status().name()));
      times
          .stall()
          .at(wanted.stallMs())
          .ifPresent(verdict -> node.put("stall", verdict.status().name()));
      objection(one)
          .ifPresentOrElse(
              why -> ruledOut.add(node.put("reason", why.text())), () -> recommended.add(node));
    }
    root.put("conclusion", conclusion());
    ArrayNode notes = root.putArray("notes");
    Stream.of(times().items(), List.of(roundTrips()), notes())
        .flatMap(List::stream)
        .filter(one -> !one.isEmpty())
        .forEach(one -> notes.add(one.text()));
    return root;
  }
}

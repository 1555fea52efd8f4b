package io.rvi.bench.review;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The smallest candidate of one protocol that meets the requirements, and the evidence from trials.
 *
 * @param smallest the smallest cluster that survives the failures, which the reader's file may omit
 */
record Recommendation(Sizing sizing, Sizing smallest, Evidence evidence, Risk risk) {
  private static final String TWO_ZONES =
      "Neither protocol can do this: one of two zones holds at least half of the votes, and its loss"
          + " leaves no majority. A third site must vote. With a replica there, the answer for three zones applies."
          + " With only a Kafka controller there, 2+2 replicas at min.insync.replicas=2 keep writing, but a"
          + " record may be in one zone only; min.insync.replicas=3 keeps every record, but writes stop until an operator lowers it.";

  static final String RULED_OUT = " (ruled out)";
  private static final String UNCONFIRMED =
      " confirmed to meet the targets; that takes a run on the target machines.";

  /**
   * Returns the recommendations for Raft and ISR, in that order. The list is empty if the failures
   * cannot be survived.
   */
  static List<Recommendation> of(Library library, Requirements requirements) {
    Survival wanted = requirements.survival();
    return requirements.candidates().chosen(wanted).stream()
        .map(
            sizing ->
                new Recommendation(
                    sizing,
                    Sizing.smallest(sizing.protocol(), wanted).orElseThrow(),
                    new Evidence(library, sizing, wanted),
                    new Risk(sizing, wanted)))
        .toList();
  }

  Family family() {
    return Family.of(sizing);
  }

  static Matrix table(
      List<Recommendation> all, Requirements wanted, Predicate<Recommendation> isRuledOut) {
    int zones = wanted.survival().zones();
    Map<String, Function<Recommendation, Sentence>> rows = new LinkedHashMap<>();
    rows.put(
        "Replicas",
        one ->
            one.either(
                "" + one.sizing.replicas(),
                one.sizing.replicas() + ", min.insync.replicas=" + one.sizing.copies()));
    rows.put("Controllers", one -> one.either("none", "" + one.sizing.coordinators()));
    rows.put("Machines", one -> Sentence.of(one.machines(wanted.survival())));
    if (zones > 1) {
      rows.put("In each zone", one -> one.placement(zones));
    }
    rows.put(
        "fsync",
        one ->
            one.either(
                "required",
                one.sizing.fsync() ? "required (log.flush.interval.messages=1)" : "optional"));
    Load load = wanted.load();
    if (load.isGiven()) {
      rows.put(
          "Load",
          one -> Sentence.of(one.family() == all.get(0).family() ? load.words() : "the same"));
      rows.put(
          "Leaders send",
          one -> Sentence.of(Load.bytes(load.leaderBytesPerSecond(one.sizing)) + "/s"));
      if (zones > 1) {
        rows.put(
            "Across zones",
            one -> Sentence.of(Load.bytes(load.crossZoneBytesPerSecond(one.sizing, zones)) + "/s"));
      }
      rows.put(
          "Written and stored",
          one -> Sentence.of(Load.bytes(load.storedBytesPerDay(one.sizing)) + "/day"));
    }
    rows.put("Evidence", one -> one.evidence.summary());
    rows.put("Follower crash", Recommendation::followerCrash);
    rows.put("Remaining risk", one -> Sentence.of(one.risk.words()));
    return new Matrix(
        "Recommendation",
        row(
            "",
            all.stream()
                .map(
                    one ->
                        one.either("Raft", "ISR, as in Kafka")
                            .say(isRuledOut.test(one) ? RULED_OUT : ""))),
        rows.entrySet().stream()
            .map(one -> row(one.getKey(), all.stream().map(one.getValue())))
            .toList());
  }

  private static List<Sentence> row(String title, Stream<Sentence> cells) {
    return Stream.concat(Stream.of(Sentence.of(title)), cells).toList();
  }

  private Sentence either(String raft, String isr) {
    return Sentence.of(family() == Family.RAFT ? raft : isr);
  }

  private String machines(Survival wanted) {
    Survival spread =
        new Survival(wanted.crashes(), wanted.disks(), 5, wanted.zoneLoss(), wanted.powerLoss());
    return sizing.machines()
        + Sizing.smallest(sizing.protocol(), spread)
            .filter(
                other ->
                    wanted.zoneLoss() == ZoneLoss.ZONE_AND_CRASH
                        && other.machines() < sizing.machines())
            .map(other -> " (" + other.machines() + " with five zones)")
            .orElse("")
        + (family() == Family.RAFT
            ? ""
            : ", or "
                + separateMachines()
                + " with separate controllers"
                + (sizing.coordinators() < 3 ? "" : ", as Kafka advises"));
  }

  private int separateMachines() {
    return sizing.replicas() + sizing.coordinators();
  }

  private Sentence placement(int zones) {
    IntFunction<String> spread =
        servers ->
            Sizing.placement(servers, zones).stream()
                .map(String::valueOf)
                .collect(Collectors.joining("+"));
    String replicas = spread.apply(sizing.replicas());
    return either(
        replicas, replicas + " (broker.rack), controllers " + spread.apply(sizing.coordinators()));
  }

  private Sentence followerCrash() {
    if (sizing.machineFailures() == 0) {
      return Sentence.of("any crash stops writes");
    }
    return either("no stall", "stalls until the timer (Kafka: 9 s by default)");
  }

  /**
   * Says what the protocol needs, as in {@code Raft needs 3 replicas with fsync.} A size that only
   * the reader's file demands is not called a need.
   */
  private String needs(String subject) {
    String rest =
        (sizing.fsync() ? " with fsync" : "")
            + (family() == Family.RAFT
                ? ""
                : " and " + Figures.count(sizing.coordinators(), "controller", "controllers"));
    if (sizing.replicas() == smallest.replicas() && sizing.copies() == smallest.copies()) {
      return subject + " needs " + replicas(sizing) + rest + ".";
    }
    return ("The smallest listed " + family().title + " design that survives has ")
        + (size(sizing) + rest + ", but " + size(smallest) + " would do.");
  }

  private static String replicas(Sizing design) {
    return Figures.count(design.replicas(), "replica", "replicas");
  }

  private static String size(Sizing design) {
    return replicas(design)
        + (Family.of(design) == Family.RAFT ? "" : " at min ISR " + design.copies());
  }

  /**
   * Returns the conclusion in a few sentences.
   *
   * @param left the recommendations that are not ruled out
   * @param isOpen whether a recommendation has an undecided limit
   */
  static String choice(
      List<Recommendation> all, List<Recommendation> left, Predicate<Recommendation> isOpen) {
    if (left.isEmpty()) {
      return switch (all.size()) {
        case 0 -> TWO_ZONES;
        case 1 -> all.get(0).family().title + " does not meet these requirements.";
        default -> "Neither protocol meets these requirements.";
      };
    }
    if (all.size() == 1) {
      Recommendation only = all.get(0);
      return only.needs(only.family().title)
          + (isOpen.test(only) ? " It is not" + UNCONFIRMED : "");
    }
    if (left.size() == 1) {
      Recommendation only = left.get(0);
      String name = only.family().title;
      return (isOpen.test(only)
              ? "Only "
                  + name
                  + (only.sizing.fsync() ? "" : " without fsync")
                  + " remains, but it is not"
                  + UNCONFIRMED
              : "Choose " + name + ", because the other protocol is ruled out.")
          + (" " + only.needs("It"));
    }
    List<Recommendation> zoneSafe = left.stream().filter(one -> one.risk.survivesZone()).toList();
    List<Recommendation> open = left.stream().filter(isOpen).toList();
    return (left.get(0).needs("Raft") + " " + left.get(1).needs("ISR") + " ")
        + only(zoneSafe, " also survives the loss of a zone. ")
        + tradeOff(left.get(0).sizing, left.get(1).sizing)
        // Theory can meet a stall limit, so the answer never calls a design confirmed.
        + (open.size() == 2 ? " Neither is" + UNCONFIRMED : "")
        + (open.size() == 1 ? " " + open.get(0).family().title + " is not" + UNCONFIRMED : "");
  }

  private static String only(List<Recommendation> some, String predicate) {
    return some.size() == 1 ? "Only " + some.get(0).family().title + predicate : "";
  }

  private static String tradeOff(Sizing raft, Sizing isr) {
    List<String> reasons = new ArrayList<>();
    if (!isr.fsync()) {
      reasons.add("avoid fsync");
    }
    if (isr.replicas() < raft.replicas()) {
      reasons.add(
          "store "
              + Figures.count(isr.replicas(), "copy", "copies")
              + " instead of "
              + raft.replicas());
    }
    if (reasons.isEmpty()) {
      return "Choose Raft unless you already operate Kafka: ISR saves neither fsync nor a copy here, "
          + (raft.machineFailures() == 0
              ? "and needs a controller."
              : "and a dead or slow follower stalls its partitions. A leader crash stalls both.");
    }
    return "Choose Raft if "
        + (raft.machineFailures() == 0
            ? "there should be no controller to operate"
            : "a dead or slow follower must not stall a partition")
        + ", and ISR to "
        + String.join(" or to ", reasons)
        + (raft.machineFailures() == 0 ? "." : ". A leader crash stalls both.");
  }

  ObjectNode json(Requirements wanted) {
    int zones = wanted.survival().zones();
    ObjectNode node =
        Json.object().put("protocol", family().key).put("replicas", sizing.replicas());
    node.put("minIsr", family() == Family.ISR ? Integer.valueOf(sizing.copies()) : null)
        .put("fsync", sizing.fsync())
        .put("coordinators", sizing.coordinators())
        .put("machines", sizing.machines())
        .put("machinesWithSeparateCoordinators", separateMachines());
    Sizing.placement(sizing.replicas(), zones).forEach(node.putArray("placement")::add);
    if (zones > 1) {
      node.putObject("zoneLoss")
          .put("keepsWriting", sizing.keepsWritingWithoutZone(zones))
          .put("keepsRecords", sizing.keepsRecordsWithoutZone(zones));
    }
    if (wanted.load().isGiven()) {
      node.set("cost", wanted.load().json(sizing, zones));
    }
    return node.put("evidence", evidence.summary().text()).put("risk", risk.words());
  }
}

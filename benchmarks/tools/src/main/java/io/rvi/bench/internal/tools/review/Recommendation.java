package io.rvi.bench.internal.tools.review;

import io.rvi.bench.internal.documents.render.Block.Matrix;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.model.internal.Sizing;
import io.rvi.bench.model.internal.Survival;
import io.rvi.bench.model.internal.Survival.ZoneLoss;
import io.rvi.bench.result.Json;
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

/** The smallest cluster of one protocol, and what trials say of it. */
record Recommendation(Sizing sizing, Evidence evidence) {
  private static final String TWO_ZONES =
      "Neither protocol can do this: one of two zones holds at least half of the votes, and its loss"
          + " leaves no majority. A third site must vote. With a replica there, the answer for three zones applies."
          + " With only a Kafka controller there, 2 + 2 replicas at min.insync.replicas=2 keep writing, but a"
          + " record may be in one zone only; min.insync.replicas=3 keeps every record, but writes stop until an operator lowers it.";

  /** Raft and then ISR; none if the failures cannot be survived. */
  static List<Recommendation> of(Library library, Survival wanted) {
    return Stream.of(Family.values())
        .flatMap(family -> Sizing.smallest(family.protocol, wanted).stream())
        .map(sizing -> new Recommendation(sizing, new Evidence(library, sizing, wanted)))
        .toList();
  }

  Family family() {
    return Family.of(sizing);
  }

  static Matrix table(List<Recommendation> all, Survival wanted) {
    Map<String, Function<Recommendation, Sentence>> rows = new LinkedHashMap<>();
    rows.put(
        "Replicas",
        one ->
            one.either(
                "" + one.sizing.replicas(),
                one.sizing.replicas() + ", min.insync.replicas=" + one.sizing.copies()));
    rows.put(
        "Coordinators",
        one -> one.either("none", one.sizing.coordinators() + ", which may share the machines"));
    rows.put("Machines", one -> Sentence.of(one.machines(wanted)));
    if (wanted.zones() > 1) {
      rows.put("In each zone", one -> one.placement(wanted.zones()));
    }
    rows.put(
        "fsync",
        one ->
            one.either(
                "required",
                one.sizing.fsync() ? "required (log.flush.interval.messages=1)" : "optional"));
    rows.put("Evidence", one -> one.evidence.summary());
    rows.put("Follower crash", Recommendation::followerCrash);
    rows.put("Remaining risk", one -> Sentence.of(one.risk(wanted)));
    return new Matrix(
        "Recommendation",
        row("", all.stream().map(one -> one.either("Raft", "ISR, as in Kafka"))),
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
            .map(other -> ", or " + other.machines() + " in five zones")
            .orElse("");
  }

  private Sentence placement(int zones) {
    IntFunction<String> spread =
        servers ->
            Sizing.placement(servers, zones).stream()
                .map(String::valueOf)
                .collect(Collectors.joining(" + "));
    String replicas = spread.apply(sizing.replicas());
    return either(
        replicas, replicas + " (broker.rack), coordinators " + spread.apply(sizing.coordinators()));
  }

  private Sentence followerCrash() {
    if (sizing.machineFailures() == 0) {
      return Sentence.of("any crash stops writes");
    }
    return either("no stall", "stalls until the timer (Kafka: 9 s by default)");
  }

  private String risk(Survival wanted) {
    if (sizing.copies() == 1) {
      return "a record may have one copy, so one disk "
          + (sizing.fsync() ? "" : "or power ")
          + "loss can lose it";
    }
    String risk =
        sizing.fsync()
            ? sizing.copies() + " disk losses can lose records"
            : sizing.copies()
                + " disk or power losses can lose records, and in Kafka so can 1 power loss if all replicas go down";
    return risk + (wanted.disks() > sizing.machineFailures() ? "; " + outage(wanted.disks()) : "");
  }

  /** A quorum that has lost its disks does not return by itself. */
  private String outage(int disks) {
    boolean isRaft = family() == Family.RAFT;
    int voters = isRaft ? sizing.replicas() : sizing.coordinators();
    int needed = 2 * disks + 1;
    if (voters >= needed) {
      return "writes stop after "
          + Figures.count(sizing.machineFailures() + 1, "disk loss", "disk losses");
    }
    return (voters + 1) / 2
        + " can stop writes until a forced recovery ("
        + needed
        + (isRaft ? " replicas keep writing)" : " coordinators avoid it)");
  }

  /**
   * The closing sentences, given which recommendations are not ruled out and which have an open
   * limit.
   */
  static String choice(
      List<Recommendation> all, List<Recommendation> left, Predicate<Recommendation> isOpen) {
    if (left.isEmpty()) {
      return all.isEmpty() ? TWO_ZONES : "Neither protocol meets these requirements.";
    }
    if (left.size() == 1) {
      Recommendation only = left.get(0);
      String name = only.family().title;
      return isOpen.test(only)
          ? "Only "
              + name
              + (only.sizing.fsync() ? "" : " without fsync")
              + " remains, but it is not confirmed to meet the limits."
          : "Choose " + name + ", because the other protocol is ruled out.";
    }
    Sizing raft = left.get(0).sizing;
    Sizing isr = left.get(1).sizing;
    List<String> reasons = new ArrayList<>();
    if (!isr.fsync()) {
      reasons.add("avoid fsync");
    }
    if (isr.replicas() < raft.replicas()) {
      reasons.add("store " + isr.replicas() + " copies instead of " + raft.replicas());
    }
    return "Choose Raft if "
        + (raft.machineFailures() == 0
            ? "there should be no coordinator to operate"
            : "a dead or slow follower must not stall a partition")
        + ", and ISR to "
        + (reasons.isEmpty() ? "use Kafka" : String.join(" or to ", reasons))
        + ". A leader crash stalls both.";
  }

  ObjectNode json(int zones) {
    ObjectNode node =
        Json.object().put("protocol", family().key).put("replicas", sizing.replicas());
    node.put("minIsr", family() == Family.ISR ? Integer.valueOf(sizing.copies()) : null)
        .put("fsync", sizing.fsync())
        .put("coordinators", sizing.coordinators())
        .put("machines", sizing.machines());
    Sizing.placement(sizing.replicas(), zones).forEach(node.putArray("placement")::add);
    return node.put("evidence", evidence.summary().text());
  }
}

package io.rvi.bench.report;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The outage, power-loss and slow-follower trials of a {@link SampleRun}, at three replicas. */
final class SampleTrials {
  private static final List<String> BACKENDS = List.of("isr", "raft");
  private static final List<String> POWER_LOSSES = List.of("ACK_SET", "ALL");
  private static final int[] DELAYS_MS = {1, 20, 100};
  private static final int RECORDS = 200;
  private static final long NS_PER_MS = 1_000_000;

  private final String prefix;
  private final Random random;

  SampleTrials(String prefix, Random random) {
    this.prefix = prefix;
    this.random = random;
  }

  private static String cell(String backend) {
    return backend + "-n3-none-1024";
  }

  /** Adds these trials to a plan. */
  static void plan(ObjectNode root) {
    ObjectNode durability = root.putObject("durability").put("trials", 1).put("records", RECORDS);
    ObjectNode slow = root.putObject("slow").put("clusters", 1).put("ratePerSecond", 200.0);
    slow.put("length", "PT10S");
    for (ObjectNode plan : List.of(durability, slow)) {
      ArrayNode cells = plan.putArray("cells");
      BACKENDS.forEach(
          backend -> SampleRun.cell(cells.addObject(), backend, 3).put("crashes", false));
    }
    ArrayNode events = durability.putArray("events");
    POWER_LOSSES.forEach(events::add);
    ArrayNode levels = slow.putArray("levels");
    for (int delay : DELAYS_MS) {
      levels.addObject().put("kind", "DELAY").put("millis", delay).put("followers", 1);
    }
  }

  /**
   * Returns ten leader kills and ten follower kills per backend, spread over two clusters. For isr,
   * the outage after the last follower kill does not end.
   */
  ArrayNode outages() {
    ArrayNode outages = Json.object().putArray("outages");
    for (String backend : BACKENDS) {
      List<ArrayNode> clusters =
          List.of(outagesOfACluster(outages, backend, 0), outagesOfACluster(outages, backend, 1));
      for (int i = 0; i < 20; i++) {
        long from = i * 5_000_000_000L;
        boolean isEnded = !backend.equals("isr") || i != 19;
        ObjectNode trial = clusters.get(i % clusters.size()).addObject();
        trial.put("event", i < 10 ? "LEADER_KILL" : "FOLLOWER_KILL").put("what", prefix + "kill");
        trial.put("proof", "made up").putNull("voidBecause").put("victimControlled", false);
        trial
            .putObject("times")
            .put("injectedNs", from)
            .put("effectiveNs", from + 1)
            .put("healedNs", from + 3_000_000_000L)
            .put("levelNs", from + 4_000_000_000L)
            .putNull("epochSeenNs")
            .putNull("leaderSeenNs")
            .putNull("lookEveryMaxNs");
        long gapMs = isEnded ? SampleRun.OUTAGE_MS - 100 + random.nextInt(300) : 3_000;
        trial
            .putObject("gap")
            .put("fromNs", from)
            .put("toNs", from + gapMs * NS_PER_MS)
            .put("ended", isEnded)
            .put("bandNs", 1_000_000)
            .putNull("backNs")
            .putNull("healGapNs");
      }
    }
    return outages;
  }

  private ArrayNode outagesOfACluster(ArrayNode outages, String backend, int fork) {
    ObjectNode node = outages.addObject().put("cell", cell(backend)).put("fork", fork);
    node.put("seed", 7).put("detectionMs", SampleRun.OUTAGE_MS).putNull("audit");
    node.putNull("counts").putNull("failure");
    return node.putArray("trials");
  }

  /** Returns one trial per backend of each event in {@code POWER_LOSSES}. None loses a record. */
  ArrayNode durability(BundleWriter writer) throws IOException {
    ArrayNode findings = Json.object().putArray("durability");
    for (String backend : BACKENDS) {
      for (String event : POWER_LOSSES) {
        ObjectNode node = findings.addObject().put("cell", cell(backend)).put("event", event);
        node.put("fork", 0).put("seed", 7).putNull("failure");
        ObjectNode trial = node.putObject("trial");
        trial.putArray("acknowledging").addObject().put("value", 1);
        trial.putArray("victims").addObject().put("value", 1);
        trial.putArray("proofs").add("made up");
        trial.put("acked", RECORDS).putObject("heldByVictims").put("node-1", RECORDS);
        trial.putNull("servedWithoutRest").put("served", true).put("outageMs", 4_000);
        ObjectNode audit = trial.putObject("audit").put("acked", RECORDS).put("lost", 0);
        audit.put("unavailable", 0).put("duplicated", 0).put("unknownFound", 0);
        audit.putObject("violations");
        audit.putArray("lines");
        trial.put("countedLost", 0).putNull("nodesCountLost").putNull("nodesCountCut");
        trial.putArray("remarks");
        String label = event.toLowerCase(Locale.ROOT).replace('_', '-');
        String directory = "durability-" + cell(backend) + "-" + label + "/f00/";
        SampleRun.history(writer.raw(directory + "durability.history"), RECORDS);
        String lines =
            LongStream.range(0, RECORDS)
                .mapToObj(sequence -> sequence + ",true,true\n")
                .collect(Collectors.joining());
        Files.writeString(
            writer.raw(directory + "acked.csv"), "sequence,served,on_disk\n" + lines, US_ASCII);
      }
    }
    return findings;
  }

  /**
   * Returns slow-follower findings in which an in-sync set waits for its slowest follower and a
   * majority does not.
   */
  ArrayNode slow() {
    ArrayNode findings = Json.object().putArray("slow");
    for (String backend : BACKENDS) {
      ObjectNode node = findings.addObject().put("cell", cell(backend)).put("fork", 0);
      node.put("seed", 7).put("detectionMs", SampleRun.OUTAGE_MS).putNull("audit");
      node.putNull("counts").putNull("failure");
      ArrayNode levels = node.putArray("levels");
      for (int delay : DELAYS_MS) {
        ObjectNode level = levels.addObject().put("what", prefix + "slow").put("proof", "made up");
        level.putNull("voidBecause");
        level.putObject("level").put("kind", "DELAY").put("millis", delay).put("followers", 1);
        level
            .putObject("times")
            .put("fromNs", 0)
            .put("injectedNs", 5_000 * NS_PER_MS)
            .put("effectiveNs", 5_000 * NS_PER_MS)
            .put("healedNs", 15_000 * NS_PER_MS)
            .put("levelNs", 16_000 * NS_PER_MS);
        for (String roles : List.of("rolesBefore", "rolesDuring")) {
          level
              .putObject(roles)
              .put("evictions", 0)
              .put("returns", 0)
              .put("leaderChanges", 0)
              .put("epochs", 0)
              .put("looks", 100)
              .put("lookEveryMaxNs", 50 * NS_PER_MS);
        }
        long waited = backend.equals("isr") ? 2L * delay * NS_PER_MS : 0;
        window(level, "before", 1_000, 0);
        window(level, "during", 2_000, waited);
        window(level, "settled", 1_880, waited);
      }
    }
    return findings;
  }

  private static void window(ObjectNode level, String name, int appends, long waitedNs) {
    level
        .putObject(name)
        .put("intended", appends)
        .put("acked", appends)
        .put("ackedWithin", appends)
        .put("p50Ns", 400_000 + waitedNs)
        .put("p99Ns", 2_000_000 + waitedNs);
  }
}

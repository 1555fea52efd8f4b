package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.review.Candidates;
import io.rvi.bench.review.Load;
import io.rvi.bench.review.Requirements;
import io.rvi.bench.review.Review;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Checks properties that the Markdown from {@code rvi review} must have, whatever the user requires
 * of a cluster. The Markdown is checked in the form in which a reader sees it.
 */
@Tag("slow")
final class ReviewPropertiesTest {
  private static final int CASES = 500;
  private static final List<String> PROTOCOLS = List.of("Raft", "ISR");

  /** The line that says how a review was produced. Its command uses every option. */
  private static final Sentence ORIGIN =
      Sentence.of(
          "Written on 2027-01-01 by rvi 1.0 with rvi review --survive zone --zones 3 --p99 1s"
              + " --stall 1s --round-trip 1ms --fsync 1ms --rate 1 --record-bytes 1 --to review.");

  private static final String SYSTEM =
      "(Raft(?: on gRPC| on framed TCP)?|rvi's ISR|Kafka) (with(?:out)? fsync|with failure|with Kafka's)";

  /** The published run of Kafka with one request in flight. */
  private static final String ONE_REQUEST = "800c689a5fca";

  private static final List<Page> PAGES = new ArrayList<>();

  private record Page(Requirements wanted, String text, String chart) {
    String line(String start) {
      return text.lines().filter(one -> one.startsWith(start)).findFirst().orElse("");
    }

    /** Returns the ids in a line's footnote, in the order in which the line cites them. */
    List<ResultId> cited(String line) {
      return matches("\\[(\\d+)\\\\]$", line)
          .flatMap(note -> matches("`(rvi:\\S+)`", line(note.group(1) + ". `")))
          .map(id -> ResultId.parse(id.group(1)))
          .toList();
    }

    String answer() {
      return line("**");
    }

    String cell(String row, String protocol) {
      return line("| " + row).split("\\|", -1)[2 + PROTOCOLS.indexOf(protocol)].strip();
    }

    int count(String row, String protocol) {
      return (int) numbers("^(\\d+)", cell(row, protocol)).get(0).doubleValue();
    }

    boolean syncs(String protocol) {
      return cell("fsync", protocol).startsWith("required");
    }

    String times(String protocol) {
      return line("- **" + protocol + ":**");
    }

    double leastMs(String protocol) {
      int replicas = count("Replicas", protocol);
      boolean isLocal =
          protocol.equals("Raft")
              && wanted.survival().zones() > 1
              && 2 * count("In each zone", protocol) > replicas;
      int zones = wanted.survival().zones();
      boolean waitsForFarSite =
          protocol.equals("ISR") && wanted.roundTripMs() > 0 && zones > 2 && replicas >= zones;
      double tripMs = Math.max(wanted.roundTripMs(), waitsForFarSite ? wanted.farRoundTripMs() : 0);
      return (replicas > 1 && !isLocal ? tripMs : 0) + (syncs(protocol) ? wanted.fsyncMs() : 0);
    }

    @Override
    public String toString() {
      return wanted + "\n" + text;
    }
  }

  @BeforeAll
  static void write() throws IOException {
    Random random = new Random(1);
    List<Requirements> all = new ArrayList<>(longest());
    Stream.generate(() -> requirements(random)).limit(CASES).forEach(all::add);
    for (Requirements wanted : all) {
      Map<String, String> files = PublishedReview.get().markdown(wanted, ORIGIN);
      PAGES.add(
          new Page(
              wanted,
              Objects.requireNonNull(files.get(Review.MARKDOWN)),
              files.getOrDefault("figures/recommended.svg", "")));
    }
  }

  /**
   * Returns the requirements that produce the longest reviews. They set every option, and their
   * hardware is close enough to that of a published run that the review quotes the run's times.
   */
  private static List<Requirements> longest() {
    List<Requirements> all = new ArrayList<>();
    Load load = new Load(100, 1_000);
    for (ZoneLoss zone : ZoneLoss.values()) {
      for (PowerLoss power : List.of(PowerLoss.NONE, PowerLoss.ONE)) {
        for (int crashes = 1; crashes <= 2; crashes++) {
          for (int disks = 1; disks <= 3; disks++) {
            Survival survival = new Survival(crashes, disks, 3, zone, power);
            all.add(new Requirements(survival, 1, 1, 100, 2_000, load));
            all.add(new Requirements(survival, 1, 2, 100, 2_000, load));
            all.add(new Requirements(survival, 20, 1, 100, 2_000, load));
            all.add(new Requirements(survival, 1, 1, 100, 1_000, load));
            if (zone == ZoneLoss.NONE) {
              Survival two = new Survival(crashes, disks, 2, zone, power);
              all.add(new Requirements(two, 1, 1, 100, 1_000, load));
            }
          }
        }
      }
    }
    return all;
  }

  private static Requirements requirements(Random random) {
    int zones = pick(random, 1, 1, 2, 3, 3, 3, 4, 5, 9);
    return new Requirements(
        new Survival(
            pick(random, 0, 1, 1, 2, 3, 9),
            pick(random, 0, 1, 1, 2, 3, 9),
            zones,
            zones == 1 ? ZoneLoss.NONE : pick(random, ZoneLoss.values()),
            pick(random, PowerLoss.NONE, PowerLoss.NONE, PowerLoss.ONE, PowerLoss.ALL)),
        pick(random, 0.0, 0.0, 0.5, 1.0, 2.0, 3.0, 10.0, 20.0, 24.0, 50.0),
        pick(random, 0.0, 0.0, 0.25, 1.0, 2.0, 5.0),
        pick(random, 0.0, 3.0, 10.0, 100.0),
        pick(random, 0.0, 100.0, 1_000.0, 2_000.0, 2_000.0, 15_000.0, 60_000.0),
        pick(
            random,
            Load.NONE,
            new Load(100, 1_000),
            new Load(2_000, 200),
            new Load(12_000, 200),
            new Load(40_000, 200)),
        zones > 2 ? pick(random, 0.0, 0.0, 60.0) : 0,
        Candidates.ANY);
  }

  @SafeVarargs
  private static <T> T pick(Random random, T... values) {
    return values[random.nextInt(values.length)];
  }

  private static List<Page> withTable() {
    return PAGES.stream().filter(page -> !page.line("| Replicas").isEmpty()).toList();
  }

  private static List<Double> numbers(String pattern, String text) {
    return matches(pattern, text).map(one -> Double.parseDouble(one.group(1))).toList();
  }

  private static Stream<MatchResult> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results();
  }

  @Test
  void shouldAnswerWithTheSizesOfTheTable() {
    for (Page page : withTable()) {
      List<String> left =
          PROTOCOLS.stream()
              .filter(one -> !(page.times(one) + page.cell("Evidence", one)).contains("Ruled out"))
              .toList();
      List<Double> sizes = new ArrayList<>();
      for (String protocol : left) {
        sizes.add((double) page.count("Replicas", protocol));
        if (protocol.equals("ISR")) {
          sizes.add((double) page.count("Controllers", protocol));
        }
      }
      if (left.size() == 2 && sizes.get(1) < sizes.get(0)) {
        sizes.addAll(List.of(sizes.get(1), sizes.get(0)));
      }

      assertThat(numbers("(\\d+)", page.answer())).as("%s", page).isEqualTo(sizes);
      assertThat(matches("Raft|ISR", page.answer()).map(MatchResult::group).distinct())
          .as("%s", page)
          .containsExactlyElementsOf(left);
      assertThat(matches("with fsync", page.answer()))
          .as("%s", page)
          .hasSize((int) left.stream().filter(page::syncs).count());
      if (page.syncs("ISR")) {
        assertThat(page.answer()).as("%s", page).doesNotContain("avoid fsync", "without fsync");
      }
      if (page.wanted.p99Ms() > 0 && !left.isEmpty()) {
        assertThat(page.answer()).as("%s", page).contains("confirmed to meet the targets");
      }
    }
  }

  @Test
  void shouldSayWhatLosingTheFullestZoneOfTheTableDoes() {
    for (Page page : withTable()) {
      if (page.wanted.survival().zones() == 1) {
        continue;
      }
      for (String protocol : PROTOCOLS) {
        boolean isRaft = protocol.equals("Raft");
        int replicas = page.count("Replicas", protocol);
        int voters = isRaft ? replicas : page.count("Controllers", protocol);
        double copies =
            isRaft ? replicas / 2 + 1 : numbers("=(\\d+)", page.cell("Replicas", protocol)).get(0);
        List<Double> fullest =
            numbers("(?:^|controllers )(\\d+)", page.cell("In each zone", protocol));
        boolean writes =
            replicas - fullest.get(0) >= copies && 2 * fullest.get(isRaft ? 0 : 1) < voters;
        boolean keeps = copies > fullest.get(0);

        String risk = page.cell("Remaining risk", protocol);
        assertThat(risk.contains("So can a zone loss.")).as("%s", page).isEqualTo(!writes);
        assertThat(risk.contains("A zone loss or")).as("%s", page).isEqualTo(!keeps);
        if (page.wanted.survival().losesZone() || page.answer().contains(protocol + " also")) {
          assertThat(writes && keeps).as("%s", page).isTrue();
        }
      }
    }
  }

  @Test
  void shouldQuoteNoLatencyBelowTheLeastTimeOfAWrite() {
    int quoted = 0;
    for (Page page : withTable()) {
      for (String protocol : PROTOCOLS) {
        double leastMs = page.leastMs(protocol);
        List<Double> latencies =
            new ArrayList<>(numbers("(?:was|gave) ([\\d.]+) ms", page.times(protocol)));
        if (page.chart.contains("Append latency")) {
          for (Element bar : Jsoup.parse(page.chart, Parser.xmlParser()).select("[data-id]")) {
            if (bar.attr("data-id").contains("/raft-") == protocol.equals("Raft")) {
              latencies.add(numbers(": ([\\d.]+) ms", bar.expectFirst("title").text()).get(0));
            }
          }
        }
        quoted += leastMs > 0 ? latencies.size() : 0;

        assertThat(latencies).as("%s", page).allMatch(ms -> ms >= leastMs);
        assertThat(numbers(":\\*\\* A write takes at least ([\\d.]+) ms", page.times(protocol)))
            .as("%s", page)
            .isEqualTo(leastMs == 0 ? List.of() : List.of(leastMs));
      }
    }
    assertThat(quoted).isGreaterThan(CASES / 2);
  }

  @Test
  void shouldNameTheSystemTransportAndFsyncOfTheFigureBesideThem() throws IOException {
    Map<String, JsonNode> parities = new HashMap<>();
    for (Catalog.Entry entry : PublishedReview.entries()) {
      parities.put(
          entry.bundle().digest().orElseThrow().substring(0, ResultId.HEX_DIGITS),
          Json.parse(entry.bundle().read("config/parity.json")));
    }
    int named = 0;
    for (Page page : withTable()) {
      assertThat(page.text.split("## Limits", 2)[1]).doesNotContain("gRPC", "TCP");
      for (String line : List.of(page.line("With sites"), page.times("Raft"), page.times("ISR"))) {
        // The figure from another run of the same design follows no name of its own.
        List<ResultId> ids =
            page.cited(line).stream().filter(id -> !id.bundle().equals(ONE_REQUEST)).toList();
        List<MatchResult> names = matches(SYSTEM, line).toList();
        assertThat(names).as("%s", page).hasSameSizeAs(ids);
        for (int i = 0; i < ids.size(); i++, named++) {
          String cell = ids.get(i).figure().cell();
          MatchResult name = names.get(i);
          String transport =
              Objects.requireNonNull(parities.get(ids.get(i).bundle()))
                  .at("/transport/raft")
                  .asString("");
          String expected =
              cell.startsWith("raft-")
                  ? "Raft on " + (transport.startsWith("gRPC") ? "gRPC" : "framed TCP")
                  : cell.startsWith("isr-") ? "rvi's ISR" : "Kafka";
          assertThat(name.group(1)).as("%s", page).isEqualTo(expected);
          if (name.group(2).endsWith("fsync")) {
            assertThat(name.group(2).equals("without fsync"))
                .as("%s", page)
                .isEqualTo(cell.contains("-none-"));
          }
        }
      }
    }
    assertThat(named).isGreaterThan(CASES / 2);
  }

  @Test
  void shouldSayIfTheTimesOfTheTwoDesignsComeFromDifferentRuns() {
    for (Page page : withTable()) {
      long runs =
          PROTOCOLS.stream()
              .flatMap(
                  protocol ->
                      page.cited(page.times(protocol)).stream()
                          .filter(id -> id.figure().metric().endsWith("p99"))
                          .limit(1))
              .map(ResultId::bundle)
              .distinct()
              .count();
      assertThat(page.times("ISR"))
          .as("%s", page)
          .matches(text -> runs < 2 || text.contains("not comparable"));
    }
  }

  @Test
  @Tag("thorough")
  void shouldQuoteAndDrawNoStarvedTime() throws IOException {
    StarvedTimes starved = StarvedTimes.ofPublished();
    for (Page page : PAGES) {
      assertThat(starved.shownIn(page.text + page.chart)).as("%s", page).isEmpty();
    }
    // The HTML page holds the answers for all settings of its controls, and is slow to write.
    Random random = new Random(2);
    for (int i = 0; i < 5; i++) {
      Requirements wanted = requirements(random);
      PublishedReview.get()
          .files(wanted, ORIGIN)
          .forEach(
              (name, text) ->
                  assertThat(starved.shownIn(text)).as("%s of %s", name, wanted).isEmpty());
    }
  }

  @Test
  void shouldClaimNoCapacity() {
    for (Page page : PAGES) {
      assertThat(page.line("To keep writing")).as("%s", page).startsWith("To keep writing while");
      assertThat(page.text).contains("They ignore throughput.");
    }
  }

  @Test
  void shouldQuoteNoLoopbackLatencyForZones() {
    for (Page page : PAGES) {
      if (page.wanted.survival().zones() > 1) {
        assertThat(numbers("round trip ([\\d.]+) ms", page.times("Raft") + page.times("ISR")))
            .as("%s", page)
            .allMatch(ms -> ms >= 0.5);
      }
    }
  }

  @Test
  void shouldCallNoTimerCautiousBesideAMiss() {
    for (Page page : PAGES) {
      assertThat(page.text)
          .doesNotContainPattern("stall limit (calls for|needs).*missed the stall limit");
    }
  }

  @Test
  void shouldJudgeAQuotedStallByTheLimit() {
    int quoted = 0;
    for (Page page : PAGES) {
      for (MatchResult stall :
          matches("(met|missed) the stall limit .(\\d+)", page.text).toList()) {
        quoted++;
        assertThat(Double.parseDouble(stall.group(2)) <= page.wanted.stallMs())
            .as("%s", page)
            .isEqualTo(stall.group(1).equals("met"));
      }
    }
    assertThat(quoted).isGreaterThan(CASES / 10);
  }
}

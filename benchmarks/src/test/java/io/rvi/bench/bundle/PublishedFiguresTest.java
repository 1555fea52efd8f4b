package io.rvi.bench.bundle;

import static io.rvi.bench.docs.Page.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.docs.Question;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Citing;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.testing.Checkout;
import io.rvi.bench.upgrade.Upgrade;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the README and the results page show the same values and marks (warnings such as NOT
 * STEADY) as the bundles that they cite, and only figures that may be cited. Each figure is an
 * inline or reference link whose title is the figure's full id.
 */
@Tag("slow")
final class PublishedFiguresTest {
  private static final Pattern TITLED_LINK = Pattern.compile("\\[([^]]+)]\\(\\S+ \"([^\"]+)\"\\)");
  private static final Pattern DEFINITION = Pattern.compile("(?m)^(\\[[^]]+]): (.+)$");
  private static final Pattern DIGEST = Pattern.compile("rvi:\\p{XDigit}+");
  private static final Pattern NUMBER = Pattern.compile("(-?\\d+(?:\\.\\d+)?)(k?)");
  private static final Pattern LOAD = Pattern.compile("[\\d,]+ appends/s");
  private static final String STANDARD = "rvi:25d3670868ee#";

  /**
   * The Kafka version. It is the only number in the README's findings that is not a measured
   * figure.
   */
  private static final String KAFKA = "Kafka 4.4.0";

  /**
   * Limits the precision with which a figure is shown. One unit of the last digit must be at least
   * this share of the width of the figure's interval.
   */
  private static final double DIGIT_SHARE_MIN = 0.05;

  private BundleShelf shelf = new BundleShelf(ROOT.resolve("results"));
  private final Map<String, List<CitedFigure>> figures = new HashMap<>();
  private final Map<String, FigureBasis> bases = new HashMap<>();
  private final Map<String, CitingRule> rules = new HashMap<>();
  private final String findings =
      inlined(Files.readString(ROOT.resolve("README.md")))
          .replaceFirst("(?s).*FINDINGS: begin.*?-->(.*)<!-- FINDINGS.*", "$1");

  PublishedFiguresTest() throws IOException {}

  @Test
  void shouldTieEveryNumberOfTheReadmesFindingsToItsId() throws Exception {
    assertThat(check(findings)).isGreaterThan(30);
    String rest =
        TITLED_LINK
            .matcher(findings)
            .replaceAll("")
            .replaceAll("(?m)^\\|.*|<.*?>|`.*?`|]\\(.*?\\)", "");
    assertThat(rest.replace(KAFKA, ""))
        .as("text without ids")
        .doesNotContainPattern("(?<![a-z\\d])\\d");
  }

  @Test
  void shouldNameTheKafkaVersionThatWasMeasured() throws Exception {
    assertThat(findings).contains(KAFKA);
    for (Question question : Question.ofReadme()) {
      assertThat(question.bundle().read("report/report.md")).as(question.name()).contains(KAFKA);
    }
  }

  @Test
  void shouldTieEveryTableOfTheResultsPageToItsIds() throws Exception {
    String page = inlined(Files.readString(ROOT.resolve("docs/results.md")));

    assertThat(check(page.substring(page.indexOf("\n## "), page.indexOf("\n## The runs"))))
        .isGreaterThan(100);
  }

  @Test
  void shouldCiteOnlyCurrentBundlesAndNameTheirProblems() throws Exception {
    String text = Files.readString(ROOT.resolve("docs/results.md"));
    List<String> digests = digests(text);

    assertThat(digests(findings)).isNotEmpty().isSubsetOf(digests);
    for (String digest : digests) {
      Bundle bundle = shelf.find(digest);
      assertThat(bundle.validity()).as(digest).isIn(Validity.VALID, Validity.DEGRADED);
      assertThat(bundle.supersededBy()).as(digest).isEmpty();
      if (bundle.validity() == Validity.DEGRADED) {
        assertThat(text).as(digest).contains("DEGRADED").contains(problemsOfCells(bundle));
      }
    }
  }

  private static List<String> digests(String text) {
    return DIGEST.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  /**
   * Returns the labels of the problems that degrade a run. Such a run is published, because
   * repeating it until it is VALID would select its figures. Each problem must concern one cell.
   */
  private static List<String> problemsOfCells(Bundle bundle) throws BundleException {
    List<Problem> problems = Upgrade.problems(bundle);
    assertThat(problems)
        .isNotEmpty()
        .allMatch(one -> one.severity() == Severity.DEGRADED && !one.scope().cell().isEmpty());
    return problems.stream().map(Problem::label).toList();
  }

  /** The README gives both systems one row, which links to Kafka's counts. */
  @Test
  void shouldFindKafkasCrashCountsOnOurIsrToo() throws Exception {
    List<String> ids =
        TITLED_LINK
            .matcher(findings)
            .results()
            .map(link -> link.group(2))
            .filter(id -> id.contains("/kafka-") && id.contains("writesResumeAfter"))
            .toList();

    assertThat(ids).hasSize(8);
    for (String id : ids) {
      assertThat(figure(id.replace("/kafka-", "/isr-")).value()).isEqualTo(figure(id).value());
    }
  }

  @Test
  void shouldCiteOnlySoundFiguresInTheReadme() throws Exception {
    for (MatchResult link : TITLED_LINK.matcher(findings).results().toList()) {
      CitedFigure figure = figure(link.group(2));
      assertThat(citing(link.group(2))).as(link.group(2)).matches(Citing::isAllowedAlone);
      assertThat(basis(link.group(2)).sample(figure)).as(link.group(2)).doesNotStartWith("1 ");
      for (BigDecimal shown : numbers(link.group(1))) {
        assertThat(shown.ulp().doubleValue())
            .as("the last digit of %s", link.group())
            .isGreaterThanOrEqualTo(DIGIT_SHARE_MIN * (Figures.high(figure) - Figures.low(figure)));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[3](x \"" + STANDARD + "tolerance/isr-n3-none-1024/writes-resume.measured\")",
        "[3][a]\n\n[a]: x \"" + STANDARD + "tolerance/isr-n3-none-1024/writes-resume.measured\"",
        "[kept all records][undefined]",
        "[236 CPU STARVED](x \"rvi:838ed52d06d6#deployment/raft-n3-group-1024/pauses.followed.p99\")",
        "[n/a](x \"" + STANDARD + "tolerance/isr-n3-none-1024/writes-resume.measured\")",
        "[0.6 s](x \"" + STANDARD + "outage/isr-n3-none-1024/follower-kill.p50\")",
        "[none](x \"" + STANDARD + "outage/isr-n3-none-1024/follower-kill.p50\")",
        "[kept all records](x \"" + STANDARD + "durability/isr-n3-none-1024/all.lost\")",
        "[7.13 ms](x \"rvi:e1cdf32100f3#latency/etcd-n3-none-1024/append.response.p99\")",
        "| Replicas | p50 |\n|--|--|\n| 3 | 1.0 ms |",
        "| Replicas | At 7 appends/s |\n|--|--|\n| 3 | [0.6](x \""
            + STANDARD
            + "latency/isr-n3-none-1024/append.response.p50\") |"
      })
  void shouldRejectAWrongValueOrLoadAndAMissingValueMarkOrId(String markdown) {
    shelf = new BundleShelf(Checkout.released());

    assertThatThrownBy(() -> check(inlined(markdown))).isInstanceOf(AssertionError.class);
  }

  /** Rewrites reference links as inline links, and fails if one has no definition. */
  private static String inlined(String markdown) {
    String text = markdown;
    for (MatchResult definition : DEFINITION.matcher(markdown).results().toList()) {
      text = text.replace("]" + definition.group(1), "](" + definition.group(2) + ")");
    }
    assertThat(text).as("references without a definition").doesNotContain("][");
    return text;
  }

  /** Checks all tables and titled links, and returns the number of figures in them. */
  private int check(String markdown) throws Exception {
    for (String block : markdown.split("\n\n", -1)) {
      if (block.startsWith("|")) {
        checkTable(block.lines().map(PublishedFiguresTest::cells).toList());
      }
    }
    List<MatchResult> links = TITLED_LINK.matcher(markdown).results().toList();
    for (MatchResult link : links) {
      assertShows(link.group(1), link.group(2));
      assertThat(citing(link.group(2)).reasons()).as(link.group(2)).isEmpty();
    }
    return links.size();
  }

  private static List<String> cells(String line) {
    return Stream.of(line.substring(1, line.lastIndexOf('|')).split("\\|", -1))
        .map(String::strip)
        .toList();
  }

  /**
   * Checks that numbers without an id appear only in the header and the first column. If a column
   * header names a load, the figures in that column must have been measured at that load.
   */
  private void checkTable(List<List<String>> table) throws Exception {
    for (List<String> row : table.subList(2, table.size())) {
      for (int i = 1; i < row.size(); i++) {
        assertThat(TITLED_LINK.matcher(row.get(i)).replaceAll("")).doesNotContainPattern("\\d");
        Matcher load = LOAD.matcher(table.get(0).get(i));
        Matcher link = TITLED_LINK.matcher(row.get(i));
        if (load.find() && link.find()) {
          String rate = load.group().replace(",", "");
          // Also accept "operations". JMH benchmarks use that unit, because they can read as well
          // as append.
          assertThat(basis(link.group(2)).conditions(figure(link.group(2))))
              .containsAnyOf(rate, rate.replace("appends", "operations"));
        }
      }
    }
  }

  /** Returns the numbers in a text, with seconds converted to milliseconds. */
  private static List<BigDecimal> numbers(String text) {
    int power = text.matches("[\\d.]+ s\\b.*") ? 3 : 0;
    return NUMBER
        .matcher(text)
        .results()
        .map(
            one ->
                new BigDecimal(one.group(1)).scaleByPowerOfTen(one.group(2).isEmpty() ? power : 3))
        .toList();
  }

  /**
   * Asserts that the text shows the figure's rounded value, optionally its interval, and all its
   * marks.
   */
  private void assertShows(String text, String id) throws Exception {
    CitedFigure figure = figure(id);
    List<BigDecimal> numbers = numbers(text);
    switch (text) {
      case "none" -> assertThat(figure.likeControl()).as(id).isTrue();
      case "kept all records" -> assertThat(figure.value()).as(id).isZero();
      case "lost records" -> assertThat(figure.value()).as(id).isPositive();
      default -> assertThat(numbers.size()).as("numbers in %s", text).isIn(1, 3);
    }
    for (int i = 0; i < numbers.size(); i++) {
      double exact =
          Objects.requireNonNull(i == 0 ? figure.value() : i == 1 ? figure.low() : figure.high());
      assertThat(numbers.get(i))
          .as(id)
          .isEqualByComparingTo(
              BigDecimal.valueOf(exact).setScale(numbers.get(i).scale(), RoundingMode.HALF_UP));
    }
    for (Mark mark : figure.marks()) {
      assertThat(text).as(id).contains(mark.label());
    }
  }

  private Citing citing(String id) throws Exception {
    String key = id.substring(0, id.indexOf('#'));
    CitingRule rule = rules.get(key);
    if (rule == null) {
      rule = Upgrade.citingRule(shelf.find(key));
      rules.put(key, rule);
    }
    return rule.judge(figure(id));
  }

  private FigureBasis basis(String id) throws Exception {
    String key = id.substring(0, id.indexOf('#'));
    FigureBasis basis = bases.get(key);
    if (basis == null) {
      basis = new FigureBasis(shelf.find(key));
      bases.put(key, basis);
    }
    return basis;
  }

  private CitedFigure figure(String id) throws Exception {
    String key = id.substring(0, id.indexOf('#'));
    List<CitedFigure> held = figures.get(key);
    if (held == null) {
      held = StoredReport.figures(shelf.find(key));
      figures.put(key, held);
    }
    FigureId wanted = FigureId.parse(id.substring(key.length() + 1));
    return held.stream()
        .filter(figure -> figure.id().equals(wanted))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no figure " + id));
  }
}

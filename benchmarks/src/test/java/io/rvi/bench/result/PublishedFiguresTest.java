package io.rvi.bench.result;

import static io.rvi.bench.docs.Page.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.stats.Mark;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The README and the results page show the values and marks that their bundles hold.
 *
 * <p>A number is tied to its id in one of three ways. In text, it is a link with the id as its
 * title. In a table with one row per replica count, the column's header is such a link, with {@code
 * {n}} for the count. In a table with one column per cell, the last column has the id of the row's
 * first figure. An id without a digest belongs to the first bundle that the README links.
 */
final class PublishedFiguresTest {
  private static final Pattern TITLED_LINK = Pattern.compile("\\[([^]]+)]\\(\\S+ \"([^\"]+)\"\\)");
  private static final Pattern DIGEST = Pattern.compile("rvi:\\p{XDigit}+");
  private static final Pattern NUMBER = Pattern.compile("(-?\\d+(?:\\.\\d+)?)(k?)");

  private final BundleShelf shelf = new BundleShelf(ROOT.resolve("results"));
  private final Map<String, List<CitedFigure>> figures = new HashMap<>();
  private final String readme = Files.readString(ROOT.resolve("README.md"));
  private final Bundle headline =
      Bundle.open(ROOT.resolve(readme.replaceFirst("(?s).*?\\((results/[^/)]+)/.*", "$1")));

  PublishedFiguresTest() throws IOException {}

  @Test
  void shouldTieEveryNumberOfTheReadmesFindingsToItsId() throws Exception {
    String findings = readme.replaceFirst("(?s).*FINDINGS: begin.*?-->(.*)<!-- FINDINGS.*", "$1");

    // ConclusionsTest ties the decision table to the bundle.
    assertThat(check(findings.replaceAll("(?m)^\\|.*", ""))).isGreaterThan(8);
    String rest =
        TITLED_LINK.matcher(findings).replaceAll("").replaceAll("(?m)^\\|.*|`.*?`|]\\(.*?\\)", "");
    assertThat(rest).as("text without ids").doesNotContainPattern("(?<![a-z\\d])\\d");
  }

  @Test
  void shouldTieEveryTableOfTheResultsPageToItsIds() throws Exception {
    String page = Files.readString(ROOT.resolve("docs/results.md"));

    assertThat(check(page.substring(page.indexOf("\n## ")))).isGreaterThan(200);
  }

  @Test
  void shouldStateTheValidityOfTheFirstBundle() {
    assertThat(readme).contains("The `standard` run is [" + headline.validity() + "]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "docs/results.md"})
  void shouldCiteOnlyCurrentValidBundles(String page) throws Exception {
    String text = Files.readString(ROOT.resolve(page));
    List<String> digests =
        DIGEST.matcher(text).results().map(MatchResult::group).distinct().toList();

    assertThat(digests).isNotEmpty();
    for (String digest : digests) {
      Bundle bundle = shelf.find(digest);
      assertThat(bundle.validity()).as(digest).isEqualTo(Validity.VALID);
      assertThat(bundle.supersededBy()).as(digest).isEmpty();
    }
  }

  @Test
  void shouldCiteOnlyUnmarkedFiguresInTheReadme() throws Exception {
    assertThat(headline.validity()).isEqualTo(Validity.VALID);
    for (MatchResult link : TITLED_LINK.matcher(readme).results().toList()) {
      assertThat(figure(link.group(2)).marks()).as(link.group(2)).isEmpty();
    }
    assertThat(readme).as("marks in the table").doesNotContainPattern("ms \\[");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[3](x \"tolerance/isr-n3-none-1024/writes-resume.measured\")",
        "[n/a](x \"tolerance/isr-n3-none-1024/writes-resume.measured\")",
        "[7.13 ms](x \"rvi:e1cdf32100f3#latency/etcd-n3-none-1024/append.response.p99\")",
        "| Replicas | p50 |\n|--|--|\n| 3 | 1.0 ms |"
      })
  void shouldRejectAWrongValueAndAMissingValueMarkOrId(String markdown) {
    assertThatThrownBy(() -> check(markdown)).isInstanceOf(AssertionError.class);
  }

  /** Checks all tables and titled links, and returns the number of figures in them. */
  private int check(String markdown) throws Exception {
    int checked = 0;
    for (String block : markdown.split("\n\n", -1)) {
      if (block.startsWith("|")) {
        checked += checkTable(block.lines().map(PublishedFiguresTest::cells).toList());
        continue;
      }
      for (MatchResult link : TITLED_LINK.matcher(block).results().toList()) {
        assertShows(link.group(1), link.group(2));
        checked++;
      }
    }
    return checked;
  }

  private static List<String> cells(String line) {
    return Stream.of(line.substring(1, line.lastIndexOf('|')).split("\\|", -1))
        .map(String::strip)
        .toList();
  }

  private int checkTable(List<List<String>> table) throws Exception {
    List<String> header = table.get(0);
    int checked = 0;
    for (List<String> row : table.subList(2, table.size())) {
      for (int i = 1; i < row.size(); i++) {
        if (!header.get(i).equals("Id") && !row.get(i).equals("-")) {
          assertShows(row.get(i), id(header.get(i), row));
          checked++;
        }
      }
    }
    return checked;
  }

  private static String id(String column, List<String> row) {
    if (column.startsWith("`")) {
      return row.get(row.size() - 1).replaceFirst("/[^/]+/", "/" + column + "/").replace("`", "");
    }
    assertThat(column).as("a column's id").matches(TITLED_LINK);
    return TITLED_LINK.matcher(column).replaceFirst("$2").replace("{n}", row.get(0));
  }

  /** The text is a rounded value with an optional interval, and has all of the figure's marks. */
  private void assertShows(String text, String id) throws Exception {
    CitedFigure figure = figure(id);
    List<MatchResult> numbers = NUMBER.matcher(text).results().toList();
    assertThat(numbers.size()).as("numbers in %s", text).isIn(1, 3);
    for (int i = 0; i < numbers.size(); i++) {
      BigDecimal shown =
          new BigDecimal(numbers.get(i).group(1))
              .scaleByPowerOfTen(numbers.get(i).group(2).isEmpty() ? 0 : 3);
      double exact =
          Objects.requireNonNull(i == 0 ? figure.value() : i == 1 ? figure.low() : figure.high());
      assertThat(shown)
          .as(id)
          .isEqualByComparingTo(
              BigDecimal.valueOf(exact).setScale(shown.scale(), RoundingMode.HALF_UP));
    }
    for (Mark mark : figure.marks()) {
      assertThat(text).as(id).contains(mark.label());
    }
  }

  private CitedFigure figure(String id) throws Exception {
    int hash = id.indexOf('#');
    String bundle = id.substring(0, Math.max(hash, 0));
    List<CitedFigure> held = figures.get(bundle);
    if (held == null) {
      held = (bundle.isEmpty() ? headline : shelf.find(bundle)).figures();
      figures.put(bundle, held);
    }
    FigureId wanted = FigureId.parse(id.substring(hash + 1));
    return held.stream()
        .filter(figure -> figure.id().equals(wanted))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no figure " + id));
  }
}

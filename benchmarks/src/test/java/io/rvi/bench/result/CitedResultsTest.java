package io.rvi.bench.result;

import static io.rvi.bench.docs.Page.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.Page;
import io.rvi.bench.stats.Mark;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Whatever the project's own texts cite is there, is the figure, and is small enough to clone. */
final class CitedResultsTest {
  /** What examples use, which no bundle has. */
  private static final String EXAMPLE = "rvi:0123456789ab";

  private static final Pattern CITATION = Pattern.compile("(rvi:[0-9a-f]{12})(#[\\w./=-]+[\\w])?");

  /** A figure's id, with or without the digest of its bundle. */
  private static final Pattern ID =
      Pattern.compile("[`#]([a-z]+/(?:isr|raft)-n\\d[\\w-]*/[\\w./=-]+)`");

  private static final long FILE_MAX = 2 << 20;
  private static final long PAGE_MAX = 3 << 20;
  private static final long BUNDLE_MAX = 30 << 20;

  private final BundleShelf shelf = new BundleShelf(ROOT.resolve("results"));

  /** The ids cited of each bundle. */
  private static Map<String, Set<String>> citations() throws IOException {
    Map<String, Set<String>> citations = new TreeMap<>();
    for (Page page : Page.all()) {
      // The index below this mark lists what is there, cited or not.
      String words = page.text().replaceFirst("(?s)<!-- INDEX: begin.*", "");
      Matcher citation = CITATION.matcher(words);
      while (citation.find()) {
        if (!citation.group(1).equals(EXAMPLE)) {
          Set<String> ids = citations.computeIfAbsent(citation.group(1), key -> new TreeSet<>());
          if (citation.group(2) != null) {
            ids.add(citation.group(2).substring(1));
          }
        }
      }
    }
    return citations;
  }

  @Test
  void shouldHoldEveryFigureThatIsCited() throws Exception {
    for (Map.Entry<String, Set<String>> cited : citations().entrySet()) {
      Bundle bundle = shelf.find(cited.getKey());
      assertThat(bundle.figures().stream().map(figure -> figure.id().toString()))
          .as(cited.getKey())
          .containsAll(cited.getValue());
    }
  }

  @Test
  void shouldHoldEveryFigureOfTheFindings() throws Exception {
    Set<String> held = new TreeSet<>();
    for (String cited : citations().keySet()) {
      shelf.find(cited).figures().stream()
          .filter(figure -> figure.value() != null)
          .forEach(figure -> held.add(figure.id().toString()));
    }
    Matcher id = ID.matcher(Files.readString(ROOT.resolve("docs/results.md")));
    Set<String> named = new TreeSet<>();
    while (id.find()) {
      named.add(id.group(1));
    }
    assertThat(named).hasSizeGreaterThan(10);
    assertThat(held).containsAll(named);
  }

  @Test
  void shouldShowFirstResultsAsTheirReportHasThem() throws Exception {
    String first =
        Files.readString(ROOT.resolve("README.md"))
            .replaceFirst("(?s).*<!-- FIRST-RESULTS: begin", "")
            .replaceFirst("(?s)<!-- FIRST-RESULTS: end.*", "");
    Matcher cited = CITATION.matcher(first);
    assertThat(cited.find()).isTrue();
    String report = shelf.find(cited.group(1)).read("report/report.md");
    List<Map<String, String>> reported = rows(report);
    assertThat(rows(first))
        .hasSizeGreaterThan(3)
        .allMatch(
            row -> reported.stream().anyMatch(full -> full.entrySet().containsAll(row.entrySet())),
            "has the values of one row of the report, under the same column names");
  }

  @Test
  void shouldTabulateTheValuesThatTheIdsName() throws Exception {
    List<Map<String, String>> rows = rows(Files.readString(ROOT.resolve("docs/results.md")));
    rows.removeIf(row -> !row.containsKey("ISR"));
    assertThat(rows).hasSizeGreaterThan(10);
    for (Map<String, String> row : rows) {
      String id = row.getOrDefault("Id", "").replace("`", "");
      assertShows(row.getOrDefault("ISR", ""), ResultId.parse(id));
      assertShows(row.getOrDefault("Raft", ""), ResultId.parse(id.replace("/isr-", "/raft-")));
    }
  }

  @Test
  void shouldTabulateTheValuesAndMarksOfTheCellsThatColumnsName() throws Exception {
    int checked = 0;
    for (Map<String, String> row : rows(Files.readString(ROOT.resolve("docs/results.md")))) {
      for (Map.Entry<String, String> column : row.entrySet()) {
        if (column.getKey().startsWith("`") && !column.getValue().equals("-")) {
          String id =
              row.getOrDefault("Id", "").replaceFirst("/[^/]+/", "/" + column.getKey() + "/");
          ResultId parsed = ResultId.parse(id.replace("`", ""));
          assertShows(column.getValue(), parsed);
          for (Mark mark : figure(parsed).marks()) {
            assertThat(column.getValue()).as(id).contains(mark.label());
          }
          checked++;
        }
      }
    }
    assertThat(checked).isGreaterThan(50);
  }

  private CitedFigure figure(ResultId id) throws Exception {
    return shelf.find("rvi:" + id.bundle()).figures().stream()
        .filter(candidate -> candidate.id().equals(id.figure()))
        .findFirst()
        .orElseThrow();
  }

  /** A cell is a dash, or a rounded value with an optional interval. */
  private void assertShows(String cell, ResultId id) throws Exception {
    if (cell.equals("-")) {
      return;
    }
    CitedFigure figure = figure(id);
    List<BigDecimal> shown =
        Pattern.compile("\\d+(\\.\\d+)?")
            .matcher(cell)
            .results()
            .map(number -> new BigDecimal(number.group()))
            .toList();
    assertThat(shown.size()).as("numbers in %s", cell).isIn(1, 3);
    for (int i = 0; i < shown.size(); i++) {
      double exact =
          Objects.requireNonNull(i == 0 ? figure.value() : i == 1 ? figure.low() : figure.high());
      assertThat(shown.get(i))
          .as("%s", id)
          .isEqualByComparingTo(
              BigDecimal.valueOf(exact).setScale(shown.get(i).scale(), RoundingMode.HALF_UP));
    }
  }

  /** The body rows of all tables, keyed by column name. */
  private static List<Map<String, String>> rows(String markdown) {
    List<Map<String, String>> rows = new ArrayList<>();
    for (String block : markdown.split("\n\n", -1)) {
      List<String[]> table =
          block
              .lines()
              .filter(line -> line.startsWith("|"))
              .map(line -> line.split("(?<!\\\\)\\|", -1))
              .toList();
      for (String[] cells : table.stream().skip(2).toList()) {
        Map<String, String> row = new TreeMap<>();
        for (int i = 1; i < cells.length - 1; i++) {
          row.put(table.get(0)[i].strip(), cells[i].strip());
        }
        rows.add(row);
      }
    }
    return rows;
  }

  @Test
  void shouldBeSmallEnoughToBeCloned() throws Exception {
    for (String cited : citations().keySet()) {
      Bundle bundle = shelf.find(cited);
      long bytes = 0;
      for (String path : BundleFile.list(bundle.directory())) {
        long size = Files.size(bundle.directory().resolve(path));
        assertThat(size).as(path).isLessThan(path.endsWith(".html") ? PAGE_MAX : FILE_MAX);
        bytes += size;
      }
      assertThat(bytes).as(cited).isLessThan(BUNDLE_MAX);
    }
  }
}

package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps the manual, which is the README and the pages under {@code docs}, short enough to read. */
final class ManualSizeTest {
  private static final int PAGES_MAX = 20;
  private static final int WORDS_MAX = 24_000;
  private static final int README_WORDS_MAX = 800;
  private static final int README_COLUMNS_MAX = 8;
  private static final Path README = Page.ROOT.resolve("README.md");
  private static final Pattern WORD = Pattern.compile("\\S+");

  @Test
  void shouldStayWithinThePageLimit() throws IOException {
    assertThat(manual()).hasSizeBetween(2, PAGES_MAX);
  }

  @Test
  void shouldStayWithinTheWordLimit() throws IOException {
    assertThat(manual().stream().mapToLong(page -> words(page.text())).sum())
        .as("words in the manual, without generated text")
        .isLessThanOrEqualTo(WORDS_MAX);
  }

  @Test
  void shouldKeepTheReadmeShortAndItsTablesNarrow() throws IOException {
    String readme = Page.read(README).text();

    assertThat(words(readme)).as("words in the README").isLessThanOrEqualTo(README_WORDS_MAX);
    assertThat(readme.lines().filter(line -> line.startsWith("|")))
        .allSatisfy(
            row ->
                assertThat(row.chars().filter(character -> character == '|').count() - 1)
                    .as("columns")
                    .isLessThanOrEqualTo(README_COLUMNS_MAX));
  }

  @Test
  void shouldNotCountGeneratedText() {
    assertThat(words("# Title\n\none two\n")).isEqualTo(4);
    assertThat(words("one two\n" + ReferencePagesTest.MARKER + "three")).isEqualTo(2);
  }

  private static List<Page> manual() throws IOException {
    Path docs = Page.ROOT.resolve("docs");
    return Page.all().stream()
        .filter(page -> page.file().equals(README) || page.file().startsWith(docs))
        .toList();
  }

  /** Counts as {@code wc -w} does, up to the generated text. */
  private static long words(String text) {
    int generated = text.indexOf(ReferencePagesTest.MARKER);
    return WORD.matcher(generated < 0 ? text : text.substring(0, generated)).results().count();
  }
}

package io.rvi.bench.bundle;

import static io.rvi.bench.docs.Page.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.Page;
import io.rvi.bench.docs.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that the project's pages cite only figures that exist, and that the bundles are small
 * enough to clone.
 */
final class CitedResultsTest {
  /** The placeholder id in examples, which belongs to no bundle. */
  private static final String EXAMPLE = "rvi:0123456789ab";

  private static final Pattern CITATION = Pattern.compile("(rvi:[0-9a-f]{12})(#[\\w./=-]+[\\w])?");

  private static final long FILE_MAX = 2 << 20;
  private static final long PAGE_MAX = 3 << 20;
  private static final long BUNDLE_MAX = 30 << 20;
  private static final long EDITION_MAX = 50 << 20;

  private final BundleShelf shelf = new BundleShelf(ROOT.resolve("results"));

  /** Returns the cited ids, grouped by bundle. */
  private static Map<String, Set<String>> citations() throws IOException {
    Map<String, Set<String>> citations = new TreeMap<>();
    for (Page page : Page.all()) {
      // Ignore the index below this marker, because it lists every bundle, whether or not it is
      // cited.
      String words = page.withoutBreaks().replaceFirst("(?s)<!-- INDEX: begin.*", "");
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
      if (cited.getValue().isEmpty() && isInHistory(cited.getKey())) {
        continue;
      }
      Bundle bundle = shelf.find(cited.getKey());
      assertThat(bundle.figures().stream().map(figure -> figure.id().toString()))
          .as(cited.getKey())
          .containsAll(cited.getValue());
    }
  }

  private boolean isInHistory(String key) throws BundleException {
    return shelf.index().explainRemoved(key).isPresent();
  }

  @Test
  void shouldKeepTheEditionSmall() throws Exception {
    long bytes = 0;
    for (Question question : Question.published()) {
      Path directory = question.bundle().directory();
      for (String path : BundleFile.list(directory)) {
        bytes += Files.size(directory.resolve(path));
      }
    }

    assertThat(bytes).isPositive().isLessThan(EDITION_MAX);
  }

  @Test
  void shouldBeSmallEnoughToBeCloned() throws Exception {
    for (Question question : Question.published()) {
      Bundle bundle = question.bundle();
      long bytes = 0;
      for (String path : BundleFile.list(bundle.directory())) {
        long size = Files.size(bundle.directory().resolve(path));
        assertThat(size).as(path).isLessThan(path.endsWith(".html") ? PAGE_MAX : FILE_MAX);
        bytes += size;
      }
      assertThat(bytes).as(question.name()).isLessThan(BUNDLE_MAX);
    }
  }
}

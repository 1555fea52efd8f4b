package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that relative links lead to existing files and headings. External links are not fetched.
 */
@Tag("slow")
final class LinksTest {
  private static final Pattern MANUAL_PATH =
      Pattern.compile("\\b(docs/[\\w/-]+|(benchmarks(/\\w+)?|common-api|\\w+-impl)/README)\\.md");

  @ParameterizedTest
  @MethodSource("io.rvi.bench.docs.Page#all")
  void shouldResolveEveryLink(Page page) throws IOException {
    assertThat(brokenLinks(page)).as("broken links in %s", page).isEmpty();
  }

  @Test
  void shouldListEveryPageOfTheManualInItsIndex() throws IOException {
    Path docs = Page.ROOT.resolve("docs");
    List<String> pages =
        Page.all().stream()
            .map(Page::file)
            .filter(file -> file.startsWith(docs))
            .map(file -> docs.relativize(file).toString())
            .filter(name -> !name.equals("README.md"))
            .toList();

    assertThat(Page.read(docs.resolve("README.md")).links()).containsAll(pages);
  }

  @Test
  void shouldNameOnlyExistingPagesInMessagesAndComments() throws IOException {
    List<String> paths =
        Page.sources().stream()
            .flatMap(source -> MANUAL_PATH.matcher(source.text()).results())
            .map(MatchResult::group)
            .toList();

    assertThat(paths).isNotEmpty().allMatch(path -> Files.exists(Page.ROOT.resolve(path)));
  }

  @Test
  void shouldIgnorePagesThatAUserWrote(@TempDir Path checkout) throws IOException {
    List<Path> own = Page.all().stream().map(page -> checkout.resolve(page.toString())).toList();
    List<Path> files = new ArrayList<>(own);
    for (String name : List.of("notes.md", "review/review.md", "benchmarks/out/report.md")) {
      files.add(checkout.resolve(name));
    }
    for (Path file : files) {
      Files.createDirectories(file.resolve("..").normalize());
      Files.createFile(file);
    }

    assertThat(Page.ofCheckout(checkout)).map(Page::file).containsExactlyInAnyOrderElementsOf(own);
  }

  @Test
  void shouldReportMissingFilesAndAnchors(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("a.md"),
            """
            # The `run` command, again
            # The `run` command, again
            [ok](#the-run-command-again) [ok](a.md#the-run-command-again-1) `[code](c.md)`
            [anchor](a.md#other) [file](b.md) ![image](b.svg)

            <picture>
              <source srcset="c.svg"><img src="d.svg">
            </picture>
            """);

    assertThat(brokenLinks(Page.read(file)))
        .containsExactly("a.md#other", "b.md", "b.svg", "c.svg", "d.svg");
  }

  private static List<String> brokenLinks(Page page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : page.links()) {
      URI uri = URI.create(link);
      if (!uri.isAbsolute() && !resolves(page.file(), uri)) {
        broken.add(link);
      }
    }
    return broken;
  }

  private static boolean resolves(Path from, URI link) throws IOException {
    Path target = link.getPath().isEmpty() ? from : from.resolveSibling(link.getPath());
    return Files.exists(target)
        && (link.getFragment() == null || Page.read(target).anchors().contains(link.getFragment()));
  }
}

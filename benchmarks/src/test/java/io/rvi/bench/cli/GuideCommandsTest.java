package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.DocumentedCommand;
import io.rvi.bench.docs.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the guide's quick commands. For commands that start clusters, {@link DocumentedUsageTest}
 * checks the plan instead.
 */
@Tag("slow")
@Isolated("sets a system property")
final class GuideCommandsTest {
  private static final Set<String> QUICK = Set.of("cite", "config", "plan", "review", "show");
  private static final Path GUIDE = Page.ROOT.resolve("docs/guide");
  private static final Path DESIGN_REVIEW = GUIDE.resolve("choosing-a-design.md");

  @TempDir Path temp;

  /** Makes the published bundles the only bundles, as they are for a new user. */
  @BeforeEach
  void pointAtThePublishedBundles() {
    System.setProperty(BundleOptions.PUBLISHED_PROPERTY, Page.ROOT.resolve("results").toString());
  }

  @AfterEach
  void forgetThePublishedBundles() {
    System.clearProperty(BundleOptions.PUBLISHED_PROPERTY);
  }

  @Test
  void shouldPrintWhatTheDesignReviewShows() throws IOException {
    Page page = guide().filter(one -> one.file().equals(DESIGN_REVIEW)).findFirst().orElseThrow();

    Page readme = Page.read(Page.ROOT.resolve("README.md"));
    Files.writeString(temp.resolve("ledger.yaml"), readme.blocks("yaml").get(0));
    String printed = quickCommands(page).map(this::run).collect(Collectors.joining());

    assertThat(page.blocks("text"))
        .isNotEmpty()
        .allSatisfy(sample -> assertThat(printed).containsIgnoringWhitespaces(sample));
  }

  /**
   * Checks only the plan for the README's example. Producing the README's sample table needs
   * clusters, so {@code .ci/install readme} checks the table.
   */
  @Test
  void shouldPlanTheReadmesQuestion() throws IOException {
    Page readme = Page.read(Page.ROOT.resolve("README.md"));
    Path question = temp.resolve("mine.yaml");
    Files.writeString(question, readme.blocks("yaml").get(0));

    assertThat(new Shell().run(0, "plan", "--preset", "brief", "-c", question))
        .contains("survived can be cited", "Its times cannot be cited", "--preset standard");
  }

  static Stream<DocumentedCommand> otherCommands() throws IOException {
    return guide()
        .filter(page -> !page.file().equals(DESIGN_REVIEW))
        .flatMap(GuideCommandsTest::quickCommands);
  }

  @ParameterizedTest
  @MethodSource("otherCommands")
  void shouldRunAQuickCommand(DocumentedCommand command) {
    assertThat(run(command)).as("%s", command.arguments()).isNotBlank();
  }

  private static Stream<Page> guide() throws IOException {
    return Page.all().stream().filter(page -> page.file().startsWith(GUIDE));
  }

  private static Stream<DocumentedCommand> quickCommands(Page page) {
    return DocumentedCommand.on(page).stream().filter(one -> QUICK.contains(one.name())).distinct();
  }

  /**
   * Runs a command and requires exit code 0. Any files that the command writes are redirected to a
   * directory outside the repository.
   */
  private String run(DocumentedCommand command) {
    List<String> arguments = new ArrayList<>(command.options());
    int to = arguments.indexOf("--to");
    if (to >= 0) {
      arguments.set(to + 1, temp.resolve(arguments.get(to + 1)).toString());
    }
    arguments.replaceAll(word -> word.equals("ledger.yaml") ? temp.resolve(word).toString() : word);
    arguments.add(0, command.name());
    return new Shell(command.environment()).run(0, arguments.toArray());
  }
}

package io.rvi.bench.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.RunConfigReader;
import io.rvi.bench.experiment.Claims;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.report.RunJson;
import io.rvi.bench.result.BundleShelf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fails when a generated table is stale, or rewrites it when {@code UPDATE_DOCS} is set. */
final class ReferencePagesTest {
  private static final String UPDATE =
      "UPDATE_DOCS=1 mvn -B test -pl benchmarks -am -Dtest=ReferencePagesTest"
          + " -Dsurefire.failIfNoSpecifiedTests=false";

  /** The line that precedes the generated text of a page. */
  static final String MARKER = "<!-- Generated from here on by: " + UPDATE + " -->\n";

  private static final String NEVER_JUDGED = "C(17|2[2-7]|29|3[0-2])";

  @Test
  void shouldListTheSettingsOfTheDefaultRun() throws IOException {
    check(
        "docs/reference/configuration.md",
        "| Key | Default | Description |\n|---|---|---|\n",
        new RunConfigReader(Lab.backends())
            .read(new ConfigSources(null, Map.of(), List.of())).assignments().stream()
                .filter(setting -> !setting.key().matches("(isr|raft)\\..*"))
                .map(
                    setting ->
                        row(
                            "`" + setting.key() + "`",
                            "`" + setting.text() + "`",
                            setting.meaning())));
  }

  @Test
  void shouldListEveryClaimThatAnExperimentJudges() throws Exception {
    // Any plan will do: every run states all claims.
    BundleShelf shelf = new BundleShelf(Page.ROOT.resolve("results"));
    Plan plan = RunJson.plan(shelf.find("rvi:560f7540229d").read(RunJson.PLAN_PATH));
    Claims claims = Claims.of(plan, new Findings(List.of(), List.of(), List.of(), false));

    check(
        "docs/reference/claims.md",
        "| Id | Claim |\n|---|---|\n",
        claims.claims().stream()
            .filter(claim -> !claim.id().matches(NEVER_JUDGED))
            .map(claim -> row(claim.id(), claim.claim())));
  }

  private static String row(String... cells) {
    return Stream.of(cells)
        .map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  private static void check(String page, String header, Stream<String> rows) throws IOException {
    Path file = Page.ROOT.resolve(page);
    String text = Files.readString(file);
    assertThat(text).as(page).contains(MARKER);
    String introduction = text.substring(0, text.indexOf(MARKER));
    String expected = introduction + MARKER + "\n" + header + rows.collect(Collectors.joining());
    if (System.getenv("UPDATE_DOCS") != null) {
      Files.writeString(file, expected);
    }
    assertThat(file).as("%s is stale; run %s", page, UPDATE).hasContent(expected);
  }
}

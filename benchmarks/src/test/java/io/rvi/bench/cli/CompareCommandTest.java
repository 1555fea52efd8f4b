package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.report.BundleComparison;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureFiles;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Json;
import io.rvi.bench.result.Section;
import io.rvi.bench.result.Validity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** What {@code compare} shows first, and what it leaves to {@code --all}. */
final class CompareCommandTest {
  private static final Path STANDARD = Path.of("../results/20261218T173512Z-b20d1058");
  private static final Path OUTAGES = Path.of("../results/20261220T075151Z-7529669e");

  private final Shell rvi = new Shell();
  @TempDir Path temp;

  @Test
  void shouldFitOneScreenAtAnyWidth() throws IOException {
    Bundle a = Bundle.open(STANDARD);
    Bundle b = Bundle.open(OUTAGES);
    ComparisonText text = new ComparisonText(a, b, BundleComparison.of(a, b));

    for (int columns : List.of(80, 160)) {
      List<String> lines = text.screen(columns);
      assertThat(
              lines.stream().mapToDouble(line -> Math.ceil(line.length() / (double) columns)).sum())
          .isBetween(18.0, 23.0);
      assertThat(String.join("\n", lines))
          .contains("B/A", "--all")
          .doesNotContainPattern("absent|\\.\\d{5}");
    }
  }

  @Test
  void shouldRankSharedResultsByRelativeChangeAndKeepTheRestForAll() throws IOException {
    Path a =
        bundle(
            "1",
            Map.of(
                "same", 0, "up", 10, "down", 30, "lost", 0, "f00.t01", 1, "trials", 1, "own", 1));
    Path b =
        bundle("1", Map.of("same", 0, "up", 20, "down", 10, "lost", 1, "f00.t01", 9, "trials", 9));

    assertThat(rvi.run(0, "compare", a, b))
        .containsSubsequence("/lost", "/down", "/up", "/same", "other 3 figures")
        .doesNotContain("Conditions", "/own", "/f00", "/trials");
    assertThat(rvi.run(0, "compare", a, b, "--all"))
        .contains("/own", "B absent", "/f00", "/trials");
    assertThat(Json.parse(rvi.run(0, "compare", a, b, "--json")).path("figures")).hasSize(7);
  }

  @Test
  void shouldTellTwoBuildsOfAnOutsideBackendApart() throws IOException {
    assertThat(rvi.run(0, "compare", bundle("1", Map.of()), bundle("2", Map.of())))
        .containsPattern("backendPath/outside\\.jar: 1+\\S* against 2+")
        .contains("No result has a value in both");
  }

  private Path bundle(String hashDigit, Map<String, Integer> values) throws IOException {
    Bundle model = Bundle.open(OUTAGES);
    BundleWriter writer =
        BundleWriter.create(temp, Instant.EPOCH, model.read("plan.json").getBytes(UTF_8));
    writer.add(Section.CONFIG, "resolved.json", model.read("config/resolved.json"));
    writer.add(Section.ENV, "environment.json", model.read("env/environment.json"));
    String jarHash = hashDigit.repeat(64);
    ObjectNode backends = Json.object().put("version", 1);
    backends.putObject("backends");
    backends.putArray("backendPath").addObject().put("name", "outside.jar").put("sha256", jarHash);
    writer.add(Section.CONFIG, "backends.json", Json.text(backends));
    List<CitedFigure> figures = new ArrayList<>();
    values.forEach(
        (metric, value) -> figures.add(CitedFigure.of(new FigureId("a", "b", metric), value, "")));
    FigureFiles.write(figures, writer);
    writer.close(Validity.VALID, List.of());
    return writer.directory();
  }
}

package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.MeaningFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Qualifiers;
import io.rvi.bench.testing.Checkout;
import io.rvi.bench.upgrade.Inferred;
import io.rvi.bench.upgrade.Upgrade;
import io.rvi.bench.verify.StoredValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces all descriptive text in a bundle of the current format, and checks that verification and
 * warnings do not change.
 */
@Tag("slow")
final class RewordingTest {
  /** A stored preview bundle that has rows with warning marks and claims with verdicts. */
  private static final Path STORED = Checkout.bundle("20261220T125532Z-5922653b");

  private static final Set<String> SENTENCES =
      Set.of("note", "notes", "remark", "expected", "claim", "meaning");

  /** Fields whose text affects no decision, but is still checked when a bundle is verified. */
  private static final Set<String> EVIDENCE = Set.of("stamp", "marks", "seen");

  /**
   * Replacement text with phrases that would mislead any code that still parsed the old wording.
   */
  private static final String MISLEADING =
      "SATURATED: pooled over 17 operations, FAILED, 3 VIOLATED";

  @TempDir Path temp;

  @Test
  void shouldVerifyAndWarnAlikeWhateverTheWords() throws IOException {
    Bundle bundle = current();
    String before = firstScreen(bundle);

    Bundle reworded = reword(bundle, SENTENCES);
    assertThat(new Rederivation(reworded).verify()).isEmpty();
    assertThat(firstScreen(reworded)).contains("PREVIEW").isEqualTo(before);

    Bundle misquoted = reword(reworded, EVIDENCE);
    assertThat(misquoted.read(RunFiles.TABLE))
        .contains(MISLEADING)
        .doesNotContain("PREVIEW", "LINKS DELAYED");
    assertThat(firstScreen(misquoted)).isEqualTo(before);
    assertThat(new Rederivation(misquoted).verify())
        .anyMatch(complaint -> complaint.startsWith(RunFiles.TABLE));
  }

  @Test
  void shouldStoreWhatWasParsedBeforeAndVerifyIt() throws IOException {
    Bundle bundle = current();
    Qualifiers stored = MeaningFiles.qualifiers(bundle);
    DecisionTable table = RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class);
    assertThat(stored.marks()).isNotEmpty();
    assertThat(stored).isEqualTo(Inferred.qualifiers(table, bundle.figures(), stored.coldJvms()));

    Bundle edited =
        edit(
            bundle,
            (name, tree) -> {
              if (name.equals("qualifiers.json")) {
                ((ObjectNode) tree).putObject("marks");
              }
            });

    assertThat(new Rederivation(edited).verify())
        .singleElement()
        .asString()
        .startsWith(RunFiles.QUALIFIERS);
  }

  @Test
  void shouldTreatTheMarksOfAFigureAsValues() {
    String figure = "{\"unit\": \"ms\", \"marks\": [\"NOT_STEADY\"]}";

    assertThat(StoredValues.match("a.json", figure, figure.replace("NOT_STEADY", "FAILED")))
        .isFalse();
  }

  /** Returns the report up to its reference section, which quotes the stored sentences. */
  private static String firstScreen(Bundle bundle) throws IOException {
    String report = Objects.requireNonNull(ReportFiles.of(bundle).get(ReportFiles.MARKDOWN));
    assertThat(report).contains("## Reference");
    return report.substring(0, report.indexOf("## Reference"));
  }

  private Bundle current() throws IOException {
    Bundle bundle = SharedRuns.copy(STORED, temp);
    RunReport report = RunReport.of(bundle);
    Conditions.Standing standing = StoredReport.standing(bundle);
    List<Problem> problems = Upgrade.problems(bundle);
    BundleWriter writer = BundleWriter.reopen(bundle);
    report.write(writer, standing, problems);
    writer.close(bundle.validity(), bundle.reasons());
    return Bundle.open(bundle.directory());
  }

  private static Bundle edit(Bundle bundle, BiConsumer<String, JsonNode> change)
      throws IOException {
    Map<String, String> files = new HashMap<>();
    for (String path : bundle.files("derived/")) {
      String name = path.substring("derived/".length());
      String text = bundle.read(path);
      if (name.endsWith(".json")) {
        JsonNode tree = Json.parse(text);
        change.accept(name, tree);
        text = Json.text(tree);
      }
      files.put(name, text);
    }
    BundleWriter writer = BundleWriter.reopen(bundle);
    for (Map.Entry<String, String> file : files.entrySet()) {
      writer.add(BundleDirectory.DERIVED, file.getKey(), file.getValue());
    }
    writer.close(bundle.validity(), bundle.reasons());
    return Bundle.open(bundle.directory());
  }

  private static Bundle reword(Bundle bundle, Set<String> fields) throws IOException {
    return edit(
        bundle,
        (name, tree) -> {
          if (!name.equals("qualifiers.json")) {
            reword(tree, fields);
          }
        });
  }

  private static void reword(JsonNode node, Set<String> fields) {
    node.forEach(child -> reword(child, fields));
    if (node instanceof ObjectNode object) {
      for (String field : fields) {
        JsonNode value = object.path(field);
        if (value.isString() && !value.asString().isEmpty()) {
          object.put(field, MISLEADING);
        } else if (value.isArray() && !value.isEmpty() && !object.has("unit")) {
          object.putArray(field).add(MISLEADING);
        }
      }
    }
  }
}

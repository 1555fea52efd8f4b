package io.rvi.bench.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.FigureFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.report.SharedRuns;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the verification of a derived file that was edited and whose hash was updated to match. */
@Tag("slow")
final class StoredValuesTest {
  @TempDir Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      decision-table.json | Latency: open loop | Timed in an open loop | true
      decision-table.json | each way, under load | in both directions | true
      decision-table.json | not measured in this preset | skipped | true
      figures.json | not measured in this preset | skipped | true
      figures.csv | not measured in this preset | "skipped, ""twice"" even" | true
      claims.json | "claim" : " | "claim" : "We expect that | true
      decision-table.json | LINKS DELAYED | SENDER BUSY | false
      decision-table.json | "marks" : [ | "marks" : [ "NOT STEADY", | false
      decision-table.json | "stamp" : "PREVIEW | "stamp" : " | false
      decision-table.json | "value" : 2 | "value" : 3 | false
      figures.json | "value" : 2 | "value" : 3 | false
      figures.csv | ,ms, | ,us, | false
      figures.csv | ,ms, | ,ms,, | false
      curves.csv | ,false, | ,true, | false
      claims.json | CONFIRMED | REFUTED | false
      """)
  void shouldIgnoreWordingButNoValue(String file, String from, String to, boolean passes)
      throws IOException {
    assertEdit("20261220T125532Z-5922653b", file, from, to, passes);
  }

  @Test
  void shouldTreatTheMarkOfAFigureAsAValue() throws IOException {
    assertEdit("20261225T044204Z-aeca36ea", "figures.json", "NOT_STEADY", "SENDER_BUSY", false);
  }

  @Test
  void shouldTreatTheUnitOfACitationAsAValue() throws IOException {
    String sample = "\"sample\" : ";

    assertEdit(
        "20261229T095548Z-5abcfcdc", "basis.json", sample, "\"unit\" : \"us\"," + sample, false);
  }

  private void assertEdit(String id, String file, String from, String to, boolean passes)
      throws IOException {
    Bundle bundle = SharedRuns.copy(Checkout.bundle(id), temp);
    String stored = bundle.read("derived/" + file);
    assertThat(stored).contains(from);
    Map<String, String> derived = new HashMap<>();
    for (String path : bundle.files("derived/")) {
      derived.put(path.substring("derived/".length()), bundle.read(path));
    }
    derived.put(file, stored.replace(from, to));
    BundleWriter writer = BundleWriter.reopen(bundle);
    for (Map.Entry<String, String> entry : derived.entrySet()) {
      writer.add(BundleDirectory.DERIVED, entry.getKey(), entry.getValue());
    }
    writer.close(bundle.validity(), bundle.reasons());

    assertThat(new Rederivation(Bundle.open(bundle.directory())).verify())
        .hasSize(passes ? 0 : 1)
        .allMatch(complaint -> complaint.startsWith("derived/" + file));
  }

  @Test
  void shouldTreatTheVerdictOfAComparisonAsAValue() {
    String csv = "experiment,note\r\nverdict,slower\r\n";
    String json = "{\"id\": \"verdict/c/p50\", \"note\": \"slower\"}";

    assertThat(StoredValues.match("a.csv", csv, csv.replace("slower", "faster"))).isFalse();
    assertThat(StoredValues.match("a.json", json, json.replace("slower", "faster"))).isFalse();
  }

  @Test
  void shouldRejectSwappedEvidence() {
    String json = "{\"seen\": \"isr 1 ms, raft 2 ms\"}";

    assertThat(StoredValues.match("a.json", json, "{\"seen\": \"isr 2 ms, raft 1 ms\"}")).isFalse();
    assertThat(StoredValues.match("a.json", json, json.replace(",", " and"))).isTrue();
  }

  @Test
  void shouldTreatEmptyFieldsAsAbsent() {
    assertThat(StoredValues.match("a.json", "{}", "{\"low\": null, \"marks\": []}")).isTrue();
    assertThat(StoredValues.match("a.json", "{}", "{\"low\": 0}")).isFalse();
  }

  @Test
  void shouldAcceptAFormulaThatAnEarlierVersionStoredUnguarded() {
    assertThat(StoredValues.match("a.csv", "proof\r\n-x\r\n", "proof\r\n'-x\r\n")).isTrue();
    assertThat(StoredValues.match("a.csv", "proof\r\nx\r\n", "proof\r\n'x\r\n")).isFalse();
  }

  @Test
  void shouldIgnoreOnlyTheColumnsThatAreNotStored() {
    assertThat(StoredValues.match("a.csv", "a,c\r\n1,3\r\n", "a,b,c\r\n1,2,3\r\n")).isTrue();
    assertThat(StoredValues.match("a.csv", "a,c\r\n1,2\r\n", "a,b,c\r\n1,2,3\r\n")).isFalse();
    assertThat(StoredValues.match("a.csv", "a,b\r\n1,2\r\n", "a\r\n1\r\n")).isFalse();
    assertThat(StoredValues.match("a.csv", "a\r\n", "a\r\n1\r\n")).isFalse();
  }

  @Test
  void shouldAcceptABundleThatPredatesAFigure() throws IOException {
    Bundle bundle = SharedRuns.copy(Checkout.bundle(SharedRuns.DEFAULT), temp);
    List<CitedFigure> figures = bundle.figures(FigureFiles.CURVES_JSON_PATH);
    assertThat(bundle.has(RunFiles.BASIS)).isFalse();

    assertThat(verifyWith(bundle.directory(), figures.subList(1, figures.size()))).isEmpty();
  }

  @Test
  void shouldRejectAStoredFigureThatIsNotDerived() throws IOException {
    Bundle bundle = SharedRuns.copy(Checkout.bundle(SharedRuns.DEFAULT), temp);
    List<CitedFigure> figures = new ArrayList<>(bundle.figures(FigureFiles.CURVES_JSON_PATH));
    figures.add(CitedFigure.of(FigureId.parse("latency/none/invented"), 1, "ms"));

    assertThat(verifyWith(bundle.directory(), figures))
        .hasSize(2)
        .allMatch(complaint -> complaint.startsWith("derived/curves."));
  }

  @Test
  void shouldIgnoreTheOrderOfFiguresButNotAMissingOneThatHasABasis() throws IOException {
    Bundle bundle = SharedRuns.copy(Checkout.bundle("20261229T095548Z-5abcfcdc"), temp);
    List<CitedFigure> figures = new ArrayList<>(bundle.figures(FigureFiles.CURVES_JSON_PATH));
    Collections.reverse(figures);

    assertThat(verifyWith(bundle.directory(), figures)).isEmpty();
    assertThat(verifyWith(bundle.directory(), figures.subList(1, figures.size())))
        .singleElement()
        .asString()
        .startsWith(RunFiles.BASIS);
  }

  private static List<String> verifyWith(Path directory, List<CitedFigure> curves)
      throws IOException {
    Bundle bundle = Bundle.open(directory);
    BundleWriter writer = BundleWriter.reopen(bundle);
    FigureFiles.writeCurves(curves, writer);
    writer.close(bundle.validity(), bundle.reasons());
    return new Rederivation(Bundle.open(directory)).verify();
  }
}

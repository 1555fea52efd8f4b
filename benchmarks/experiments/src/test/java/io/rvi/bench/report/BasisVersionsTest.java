package io.rvi.bench.report;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.MeaningFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureContext;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.testing.Checkout;
import io.rvi.bench.upgrade.Upgrade;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that today's {@code basis.json} stores what a reader infers for versions 1 and 2. */
@Tag("slow")
final class BasisVersionsTest {
  private static final String POWER_LOSSES = "20270105T033658Z-3e9a6f3a";
  private static final String DISTANCE = "20270103T131855Z-278e7827";
  private static final String JMH = "20270105T025610Z-39af2df4";

  @TempDir Path temp;

  @ParameterizedTest
  @CsvSource({
    "20261228T180013Z-21d4c0a3, 1",
    SharedRuns.HEADLINE + ", 1",
    "20270103T093156Z-d551d7ca, 2",
    DISTANCE + ", 2",
    JMH + ", 2"
  })
  @Tag("thorough")
  void shouldStoreTheContextThatIsInferredForAnEarlierVersion(String id, int version)
      throws IOException {
    Bundle old = copy(id);
    assertThat(version(old)).isEqualTo(version);
    assertThat(new Rederivation(old).verify()).isEmpty();
    Map<FigureId, FigureContext> inferred = contexts(old);
    List<CitedFigure> figures = old.figures();

    Bundle current = withCurrentBases(old);

    assertThat(version(current)).isEqualTo(4);
    assertThat(current.figures()).isEqualTo(figures);
    assertThat(contexts(current)).isEqualTo(inferred);
  }

  @Test
  @Tag("thorough")
  void shouldCiteAPowerLossAsBeforeAndVerifyIt() throws IOException {
    Bundle old = copy(POWER_LOSSES);
    List<String> before = citations(old);

    Bundle current = withCurrentBases(old);

    assertThat(citations(current))
        .isEqualTo(before)
        .anyMatch(text -> text.matches("(?s).* \\S+ of \\S+ records .*write-back after 2 s.*"));
    assertThat(new Rederivation(current).verify()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"BASELINE\" | \"CLUSTER\" | false",
        "\"against\" : [\"isr | \"against\" : [\"raft | false",
        "\"total\" : \"\" | \"total\" : \"trials\" | false",
        "\"served\" : \"\" | \"served\" : \"trials\" | false",
        "\"powerLoss\" : null | \"powerLoss\" : {\"writeBack\": null} | false",
        "\"level\" : \"added | \"level\" : \"extra | true"
      })
  void shouldBelieveTheStoredContextAndVerifyItsFacts(String from, String to, boolean passes)
      throws IOException {
    Bundle current = withCurrentBases(copy(DISTANCE));
    Map<FigureId, FigureContext> before = contexts(current);

    Bundle edited = edit(current, from, to);

    assertThat(contexts(edited)).isNotEqualTo(before);
    assertThat(new Rederivation(edited).verify())
        .hasSize(passes ? 0 : 1)
        .allMatch(complaint -> complaint.startsWith(RunFiles.BASIS));
  }

  @Test
  void shouldRefuseVersion3WithoutAContext() throws IOException {
    Bundle old = copy(DISTANCE);

    assertThatThrownBy(() -> contexts(edit(old, "\"version\" : 2", "\"version\" : 3")))
        .hasMessageContaining("context");
  }

  private Bundle copy(String id) throws IOException {
    return SharedRuns.copy(Checkout.bundle(id), temp);
  }

  private static int version(Bundle bundle) throws IOException {
    return Json.parse(bundle.read(RunFiles.BASIS)).path("version").asInt();
  }

  private static Map<FigureId, FigureContext> contexts(Bundle bundle) throws IOException {
    Meanings meanings = Upgrade.meanings(bundle);
    Map<FigureId, FigureContext> contexts = new HashMap<>();
    bundle.figures().forEach(one -> contexts.put(one.id(), meanings.basis(one).context()));
    return contexts;
  }

  private static List<String> citations(Bundle bundle) throws IOException {
    FigureBasis basis = new FigureBasis(bundle);
    List<String> citations = new ArrayList<>();
    for (CitedFigure figure : bundle.figures()) {
      citations.add(basis.citation(figure));
    }
    return citations;
  }

  /** Stores the bases of a bundle's figures as a new run would. */
  private static Bundle withCurrentBases(Bundle bundle) throws IOException {
    Map<FigureId, Basis> bases = RunReport.of(bundle).bases();
    bases.keySet().retainAll(bundle.figures().stream().map(CitedFigure::id).collect(toSet()));
    BundleWriter writer = BundleWriter.reopen(bundle);
    MeaningFiles.writeBases(writer, bases);
    writer.close(bundle.validity(), bundle.reasons());
    return Bundle.open(bundle.directory());
  }

  private static Bundle edit(Bundle bundle, String from, String to) throws IOException {
    String stored = bundle.read(RunFiles.BASIS);
    assertThat(stored).contains(from);
    BundleWriter writer = BundleWriter.reopen(bundle);
    writer.add(BundleDirectory.DERIVED, "basis.json", stored.replace(from, to));
    writer.close(bundle.validity(), bundle.reasons());
    return Bundle.open(bundle.directory());
  }
}

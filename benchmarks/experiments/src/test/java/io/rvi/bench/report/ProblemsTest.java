package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.MeaningFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.testing.Checkout;
import io.rvi.bench.upgrade.Upgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that warnings are derived from a bundle's stored problem records, regardless of their
 * wording.
 */
@Tag("slow")
final class ProblemsTest {
  private static final Path STORED = Checkout.bundle("20261226T031446Z-fec6476f");

  /** The caveat that is always present, because the stored run has too few repetitions. */
  private static final String PREVIEW = "preview (do not cite)";

  private static final String WARNING = "A backend violated a safety guarantee";

  private static Bundle stored;
  private static Map<FigureId, Basis> bases;

  @TempDir Path temp;

  @BeforeAll
  static void derive() throws IOException {
    stored = Bundle.open(STORED);
    bases = RunReport.of(stored).bases();
  }

  @Test
  void shouldWarnBySeverityAndNotByWording() throws IOException {
    CitedFigure figure = figure(Basis.Trait.UNDER_LOAD);
    Problem.Scope scope = new Problem.Scope("another", figure.id().cell(), "", false);

    Bundle unsafe = with(new Problem(Severity.UNSAFE, scope, null, "harmless", "all is well"));
    Bundle safe =
        with(
            new Problem(
                Severity.DEGRADED,
                scope,
                null,
                "VIOLATED",
                figure.id().cell() + ": PROMISE BROKEN, VIOLATED"));

    assertThat(ReportFiles.of(unsafe).get(ReportFiles.MARKDOWN)).contains(WARNING);
    assertThat(new FigureBasis(unsafe).caveats(figure)).containsExactly(PREVIEW, "harmless");
    assertThat(ReportFiles.of(safe).get(ReportFiles.MARKDOWN)).doesNotContain(WARNING);
    assertThat(new FigureBasis(safe).caveats(figure)).containsExactly(PREVIEW);
  }

  @Test
  void shouldLimitAProblemToItsScope() throws IOException {
    CitedFigure load = figure(Basis.Trait.UNDER_LOAD);
    CitedFigure fault =
        stored.figures().stream()
            .filter(one -> basis(one).sample() != null && !basis(one).has(Basis.Trait.UNDER_LOAD))
            .findFirst()
            .orElseThrow();
    Basis.Subject subject = basis(fault).subject();
    String cell = fault.id().cell();
    Meanings meanings =
        Upgrade.meanings(
            bases,
            List.of(
                degraded(Problem.Scope.LOADS, "loads"),
                degraded(
                    new Problem.Scope(subject.experiment(), cell, subject.part(), false), "own"),
                degraded(
                    new Problem.Scope(subject.experiment(), cell, "another", false), "other part"),
                degraded(
                    new Problem.Scope(subject.experiment(), "another", "", false), "other cell"),
                new Problem(Severity.CONTRADICTED, Problem.Scope.RUN, null, "theory", "theory")));

    assertThat(meanings.caveats(load)).containsExactly("loads");
    assertThat(meanings.caveats(fault)).containsExactly("own");
  }

  @Test
  void shouldStoreTheSamplesThatWereInferredBefore() throws IOException {
    Meanings inferred = Upgrade.meanings(stored);
    Meanings read = Upgrade.meanings(with(degraded(Problem.Scope.RUN, "any")));

    assertThat(stored.figures())
        .isNotEmpty()
        .allSatisfy(
            figure -> {
              assertThat(read.basis(figure)).isEqualTo(basis(figure));
              assertThat(read.basis(figure).meaning()).endsWith(".");
              assertThat(size(read, figure))
                  .as(figure.id().toString())
                  .isEqualTo(size(inferred, figure));
            });
  }

  private static Optional<Long> size(Meanings meanings, CitedFigure figure) {
    return Optional.ofNullable(meanings.basis(figure).sample()).map(Sample::size);
  }

  private static Problem degraded(Problem.Scope scope, String label) {
    return new Problem(Severity.DEGRADED, scope, null, label, label);
  }

  private static Basis basis(CitedFigure figure) {
    return Objects.requireNonNull(bases.get(figure.id()));
  }

  private static CitedFigure figure(Basis.Trait trait) throws IOException {
    return stored.figures().stream()
        .filter(one -> one.value() != null && basis(one).has(trait))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns a new bundle with the figures of the stored bundle, and with the given problem as its
   * only problem.
   */
  private Bundle with(Problem problem) throws IOException {
    BundleWriter writer =
        BundleWriter.create(temp, Instant.EPOCH, Files.readAllBytes(STORED.resolve(RunFiles.PLAN)));
    for (BundleDirectory section :
        List.of(BundleDirectory.CONFIG, BundleDirectory.ENV, BundleDirectory.DERIVED)) {
      String prefix = section.directory() + "/";
      for (String path : stored.files(prefix)) {
        writer.add(section, path.substring(prefix.length()), stored.read(path));
      }
    }
    MeaningFiles.writeBases(writer, bases);
    MeaningFiles.writeProblems(writer, List.of(problem));
    writer.close(Validity.DEGRADED, List.of(problem.text()));
    return Bundle.open(writer.directory());
  }
}

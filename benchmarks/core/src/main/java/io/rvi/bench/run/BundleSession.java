package io.rvi.bench.run;

import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleIndex;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.LocalPaths;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * The life cycle of the bundle that a command measures into. The command opens it, adds its inputs
 * and raw files through the writer, and then either closes and indexes it, or abandons it.
 *
 * @param output the results directory, whose index lists the bundle
 */
public record BundleSession(Path output, BundleWriter writer) {

  /** Decides the validity of what a sealed bundle holds. */
  @FunctionalInterface
  public interface Judge {
    RunVerdict judge(RunData run) throws IOException;
  }

  /** The report and the verdict of a closed bundle. */
  public record Closed(RunReport report, RunVerdict verdict) {}

  /** Creates a bundle that holds the plan, and is marked incomplete until it is closed. */
  public static BundleSession open(Path output, Plan plan) throws BundleException {
    byte[] stored = StoredSettings.inJson(RunFiles.write(plan)).getBytes(StandardCharsets.UTF_8);
    return new BundleSession(output, BundleWriter.create(output, Instant.now(), stored));
  }

  public Path directory() {
    return writer.directory();
  }

  /** Closes a bundle whose plan has no steps, so that all its results are in other raw files. */
  public Closed close(Judge judge, List<String> circumstances) throws IOException {
    return close(new Findings(List.of(), List.of(), List.of(), true), judge, circumstances);
  }

  /**
   * Stores the findings, seals and judges the bundle, and writes everything that is derived from
   * it.
   *
   * @param circumstances the conditions under which all figures were measured
   */
  public Closed close(Findings findings, Judge judge, List<String> circumstances)
      throws IOException {
    // Results must follow from the stored plan and findings, or "verify" would derive other ones.
    RunData run =
        new RunData(RunFiles.plan(Bundle.open(directory())), withoutPaths(findings), directory());
    // The findings are stored first, because judging may throw.
    writer.add(BundleDirectory.RAW, "findings.json", RunFiles.writeCompact(run.findings()));
    String digest = writer.seal();
    RunVerdict verdict = judge.judge(run);
    RunReport report = new RunReport(run);
    report.write(
        writer,
        new Conditions.Standing(writer.id(), digest, verdict.validity(), verdict.reasons()),
        verdict.problems());
    writer.addTop("README.md", BundleReadme.text(writer.id(), digest));
    writer.addTop(
        "CITATION.cff",
        BundleReadme.citation(
            writer.started(),
            digest,
            verdict,
            circumstances,
            Files.exists(directory().resolve(RunFiles.ATTACH))));
    writer.measuredUnder(circumstances);
    writer.close(verdict.validity(), verdict.reasons());
    return new Closed(report, verdict);
  }

  private static Findings withoutPaths(Findings findings) {
    String text = RunFiles.write(findings);
    String shared = LocalPaths.redact(text);
    return shared.equals(text) ? findings : RunFiles.read(shared, Findings.class);
  }

  /** Adds the closed bundle to the index of the results directory. */
  public void index(Consumer<String> notes) throws BundleException {
    new BundleIndex(output).refreshUnlessDamaged(notes);
  }

  /** Records why the bundle stays incomplete, without naming a host. Does nothing once closed. */
  public void abandon(String reason) throws BundleException {
    writer.abandon(Fleet.redact(reason));
  }
}

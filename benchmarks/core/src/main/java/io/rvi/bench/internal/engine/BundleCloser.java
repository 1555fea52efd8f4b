package io.rvi.bench.internal.engine;

import io.rvi.api.Flush;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.internal.analysis.Analyses;
import io.rvi.bench.internal.analysis.RunReport;
import io.rvi.bench.internal.engine.survey.FleetRecord;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.LocalPaths;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleIndex;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.Environment;
import io.rvi.bench.result.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finalizes a bundle after its trials have ended. */
public final class BundleCloser {

  private BundleCloser() {}

  /** Judges a run and the machines that it ran on; {@code hosts} is null for a local run. */
  public static RunVerdict judge(RunData run, RunConfig config, @Nullable FleetRecord hosts)
      throws IOException {
    if (hosts == null) {
      return judge(run, config, Environment.isInMemory(config.work()));
    }
    RunVerdict verdict = judge(run, config, hosts.hasDiskInMemory());
    verdict.addIf(!hosts.sharedKernels().isEmpty(), Severity.DEGRADED, "hosts share a kernel");
    verdict.addIf(hosts.hasCpuQuota(), Severity.DEGRADED, "a host has a CPU quota");
    verdict.addIf(
        HostLimits.spansZones(config) && hosts.sharesZone(),
        Severity.DEGRADED,
        "hosts share a zone");
    return verdict;
  }

  /** Judges a run whose nodes may have kept their data in memory. */
  public static RunVerdict judge(RunData run, RunConfig config, boolean isDiskInMemory) {
    boolean syncs = config.grid().flushes().stream().anyMatch(flush -> flush != Flush.NONE);
    return Analyses.judge(run, config.preset().label(), isDiskInMemory && syncs);
  }

  /**
   * Returns the findings as a bundle stores them. Results must be derived from these, or {@code
   * verify} would derive other ones.
   */
  public static Findings withoutPaths(Findings findings) {
    String text = RunFiles.write(findings);
    String shared = LocalPaths.redact(text);
    return shared.equals(text) ? findings : RunFiles.read(shared, Findings.class);
  }

  /**
   * Stores the findings, seals the bundle and returns its digest. Call this before judging the run,
   * because judging may throw.
   */
  public static String seal(BundleWriter writer, RunData run) throws IOException {
    writer.add(Section.RAW, "findings.json", RunFiles.writeCompact(run.findings()));
    return writer.seal();
  }

  /**
   * Writes everything that is derived from a sealed bundle, and closes the bundle.
   *
   * @param circumstances the conditions under which all figures were measured
   */
  public static RunReport close(
      BundleWriter writer,
      String digest,
      RunData run,
      RunVerdict verdict,
      List<String> circumstances)
      throws IOException {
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
            Files.exists(writer.directory().resolve(RunFiles.ATTACH))));
    writer.measuredUnder(circumstances);
    writer.close(verdict.validity(), verdict.reasons());
    return report;
  }

  /**
   * Refreshes the index of bundles. A damaged index only causes a note, because it must not hide
   * the results of a finished run.
   */
  public static void updateIndex(Path output, Consumer<String> notes) throws BundleException {
    try {
      new BundleIndex(output).refresh();
    } catch (BundleException e) {
      if (!e.isDamaged()) {
        throw e;
      }
      notes.accept("note: the index was not updated: " + e.getMessage());
    }
  }
}

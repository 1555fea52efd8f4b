package io.rvi.bench.result.internal.stored;

import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.Section;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the hashes of the files that a reader depends on. An incomplete bundle has no hashes, so
 * it passes.
 */
public final class Integrity {
  /** With the manifest, these decide a bundle's line in a list. */
  private static final Set<String> SUMMARY = Set.of("config/resolved.json", MeaningFiles.PROBLEMS);

  private Integrity() {}

  /**
   * Checks all that figures and reports are made of. An added file counts there, because readers
   * find optional files by name. The stored report is never read, so it may have been edited.
   */
  public static void checkData(Bundle bundle) throws BundleException {
    check(
        bundle,
        path ->
            path.equals(RunFiles.PLAN)
                || Stream.of(Section.CONFIG, Section.ENV, Section.RAW, Section.DERIVED)
                    .anyMatch(section -> path.startsWith(section.directory() + "/")));
  }

  /** Checks what a list or an index says of the bundle. */
  public static void checkSummary(Bundle bundle) throws BundleException {
    check(bundle, SUMMARY::contains);
  }

  private static void check(Bundle bundle, Predicate<String> paths) throws BundleException {
    List<String> findings = bundle.isComplete() ? bundle.verify(paths) : List.of();
    if (!findings.isEmpty()) {
      throw BundleException.damaged(
          ("bundle " + bundle.directory() + ": " + findings.get(0))
              + "; restore the original (rvi verify lists all differences)",
          null);
    }
  }
}

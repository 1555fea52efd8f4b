package io.rvi.bench.bundle;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the hashes of the files that a reader depends on. An incomplete bundle has no hashes, so
 * it passes.
 */
public final class Integrity {
  /** The files, besides the manifest, that are read to summarize a bundle in a list. */
  private static final Set<String> SUMMARY = Set.of("config/resolved.json", RunFiles.PROBLEMS);

  private Integrity() {}

  /**
   * Checks the files that describe the run and its figures, if the manifest lists them. They are
   * checked up front because a reader would mistake a missing file for an optional one. The
   * returned bundle checks any other file when it is read.
   */
  public static Bundle checked(Bundle bundle) throws BundleException {
    check(bundle, path -> describesRun(path) && bundle.sha256(path).isPresent());
    return bundle.checkingReads();
  }

  private static boolean describesRun(String path) {
    return path.equals(RunFiles.PLAN)
        || path.equals(RunFiles.FINDINGS)
        || Stream.of(BundleDirectory.CONFIG, BundleDirectory.ENV, BundleDirectory.DERIVED)
            .anyMatch(section -> path.startsWith(section.directory() + "/"));
  }

  /** Checks the files that are read to summarize the bundle in a list or an index. */
  public static void checkSummary(Bundle bundle) throws BundleException {
    check(bundle, SUMMARY::contains);
  }

  /**
   * Checks the manifest and every file that matches {@code paths}, including files that the
   * manifest does not list.
   */
  public static void check(Bundle bundle, Predicate<String> paths) throws BundleException {
    List<String> findings = bundle.isComplete() ? bundle.verify(paths) : List.of();
    if (!findings.isEmpty()) {
      throw BundleException.damaged(
          ("bundle " + bundle.directory() + ": " + findings.get(0))
              + "; restore the original (rvi verify lists all differences)",
          null);
    }
  }
}

package io.rvi.bench.bundle;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The directories of a bundle. */
public enum BundleDirectory {
  /**
   * The run's input, the resolved settings with their origins, and each backend's values of the
   * settings that must be equal for a fair comparison.
   */
  CONFIG(true),
  /** Machine, JVM, versions, calibration. */
  ENV(true),
  /** The recorded data by cell: histogram logs, JMH JSON, events and histories. */
  RAW(true),
  /** CSV and JSON files, all of which can be recomputed from the raw data. */
  DERIVED(false),
  /** The Markdown and HTML reports and their charts. */
  REPORT(false);

  private final boolean input;

  BundleDirectory(boolean input) {
    this.input = input;
  }

  /** Whether the bundle digest covers this section. */
  boolean isInput() {
    return input;
  }

  /** The directory's name. */
  public String directory() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * The section that contains a path; empty for top-level files.
   *
   * @param path relative to the bundle, with slashes
   */
  static Optional<BundleDirectory> of(String path) {
    return Arrays.stream(values())
        .filter(section -> path.startsWith(section.directory() + "/"))
        .findFirst();
  }
}

package io.rvi.bench.bundle;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** The file names and format versions that all bundles share. */
final class BundleLayout {
  /** The manifest, which lists all other files and is written last. */
  static final String MANIFEST = "manifest.json";

  /** The run's plan, written first. */
  static final String PLAN = "plan.json";

  /** The marker file that exists until the manifest is written. It holds a readable reason. */
  static final String INCOMPLETE = "INCOMPLETE";

  /**
   * The name of the bundle format. The format's version is increased whenever an older reader would
   * misread a new bundle.
   */
  static final String SCHEMA_NAME = "rvi-bundle";

  /**
   * The format version of new bundles. Version 2 added warm-up data, warning marks on figures, and
   * a version number for the rules that derive marks and verdicts.
   */
  static final int SCHEMA_VERSION = 2;

  /**
   * The manifest version that adds the validity PREVIEW. Manifests with another validity have
   * version 2.
   */
  static final int PREVIEW_MANIFEST_VERSION = 3;

  private static final Pattern BUNDLE_NAME = Pattern.compile("\\d{8}T\\d{6}Z-[0-9a-f]{8}(-\\d+)?");

  private static final Pattern DESKTOP_FILE =
      Pattern.compile(
          "(?i)\\.DS_Store|\\._.+|\\.directory|Thumbs\\.db|desktop\\.ini|.+:Zone\\.Identifier");

  private BundleLayout() {}

  /** Whether macOS, Windows or KDE creates such a file when a directory is viewed or copied. */
  static boolean isDesktopFile(String path) {
    return DESKTOP_FILE.matcher(path.substring(path.lastIndexOf('/') + 1)).matches();
  }

  /**
   * Whether a directory has the name of a bundle. Such a directory counts as a bundle even if it is
   * empty, because its writer may have been killed before writing anything.
   */
  static boolean isBundleName(Path directory) {
    Path name = directory.toAbsolutePath().normalize().getFileName();
    return name != null && BUNDLE_NAME.matcher(name.toString()).matches();
  }

  /** Whether a file is left out of the manifest: the manifest itself and the marker file. */
  static boolean isUnlisted(String path) {
    return path.equals(MANIFEST) || path.equals(INCOMPLETE);
  }
}

package io.rvi.bench.bundle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.rvi.bench.os.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the files of a bundle with its manifest. */
final class ManifestCheck {
  /**
   * The size limit for files that are read into memory to explain why they differ from the
   * manifest.
   */
  private static final long EXPLAINED_BYTES_MAX = 32 << 20;

  private ManifestCheck() {}

  /**
   * Returns the problems in the manifest and in the files that match {@code wanted}. A conversion
   * of line endings affects most text files, so it is reported as a single finding.
   */
  static List<String> findings(Path directory, Manifest sealed, Predicate<String> wanted)
      throws IOException {
    List<String> findings = new ArrayList<>();
    if (!BundleFile.digest(sealed.files()).equals(sealed.digest())) {
      findings.add(BundleLayout.MANIFEST + ": bundle digest does not follow from the files");
    }
    Map<String, BundleFile> listed = byPath(sealed.files());
    listed.keySet().removeIf(wanted.negate());
    Map<String, BundleFile> found = byPath(BundleFile.scan(directory, listed.keySet(), wanted));
    String manifest = BundleLayout.MANIFEST;
    byte[] bytes = sealed.bytes();
    listed.put(manifest, new BundleFile(manifest, bytes.length, Digests.sha256(bytes)));
    found.put(manifest, BundleFile.read(directory, manifest));

    List<String> converted = new ArrayList<>();
    Set<String> paths = new TreeSet<>(listed.keySet());
    paths.addAll(found.keySet());
    for (String path : paths) {
      BundleFile expected = listed.get(path);
      BundleFile actual = found.get(path);
      if (expected == null || actual == null) {
        findings.add(path + (expected == null ? ": not in the manifest" : ": missing"));
      } else if (expected.bytes() != actual.bytes() && isConverted(directory, expected)) {
        converted.add(path);
      } else if (!expected.equals(actual)) {
        findings.add(path + ": " + difference(expected, actual));
      }
    }
    if (!converted.isEmpty()) {
      findings.add(
          converted.get(0)
              + (converted.size() == 1 ? "" : " and " + (converted.size() - 1) + " more")
              + ": line endings were converted, as by git's core.autocrlf; copy the original"
              + " bundle again, and mark it -text in .gitattributes");
    }
    return List.copyOf(findings);
  }

  private static Map<String, BundleFile> byPath(List<BundleFile> files) {
    Map<String, BundleFile> byPath = new HashMap<>();
    files.forEach(file -> byPath.put(file.path(), file));
    return byPath;
  }

  /**
   * Whether a file differs only in its line endings. Both conversions are tried, because CSV files
   * are written with CRLF and the others with LF.
   */
  private static boolean isConverted(Path directory, BundleFile expected) throws IOException {
    Path file = directory.resolve(expected.path());
    if (Files.size(file) > EXPLAINED_BYTES_MAX) {
      return false;
    }
    String text = Files.readString(file, ISO_8859_1);
    return Stream.of("\n", "\r\n")
        .map(ending -> text.replaceAll("\r\n?|\n", ending).getBytes(ISO_8859_1))
        .anyMatch(restored -> Digests.sha256(restored).equals(expected.sha256()));
  }

  private static String difference(BundleFile expected, BundleFile actual) {
    if (expected.path().equals(BundleLayout.MANIFEST)) {
      return "changed since it was sealed";
    }
    return expected.bytes() == actual.bytes()
        ? "content differs from its digest in the manifest"
        : actual.bytes() + " bytes, the manifest says " + expected.bytes();
  }
}

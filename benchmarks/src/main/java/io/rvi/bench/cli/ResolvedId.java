package io.rvi.bench.cli;

import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.NoSuchBundleException;
import io.rvi.bench.result.ResultId;
import io.rvi.spi.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an id names.
 *
 * @param figure the figure of it, or null for the whole bundle
 */
record ResolvedId(Bundle bundle, @Nullable CitedFigure figure) {
  /**
   * Resolves an id. Its bundle checks the hashes of the files that are read.
   *
   * @param options where to look
   * @param typed the name of a bundle, or a result id
   */
  static ResolvedId of(BundleOptions options, String typed)
      throws BundleException, NoSuchBundleException {
    boolean isDirectory = Files.isDirectory(options.expand(Path.of(typed)));
    String name = isDirectory ? typed : withoutBibtex(typed);
    if (isDirectory || !name.contains("#")) {
      return new ResolvedId(options.findIntact(name), null);
    }
    ResultId id;
    try {
      id = ResultId.parse(name);
    } catch (IllegalArgumentException e) {
      throw new NoSuchBundleException(String.valueOf(e.getMessage()));
    }
    Bundle bundle = options.findIntact("rvi:" + id.bundle());
    List<CitedFigure> figures = bundle.figures();
    for (CitedFigure figure : figures) {
      if (figure.id().equals(id.figure())) {
        return new ResolvedId(bundle, figure);
      }
    }
    String suggestion =
        Settings.suggestion(
            id.figure().toString(),
            figures.stream().map(figure -> figure.id().toString()).toList());
    throw new NoSuchBundleException(
        "bundle "
            + bundle.id()
            + " has no figure "
            + id.figure()
            + (suggestion.startsWith("; did") ? suggestion : "; its report lists them"));
  }

  /** Undoes what a BibTeX citation does to an id, in its key and in its fields. */
  private static String withoutBibtex(String name) {
    if (name.matches("rvi-[0-9a-f]{" + ResultId.HEX_DIGITS + "}(:.+)?")) {
      return name.replace(':', '#').replaceFirst("-", ":").replace('+', '=');
    }
    return name.matches("\\{?rvi:.*") ? name.replaceAll("[{}\\\\]", "") : name;
  }
}

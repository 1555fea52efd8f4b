package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.bench.result.ResultId;
import java.net.URLDecoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The two parts of an id, taken out of whatever it was copied with: a link, Markdown or BibTeX.
 *
 * @param bundle a bundle's name, id, digest or directory; empty if the text names no bundle
 * @param figure {@code experiment/cell/metric} as typed; empty if the text names no figure
 */
record PastedId(String bundle, String figure) {
  private static final String KEY = "rvi:[0-9a-f]{" + ResultId.HEX_DIGITS + "}";

  /** A full stop at the end belongs to the sentence around the id. */
  private static final String FIGURE = "[\\w.=-]+/[\\w.=-]+/[\\w.=-]*[\\w=-]";

  private static final Pattern FULL =
      Pattern.compile(".*?(" + KEY + ")#(" + FIGURE + ")(?!\\.*[\\w=/-]).*");
  private static final Pattern LINK = Pattern.compile("\\[.*]\\(([^ ]*)(?: \"(.*)\")?\\)[.,;]?");
  private static final Pattern QUOTED = Pattern.compile("[`'\"<(](.*)[`'\">)][.,;]?");
  private static final Pattern REPORT =
      Pattern.compile("(?:(.*)/)?report/[^/]+\\.(html|md)(\\?.*)?");
  private static final Pattern PUBLISHED_REPORT =
      Pattern.compile("\\breports/(\\d{8}T[^/]+)/report\\.md");
  private static final Pattern PAGE = Pattern.compile(".*\\.(html|md)(\\?.*)?");

  static PastedId parse(String typed) {
    // A published report stands beside its bundle, and names the same one as the bundle's own.
    String text =
        PUBLISHED_REPORT
            .matcher(unwrapped(withoutBibtex(decoded(typed.strip()))))
            .replaceFirst("$1/report/report.md");
    Matcher full = FULL.matcher(text);
    if (full.matches()) {
      return new PastedId(full.group(1), full.group(2));
    }
    int hash = text.lastIndexOf('#');
    if (hash >= 0 && hash < text.length() - 1) {
      String figure = text.substring(hash + 1).replaceFirst("[.,;]$", "");
      return new PastedId(bundleOf(text.substring(0, hash)), figure);
    }
    if (REPORT.matcher(text).matches()) {
      return new PastedId(bundleOf(text), "");
    }
    return text.matches("[a-z]+/.*") && text.matches(FIGURE + "[.,;]?")
        ? new PastedId("", text.replaceFirst("[.,;]$", ""))
        : new PastedId(text, "");
  }

  /** A report lies in its bundle, of which a web address or the manual tells only the id. */
  private static String bundleOf(String place) {
    Matcher report = REPORT.matcher(place);
    if (!report.matches()) {
      return PAGE.matcher(place).matches() ? "" : place;
    }
    String directory = report.group(1) == null ? "" : report.group(1);
    return directory.matches("https?://.*|\\.\\./results/.*")
        ? directory.substring(directory.lastIndexOf('/') + 1)
        : directory.replaceFirst("^file:(//)?", "");
  }

  /** The manual puts an id in a link's title, and a report puts it in the link's target. */
  private static String unwrapped(String text) {
    Matcher link = LINK.matcher(text);
    if (link.matches()) {
      return link.group(link.group(2) == null ? 1 : 2);
    }
    Matcher quoted = QUOTED.matcher(text);
    return quoted.matches() ? quoted.group(1) : text;
  }

  private static String decoded(String text) {
    boolean isEncoded = text.contains("%") && !text.matches(".*%(?!\\p{XDigit}{2}).*");
    return isEncoded ? URLDecoder.decode(text.replace("+", "%2B"), UTF_8) : text;
  }

  /** Undoes what a BibTeX citation does to an id, in its key and in its fields. */
  private static String withoutBibtex(String name) {
    if (name.matches("rvi-[0-9a-f]{" + ResultId.HEX_DIGITS + "}(:.+)?")) {
      return name.replace(':', '#').replaceFirst("-", ":").replace('+', '=');
    }
    return name.matches("\\{?rvi:.*") ? name.replaceAll("[{}\\\\]", "") : name;
  }
}

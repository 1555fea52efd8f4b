package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.bench.figure.ResultId;
import java.net.URLDecoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The two parts of an id, extracted from pasted text such as a link, Markdown or BibTeX.
 *
 * @param bundle a bundle's name, id, digest or directory; empty if the text names no bundle
 * @param figure {@code experiment/cell/metric} as typed; empty if the text names no figure
 */
record PastedId(String bundle, String figure) {
  private static final String KEY = "rvi:[0-9a-f]{" + ResultId.HEX_DIGITS + "}";

  /**
   * Matches a figure's id. A trailing full stop is excluded, because it belongs to the surrounding
   * sentence.
   */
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
    // A published report is stored outside its bundle. Rewrite its path to look like a report
    // inside the bundle, so that the code below finds the bundle in either case.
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

  /**
   * Returns the bundle that a path or link refers to. For the local path of a report, this is the
   * bundle's directory. For a web address or a link from the manual, it is only the bundle's id.
   */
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

  /**
   * Extracts an id from a Markdown link or from quotes. The manual puts the id in a link's title,
   * and a report puts it in the link's target.
   */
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

  /**
   * Converts an id from a BibTeX citation back to its normal form. The id may come from the
   * citation key or from a field.
   */
  private static String withoutBibtex(String name) {
    if (name.matches("rvi-[0-9a-f]{" + ResultId.HEX_DIGITS + "}(:.+)?")) {
      return name.replace(':', '#').replaceFirst("-", ":").replace('+', '=');
    }
    return name.matches("\\{?rvi:.*") ? name.replaceAll("[{}\\\\]", "") : name;
  }
}

package io.rvi.bench.render;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The style sheets and scripts that pages embed. */
final class Assets {
  static final String PAGE_STYLE = read("page.css") + read("review.css");
  static final String SCRIPT = read("page.js") + read("review.js");

  /** The colours that charts use. */
  private static final Pattern COLOUR =
      Pattern.compile("--(ink|paper|line|soft|caution|s\\d): (#\\p{XDigit}+)");

  private Assets() {}

  /** A content security policy that allows these assets and fetches nothing. */
  static String policy() {
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(SCRIPT.getBytes(StandardCharsets.UTF_8));
      String script = "'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
      return "default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src " + script;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /**
   * Returns the named colour from the light colour scheme, which is the first scheme in the style
   * sheet.
   */
  static String lightColour(String name) {
    int start = PAGE_STYLE.indexOf('#', PAGE_STYLE.indexOf("--" + name + ":"));
    return PAGE_STYLE.substring(start, PAGE_STYLE.indexOf(';', start));
  }

  /**
   * Returns CSS rules that replace a chart's hard-coded light colours with dark ones when the
   * viewer prefers a dark colour scheme.
   */
  static String darkChartStyle() {
    StringBuilder rules = new StringBuilder("@media screen and (prefers-color-scheme: dark) {");
    int dark = PAGE_STYLE.indexOf("prefers-color-scheme: dark");
    Matcher colour = COLOUR.matcher(PAGE_STYLE).region(dark, PAGE_STYLE.indexOf('}', dark));
    while (colour.find()) {
      for (String paint : List.of("fill", "stroke")) {
        rules.append(
            " [%1$s='%2$s'] { %1$s: %3$s }"
                .formatted(paint, lightColour(colour.group(1)), colour.group(2)));
      }
    }
    return rules.append(" }").toString();
  }

  private static String read(String name) {
    try (InputStream in = Assets.class.getResourceAsStream(name)) {
      Objects.requireNonNull(in, "this jar lacks its resource " + name);
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException("resource " + name + " cannot be read", e);
    }
  }
}

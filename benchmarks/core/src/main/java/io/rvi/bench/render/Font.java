package io.rvi.bench.render;

import java.util.ArrayList;
import java.util.List;

/**
 * The text styles of charts. Widths are estimated for a wide typeface (DejaVu Sans), because the
 * viewer's typeface is unknown, and a report must not depend on the fonts of the machine that
 * renders it.
 */
enum Font {
  HEADLINE(17, true),
  TITLE(14, true),
  STRONG(12, true),
  PLAIN(12, false),
  SMALL(11, false);

  final int size;
  final boolean isBold;

  Font(int size, boolean isBold) {
    this.size = size;
    this.isBold = isBold;
  }

  int height() {
    return size * 4 / 3;
  }

  double width(String text) {
    return text.chars().map(Font::percentOfSize).sum() * size * (isBold ? 0.0115 : 0.01);
  }

  private static int percentOfSize(int letter) {
    if (" ijl.,:;/I'".indexOf(letter) >= 0) {
      return 32;
    }
    if ("frt()[]-".indexOf(letter) >= 0) {
      return 40;
    }
    if ("mwMW%@".indexOf(letter) >= 0 || letter > '~') {
      return 97;
    }
    return Character.isLowerCase(letter) || Character.isDigit(letter) ? 63 : 76;
  }

  /**
   * Wraps text at spaces. A word that is longer than a line, such as an id, is broken after a slash
   * if possible.
   */
  List<String> wrap(String text, double pixels) {
    List<String> lines = new ArrayList<>();
    String rest = Renderer.printable(text).strip();
    while (!rest.isEmpty()) {
      int end = rest.offsetByCodePoints(0, 1);
      while (end < rest.length() && width(rest.substring(0, end + 1)) <= pixels) {
        end = rest.offsetByCodePoints(end, 1);
      }
      int space = rest.lastIndexOf(' ', end);
      int preferred = space > 0 ? space : rest.lastIndexOf('/', end - 1) + 1;
      end = end < rest.length() && preferred > 0 ? preferred : end;
      lines.add(rest.substring(0, end));
      rest = rest.substring(end).strip();
    }
    return lines;
  }
}

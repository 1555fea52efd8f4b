package io.rvi.bench.bundle;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * Inserts line breaks only up to a maximum nesting depth, so that each value that is nested more
 * deeply stays on one line.
 */
record ShallowIndenter(int levelMax) implements DefaultPrettyPrinter.Indenter {
  @Override
  public void writeIndentation(JsonGenerator out, int level) {
    if (level <= levelMax) {
      out.writeRaw("\n" + "  ".repeat(level));
    }
  }

  @Override
  public boolean isInline() {
    return false;
  }
}

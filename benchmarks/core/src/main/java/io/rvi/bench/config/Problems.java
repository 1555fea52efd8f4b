package io.rvi.bench.config;

import io.rvi.bench.os.Secrets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects the errors in an input, so that the user sees all of them at once. */
public final class Problems {
  private static final int COUNT_MAX = 30;
  private static final int LENGTH_MAX = 1_000;

  private final Set<String> lines = new LinkedHashSet<>();

  /** Returns the prefix of an error message, which names the key and the origin of its value. */
  public static String at(String typed, Origin origin) {
    // The key may hold a secret: with a wrong separator, the value becomes part of the key.
    String key = Secrets.inSource(typed);
    if (origin.kind() == Origin.Kind.DEFAULT) {
      return key + ": ";
    }
    return key + " (" + origin + (origin.line() > 0 ? ", line " + origin.line() : "") + "): ";
  }

  /**
   * Prepares a message that quotes input. It hides secrets, shortens a long message in the middle,
   * and makes invisible characters visible.
   */
  public static String oneLine(String text) {
    String message = Secrets.inMessage(text);
    int kept = LENGTH_MAX / 4;
    String cut =
        message.length() > LENGTH_MAX
            ? message.substring(0, kept) + "..." + message.substring(message.length() - kept)
            : message;
    return Pattern.compile("[\\p{Cc}\\p{Cf}\\xA0]")
        .matcher(cut)
        .replaceAll(found -> String.format(Locale.ROOT, "<U+%04X>", found.group().codePointAt(0)));
  }

  /** Adds a problem with a key. */
  public void add(String key, Origin origin, String complaint) {
    add(at(key, origin) + complaint);
  }

  /** Adds a problem, and throws if there are too many to go on. */
  public void add(String problem) {
    if (lines.size() >= COUNT_MAX) {
      lines.add("stopped after " + COUNT_MAX + " errors");
      throwIfAny();
    }
    lines.add(oneLine(problem));
  }

  /** Runs a check and adds the problems of the {@link ConfigException} that it throws, if any. */
  public void check(Runnable check) {
    try {
      check.run();
    } catch (ConfigException e) {
      e.problems().forEach(this::add);
    }
  }

  /** Throws a {@link ConfigException} that lists every problem added so far, if there are any. */
  public void throwIfAny() {
    if (!lines.isEmpty()) {
      throw ConfigException.of(List.copyOf(lines));
    }
  }
}

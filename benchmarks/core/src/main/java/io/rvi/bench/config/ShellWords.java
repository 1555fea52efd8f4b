package io.rvi.bench.config;

/** Quotes the words of a command for a POSIX shell. */
public final class ShellWords {
  private ShellWords() {}

  /** Returns the word, enclosed in single quotes if a shell might otherwise change it. */
  public static String quoted(String word) {
    return word.matches("[\\w/.-][\\w@%+=:,./-]*") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}

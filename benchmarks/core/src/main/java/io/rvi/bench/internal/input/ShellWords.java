package io.rvi.bench.internal.input;

/** Writes the words of a command for a POSIX shell. */
public final class ShellWords {
  private ShellWords() {}

  /** The word, in single quotes if a shell might otherwise change it. */
  public static String quoted(String word) {
    return word.matches("[\\w/.-][\\w@%+=:,./-]*") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}

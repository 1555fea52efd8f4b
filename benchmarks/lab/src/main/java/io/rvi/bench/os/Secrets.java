package io.rvi.bench.os;

import java.util.regex.Pattern;

/**
 * Recognizes passwords and other secrets by their key names, and redacts them from messages that
 * quote the user's input. {@link Shareable} decides what is stored.
 */
public final class Secrets {
  /** The text that replaces a secret, or any other value that is withheld. */
  public static final String HIDDEN = "<hidden>";

  /**
   * Matches the key of a JAAS entry. The entry contains its own options, and any of them may be
   * secret.
   */
  private static final String JAAS = "jaas[._-]?config";

  /**
   * Matches "token", except in {@code storage.boot.token}, whose value is only the path of a file.
   */
  private static final String TOKEN = "(?<!storage[._-]boot[._-])token";

  /** Matches the end of a secret's key name. */
  private static final String NAME =
      "(?:passw(?:or)?d|passphrase|[._-]pass|secret|credentials?|user[._-]?info"
          + "|(?:secret|private|api|access|keystore)[._-]?key|"
          + TOKEN
          + "|"
          + JAAS
          + ")";

  private static final String NOT_HIDDEN = "(?![\"']?" + HIDDEN + ")";
  private static final String DOUBLE_QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"?";

  private static final Pattern KEY = Pattern.compile("(?i)" + NAME + "$");

  private static final Pattern IN_SOURCE =
      Pattern.compile("(?i)(" + NAME + "[\"']?\\s*+[:=]\\s*+|[._]" + NAME + "\\h++).+");

  /**
   * Matches a secret's key and value in a message. An unquoted value extends to the end of the line
   * or, if it is part of some quoted input, to the closing quote of that input.
   */
  private static final Pattern IN_MESSAGE =
      Pattern.compile(
          "(?i)("
              + NAME
              + "(?:\\h*+=\\h*+|:(?=\\S)))"
              + NOT_HIDDEN
              + ("(?:" + DOUBLE_QUOTED + "|'[^']*+'?|.+?(?=[\"'](?:[\\s;:,]|$)|$))"),
          Pattern.MULTILINE);

  private static final Pattern JAAS_IN_MESSAGE =
      Pattern.compile("(?i)(" + JAAS + "\\h*+=\\h*+)" + NOT_HIDDEN + ".+");

  /** Matches the password in {@code user:password@host}. */
  private static final Pattern LOGIN = Pattern.compile("(?<![\\w.-])([\\w.-]++:)[^\\s/@:]++(?=@)");

  private Secrets() {}

  /** Whether the value of a key or variable is secret. */
  public static boolean isKey(String key) {
    return KEY.matcher(key).find();
  }

  /**
   * Redacts lines from a user's file or command. It hides everything from the start of a secret
   * value to the end of the line.
   */
  public static String inSource(String text) {
    return hide(LOGIN, hide(IN_SOURCE, text));
  }

  /**
   * Redacts a message that may quote input. Unlike {@link #inSource}, this keeps the text after
   * {@code key: }, because error messages use that form to introduce the problem.
   */
  public static String inMessage(String text) {
    return hide(LOGIN, hide(IN_MESSAGE, hide(JAAS_IN_MESSAGE, text)));
  }

  private static String hide(Pattern secret, String text) {
    return secret.matcher(text).replaceAll("$1" + HIDDEN);
  }
}

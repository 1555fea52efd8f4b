package io.rvi.bench.config;

import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.os.Secrets;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates inputs against their settings, and holds the normalized values by full key. */
public final class GivenValues {
  /** A value as text, with its origin. */
  public record Sourced(String text, Origin origin) {}

  /** Advises a user who gave several values for a key that accepts only one. */
  public interface ListRemedy {
    /**
     * Returns the advice that ends the error message. There are two or more values, and each is
     * valid by itself.
     */
    String of(String key, List<String> values);
  }

  /** The advice for a command that cannot compare several values. */
  public static final ListRemedy ONLY_ONE = (key, values) -> "give one";

  /**
   * The length of the longest text that is split into values. The limit bounds the time that the
   * pattern below can take.
   */
  private static final int LIST_LENGTH_MAX = 500;

  /** A comma that is not within the parentheses of a distribution. */
  private static final Pattern BETWEEN_VALUES = Pattern.compile(",(?![^()]*\\))");

  private final Map<String, Sourced> values = new LinkedHashMap<>();
  private final List<Deviation> overridden = new ArrayList<>();

  /**
   * Keeps the valid inputs and reports the others. A later input overrides an earlier one, whose
   * value is then not checked.
   *
   * @param keyAdvice the advice for an unknown key that resembles no known key
   */
  public GivenValues(KeyNames names, List<Input> inputs, Problems problems, String keyAdvice) {
    this(names, inputs, problems, keyAdvice, ONLY_ONE);
  }

  /**
   * Keeps the valid inputs and reports the others. If a single-valued key has several values,
   * {@code remedy} says how the command can compare them instead.
   */
  public GivenValues(
      KeyNames names, List<Input> inputs, Problems problems, String keyAdvice, ListRemedy remedy) {
    Map<String, Input> winners = new LinkedHashMap<>();
    for (Input input : inputs) {
      String key = names.find(input.key()).map(KeyNames.Match::key).orElse(input.key());
      Input earlier = winners.put(key, input);
      Origin.Kind kind = input.origin().kind();
      if (earlier != null && earlier.origin().kind() == kind && kind != Origin.Kind.COMMAND_LINE) {
        // Two spellings of a product's key arrive here under one name.
        boolean isAlike = earlier.key().equals(input.key()) && earlier.origin().line() > 0;
        String other = isAlike ? "in line " + earlier.origin().line() : "as " + earlier.key();
        problems.add(input.key(), input.origin(), "is given twice, also " + other + "; remove one");
      }
    }
    winners.forEach(
        (key, input) -> {
          try {
            KeyNames.Match match =
                names
                    .find(input.key())
                    .orElseThrow(() -> new SettingException(key, names.complaint(key, keyAdvice)));
            String text = normalize(match, input.textFor(match.setting()), remedy);
            values.put(key, new Sourced(text, input.origin()));
          } catch (SettingException e) {
            problems.add(key, input.origin(), e.complaint());
          }
        });
    inputs.forEach(input -> names.find(input.key()).ifPresent(match -> noteIfLost(input, match)));
  }

  private static String normalize(KeyNames.Match match, String text, ListRemedy remedy) {
    try {
      return match.normalize(text);
    } catch (SettingException e) {
      List<String> items = severalValues(match, text);
      if (items.isEmpty()) {
        throw e;
      }
      String start =
          KeyChecks.mayBeOneNumber(text)
              ? "takes one value, without thousands separators; "
              : "takes one value; ";
      throw new SettingException(match.key(), start + remedy.of(match.key(), items));
    }
  }

  /**
   * If the text lists several valid values for a key that accepts only one, returns those values.
   * Otherwise returns an empty list.
   */
  private static List<String> severalValues(KeyNames.Match match, String text) {
    Setting<?> setting = match.setting();
    if (text.length() > LIST_LENGTH_MAX || Secrets.isKey(match.key())) {
      return List.of();
    }
    try {
      List<String> valid =
          Stream.of(BETWEEN_VALUES.split(text, -1))
              .map(String::strip)
              .map(match::normalize)
              .toList();
      return valid.size() < 2 || setting.parse(valid.get(0)) instanceof List ? List.of() : valid;
    } catch (SettingException invalid) {
      return List.of();
    }
  }

  private void noteIfLost(Input input, KeyNames.Match match) {
    Sourced winner = values.get(match.key());
    if (winner == null || means(input, match, winner.text())) {
      return;
    }
    String reason = "overridden by " + winner.origin().withoutDirectory();
    if (input.origin().kind() == Origin.Kind.COMMAND_LINE) {
      boolean isList = match.setting().parse(winner.text()) instanceof List;
      reason =
          "overridden by a later option"
              + (isList ? "; to select several values, separate them with commas" : "");
    }
    Deviation lost = new Deviation(match.key(), input.origin(), Deviations.Kind.OVERRIDDEN, reason);
    if (!overridden.contains(lost)) {
      overridden.add(lost);
    }
  }

  private static boolean means(Input input, KeyNames.Match match, String text) {
    Setting<?> setting = match.setting();
    try {
      return setting.parse(match.normalize(input.textFor(setting))).equals(setting.parse(text));
    } catch (SettingException invalid) {
      return false;
    }
  }

  /** The inputs that another value overrode. */
  public List<Deviation> overridden() {
    return overridden;
  }

  /** The valid values. */
  public Map<String, Sourced> values() {
    return values;
  }

  /** The valid values as text by key, without their origins. */
  public Map<String, String> texts() {
    Map<String, String> texts = new TreeMap<>();
    values.forEach((key, value) -> texts.put(key, value.text()));
    return texts;
  }
}

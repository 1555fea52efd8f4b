package io.rvi.bench.config.internal;

import io.rvi.bench.config.Origin;
import io.rvi.bench.internal.input.Deviation;
import io.rvi.bench.internal.input.Problems;
import io.rvi.bench.internal.stored.Deviations;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Inputs checked against their settings, by full key and in standard spelling. */
public final class GivenValues {
  /** A text and where it came from. */
  public record Sourced(String text, Origin origin) {}

  private final Map<String, Sourced> values = new LinkedHashMap<>();
  private final List<Deviation> overridden = new ArrayList<>();

  /**
   * Keeps the valid inputs and reports the others. A later input overrides an earlier one, whose
   * value is then not checked.
   *
   * @param keyAdvice what to say of an unknown key that resembles no known one
   */
  public GivenValues(KeyNames names, List<Input> inputs, Problems problems, String keyAdvice) {
    Map<String, Input> winners = new LinkedHashMap<>();
    for (Input input : inputs) {
      String key = names.find(input.key()).map(KeyNames.Match::key).orElse(input.key());
      Input earlier = winners.put(key, input);
      Origin.Kind kind = input.origin().kind();
      if (earlier != null && earlier.origin().kind() == kind && kind != Origin.Kind.COMMAND_LINE) {
        problems.add(
            input.key(),
            input.origin(),
            "is given twice, also as " + earlier.key() + "; remove one");
      }
    }
    winners.forEach(
        (key, input) -> {
          try {
            KeyNames.Match match =
                names
                    .find(input.key())
                    .orElseThrow(() -> new SettingException(key, names.complaint(key, keyAdvice)));
            String text = match.normalize(input.textFor(match.setting()));
            values.put(key, new Sourced(text, input.origin()));
          } catch (SettingException e) {
            problems.add(key, input.origin(), e.complaint());
          }
        });
    inputs.forEach(input -> names.find(input.key()).ifPresent(match -> noteIfLost(input, match)));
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

  /** The inputs that lost to another value. */
  public List<Deviation> overridden() {
    return overridden;
  }

  /** The valid values. */
  public Map<String, Sourced> values() {
    return values;
  }

  /** Their texts alone. */
  public Map<String, String> texts() {
    Map<String, String> texts = new TreeMap<>();
    values.forEach((key, value) -> texts.put(key, value.text()));
    return texts;
  }
}

package io.rvi.bench.internal.input;

import io.rvi.bench.config.Origin;
import io.rvi.spi.SettingException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Inputs checked against their settings, by full key and in standard spelling. */
public final class GivenValues {
  /** A text and where it came from. */
  public record Sourced(String text, Origin origin) {}

  private final Map<String, Sourced> values = new LinkedHashMap<>();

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

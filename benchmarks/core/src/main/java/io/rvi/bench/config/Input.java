package io.rvi.bench.config;

import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** One key and its value, exactly as the user wrote them. */
public record Input(String key, YamlNode value, Origin origin) {
  /** The maximum number of keys in a file. It is far above the number of settings. */
  private static final int KEYS_MAX = 10_000;

  /** Creates an input from plain text that does not come from a file. */
  public Input(String key, String text, Origin origin) {
    this(key, new YamlNode.Scalar(text), origin);
  }

  /** Returns the inputs of a file. The keys of nested blocks are joined with dots. */
  public static List<Input> of(ConfigFile file) {
    List<Input> inputs = new ArrayList<>();
    flatten(file, "", YamlReader.entries(file), inputs);
    return inputs;
  }

  private static void flatten(
      ConfigFile file, String prefix, List<YamlNode.Entry> entries, List<Input> inputs) {
    for (YamlNode.Entry entry : entries) {
      if (entry.value() instanceof YamlNode.Mapping block) {
        flatten(file, prefix + entry.key() + ".", block.entries(), inputs);
      } else if (inputs.size() < KEYS_MAX) {
        Origin origin = new Origin(Origin.Kind.FILE, file.path().toString(), entry.line());
        inputs.add(new Input(prefix + entry.key(), entry.value(), origin));
      } else {
        throw new ConfigException(
            "file " + file.path() + ": has more than " + KEYS_MAX + " keys; is it the right file?");
      }
    }
  }

  /** Returns a copy of this input with a different key. */
  public Input withKey(String other) {
    return new Input(other, value, origin);
  }

  /**
   * Returns the value as text for a setting. A list's items are joined with commas, unless the
   * setting's default is itself a YAML list.
   */
  String textFor(Setting<?> setting) {
    if (value instanceof YamlNode.Sequence list) {
      return setting.defaultText().startsWith("[")
          ? list.toJson().toString()
          : list.items().stream().map(this::scalar).collect(Collectors.joining(", "));
    }
    return scalar(value);
  }

  private String scalar(YamlNode node) {
    if (node instanceof YamlNode.Scalar scalar) {
      return scalar.text();
    }
    throw new SettingException(key, "needs a value or a list of values");
  }
}
